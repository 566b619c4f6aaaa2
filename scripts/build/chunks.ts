/**
 * Replaces the compiler's JavaScript with chunks that load on demand, and removes the type declarations that no user's
 * compiler reads.
 *
 * Node spends much of a small synth on parsing. Rollup puts the modules that are always needed together into one chunk,
 * so that an app or a command parses only the code that it runs, and does not open a thousand files for it.
 */
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { transform } from 'esbuild';
import { type OutputChunk, type Plugin, type PluginContext, rollup } from 'rollup';
import { removeUnreachableDeclarations } from './declarations';
import { commandFile, indexFile, loaderFile } from './entry-files';
import { type ExportedModule, exportedModules } from './exported-modules';
import { inlinedPackages } from './inlined-packages';
import { writeRenderedScripts } from './rendered-scripts';

/** The module that starts the command, as a path below `src` without its extension. */
const COMMAND = 'cli/main';
/** How the sources load a module only when it is needed, as in the files named on-demand.ts. */
const ON_DEMAND = /\brequire\("(\.[^"]+)"\)/g;
/** The packages that the sources import by their default export, although they are not compiled ES modules. */
const PLAIN_COMMON_JS = ['picomatch'];

/** The folders of a package. */
export interface Folders {
  readonly sources: string;
  /** It has the compiler's output, and gets the chunks. */
  readonly library: string;
}

/**
 * @param peers the packages whose classes the library shares with the user's app
 * @returns the chunks, which say which modules they have
 */
export async function writeChunks({ sources, library }: Folders, peers: readonly string[]): Promise<OutputChunk[]> {
  const modules = exportedModules(library);
  const chunks = await chunksOf(sources, modules);

  const files = readdirSync(library, { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => name.endsWith('.js'))) rmSync(join(library, file));
  mkdirSync(join(library, 'chunks'));
  for (const { fileName, code } of chunks) writeFileSync(join(library, 'chunks', fileName), hiddenFromTsx(code));
  writeFileSync(join(library, 'index.js'), indexFile(modules, chunkName, peers));
  writeFileSync(join(library, `${COMMAND}.js`), commandFile(chunkName(COMMAND)));
  // prepare.js takes any file that is newer than this one for a sign that a compiler has run since.
  writeFileSync(join(library, 'load.js'), loaderFile(chunks, peers));
  return chunks;
}

/** Builds the folder `lib` of a package after jsii has compiled it. */
export async function finishPackage(root: string): Promise<void> {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const folders = { sources: join(root, 'src'), library: join(root, 'lib') };
  removeUnreachableDeclarations(root, manifest.exports);
  writeRenderedScripts(join(root, 'assets'), folders.library);
  await writeChunks(folders, Object.keys(manifest.peerDependencies));
}

/**
 * tsx scans every file for module syntax, which takes a tenth of a small synth, unless it is a `.cjs` file without the
 * word `import`. The escape stands for the same letter in names, strings and regular expressions.
 */
function hiddenFromTsx(code: string): string {
  return code.replaceAll('import', '\\u0069mport');
}

/** The file of the chunk that exports what a module exports. */
function chunkName(module: string): string {
  return `${module.replaceAll('/', '.')}.cjs`;
}

async function chunksOf(sources: string, modules: readonly ExportedModule[]): Promise<OutputChunk[]> {
  const build = await rollup({
    external: (name) => !name.startsWith('.') && !isAbsolute(name),
    plugins: [inlinedPackages(), typeScript(sources, modules), entryPoints(sources, modules)],
    preserveEntrySignatures: 'allow-extension',
    treeshake: false,
    onwarn: ({ code, message }) => {
      if (code !== 'CIRCULAR_DEPENDENCY') throw new Error(message);
    },
  });
  const { output } = await build.generate({
    format: 'cjs',
    chunkFileNames: 'shared.[hash].cjs',
    exports: 'named',
    esModule: false,
    generatedCode: { preset: 'es2015', symbols: false },
    hoistTransitiveImports: false,
    interop: (name) => (PLAIN_COMMON_JS.includes(name!) ? 'default' : 'esModule'),
    // load.js calls this function. The parentheses make V8 compile it at once, instead of scanning it twice.
    banner: 'module.exports = (function (exports, require) {',
    footer: '});',
  });
  return output.filter((each) => each.type === 'chunk');
}

/** Removes the types of a source file, and gives its exported classes the tags that jsii has given them. */
function typeScript(sources: string, modules: readonly ExportedModule[]): Plugin {
  const tagsByFile = new Map(modules.map(({ path, tags }) => [join(sources, `${path}.ts`), tags]));
  return {
    name: 'typescript',
    resolveId: (name, importer) => sourceFile(importer ? resolve(dirname(importer), name) : name),
    async load(file) {
      const { code } = await transform(readFileSync(file, 'utf8'), { loader: 'ts', target: 'node26' });
      const tags = Object.entries(tagsByFile.get(file) ?? {});
      return code + tags.map(([name, tag]) => `${name}[Symbol.for('jsii.rtti')] = ${JSON.stringify(tag)};\n`).join('');
    },
  };
}

/** Starts a chunk at the command, at each exported module, and at each module that is loaded on demand. */
function entryPoints(sources: string, modules: readonly ExportedModule[]): Plugin {
  const started = new Set<string>();
  function start(context: PluginContext, file: string): string {
    const fileName = chunkName(relative(sources, file).replaceAll(sep, '/').replace(/\.ts$/, ''));
    if (!started.has(file)) context.emitFile({ type: 'chunk', id: file, fileName });
    started.add(file);
    return fileName;
  }
  return {
    name: 'entry-points',
    buildStart() {
      for (const path of [COMMAND, ...modules.map((module) => module.path)]) start(this, join(sources, `${path}.ts`));
    },
    transform(code, file) {
      return code.replace(
        ON_DEMAND,
        (_, name) => `require('./${start(this, sourceFile(resolve(dirname(file), name)))}')`,
      );
    },
  };
}

function sourceFile(module: string): string {
  if (module.endsWith('.ts')) return module;
  return existsSync(`${module}.ts`) ? `${module}.ts` : join(module, 'index.ts');
}

if (require.main === module) void finishPackage(resolve(__dirname, '../..'));
