// @ts-check
/**
 * The runtime of jest, made cheaper for hundreds of small test files. Each file still gets its own globals and module instances.
 * It uses private parts of jest-runtime: if an upgrade breaks it, the tests also pass without it, only slower.
 */
const { AsyncLocalStorage } = require('node:async_hooks');
const { dirname } = require('node:path');
const { Script } = require('node:vm');
const { default: Runtime } = require('jest-runtime');

const ROOT = dirname(__dirname);

/** @type {Map<string, { source: string, script: Script }>} */
const compiled = new Map();
/** @type {Map<string, { code: string, map?: string }>} */
const transformed = new Map();

/** In a vm context each read of a global calls into Node. A lexical binding of the same name is found first. */
const FAST_GLOBALS = new Script('const { Array, Boolean, JSON, Map, Math, Number, Object, Reflect, RegExp, Set, String, Symbol, WeakMap } = globalThis;');

/**
 * jest-circus creates a storage per test file and never disables it, and Node 20 visits all enabled ones for every promise.
 * @type {Set<AsyncLocalStorage<unknown>>}
 */
const storages = new Set();
const { run } = AsyncLocalStorage.prototype;
AsyncLocalStorage.prototype.run = function (/** @type {any[]} */ ...args) {
  storages.add(this);
  return Reflect.apply(run, this, args);
};

/** Reads and transforms each module once per worker. @param {any} cache the TransformCache of a runtime */
function shareTransforms(cache) {
  const transform = cache.transform.bind(cache);
  /** @type {(filename: string, options?: object) => string} */
  cache.transform = (filename, options) => {
    const known = transformed.get(filename) ?? { code: transform(filename, options), map: cache.getSourceMaps().get(filename) };
    // Tests rewrite the modules that they keep in temporary folders.
    if (filename.startsWith(ROOT) && !filename.includes('.cache')) transformed.set(filename, known);
    if (known.map) cache.getSourceMaps().set(filename, known.map);
    return known.code;
  };
}

module.exports = class extends Runtime {
  /** @param {ConstructorParameters<typeof Runtime>} args */
  constructor(...args) {
    super(...args);
    const [, environment, , , , { collectCoverage }, , globalConfig] = args;
    /** @type {any} The part of jest-runtime that compiles. */
    const executor = Reflect.get(this, 'executor');
    // Coverage counts characters from the start of a file.
    if (collectCoverage) return;
    FAST_GLOBALS.runInContext(/** @type {any} */ (environment.getVmContext()));
    if (!globalConfig?.watch && !globalConfig?.watchAll) shareTransforms(executor.transformCache);
    // Compiles each module once per worker.
    const head = `(function (${executor.injectedModuleParameters.join(', ')}) {`;
    const compile = executor.compile.bind(executor);
    /** @type {(source: string, filename: string) => Function | null} */
    executor.compile = (source, filename) => {
      const context = environment.getVmContext();
      if (!context) return null;
      let known = compiled.get(filename);
      if (known?.source !== source) {
        try {
          known = { source, script: new Script(`${head}${source}\n})`, { filename, columnOffset: -head.length }) };
        } catch {
          return compile(source, filename);
        }
        compiled.set(filename, known);
      }
      return known.script.runInContext(context);
    };
  }

  teardown() {
    super.teardown();
    for (const storage of storages) storage.disable();
    storages.clear();
  }
};
