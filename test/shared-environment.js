// @ts-check
/** One vm context per worker instead of one per test file: V8 cannot use what it has optimized in another context. */
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/** In a vm context each read of a global calls into Node. A lexical binding of the same name is found first. */
const FAST_GLOBALS = 'const { Array, Boolean, JSON, Map, Math, Number, Object, Reflect, RegExp, Set, String, Symbol, WeakMap } = globalThis;';

class SharedEnvironment extends TestEnvironment {
  /** @param {ConstructorParameters<typeof TestEnvironment>} args */
  constructor(...args) {
    super(...args);
    runInContext(FAST_GLOBALS, /** @type {any} */ (this.context));
    this.keys = new Set([...Reflect.ownKeys(this.global), ...this.assigned()]);
    this.exit = this.global.process.exit;
  }

  assigned() {
    return Reflect.ownKeys(this.context ?? {});
  }

  /** Takes back what a test file and jest-circus leave behind. */
  async teardown() {
    this.fakeTimersModern?.useRealTimers();
    for (const key of this.assigned()) if (!this.keys.has(key)) Reflect.deleteProperty(this.global, key);
    Object.assign(this.global.process, { argv: [...process.argv], env: { ...process.env }, exit: this.exit, exitCode: undefined });
  }
}

/** @type {SharedEnvironment | undefined} */
let shared;

/** @param {ConstructorParameters<typeof TestEnvironment>} args */
module.exports = function (...args) {
  return shared ??= new SharedEnvironment(...args);
};
