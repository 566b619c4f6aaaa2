// Turns the ES modules that the library needs into chunks, because the jest of an app cannot require them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import type { Plugin } from 'rollup';

const ROOT = join(__dirname, '../..');

interface InlinedModule {
  /** The name by which the sources require it. */
  readonly name: string;
  /** The exports that the sources use. The rest of the package is left out. */
  readonly used: readonly string[];
  readonly licenseFile: string;
  readonly chunk: string;
}

const MODULES: readonly InlinedModule[] = [
  {
    name: '@exodus/bytes/encoding-lite.js',
    used: ['legacyHookDecode'],
    licenseFile: 'node_modules/@exodus/bytes/LICENSE',
    chunk: 'exodus-bytes.cjs',
  },
];

/** Starts a chunk for each of these modules, and makes the sources require that chunk in its place. */
export function inlinedPackages(): Plugin {
  const byId = new Map(MODULES.map((module) => [`./${module.chunk}`, module]));
  return {
    name: 'inlined-packages',
    buildStart() {
      for (const [id, { chunk }] of byId) this.emitFile({ type: 'chunk', id, fileName: chunk });
    },
    resolveId: (id) => (byId.has(id) ? id : undefined),
    load: (id) => (byId.has(id) ? codeOf(byId.get(id)!) : undefined),
    transform: (code) =>
      [...byId].reduce((text, [id, { name }]) => text.replaceAll(`require("${name}")`, `require('${id}')`), code),
  };
}

async function codeOf({ name, used, licenseFile }: InlinedModule): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents: `export { ${used.join(', ')} } from '${name}';`, resolveDir: ROOT },
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    write: false,
  });
  return `/*! ${name}\n\n${readFileSync(join(ROOT, licenseFile), 'utf8')}*/\n${outputFiles[0].text}`;
}
