// What a release renders never changes, and rendering it takes minutes, so it is kept in the user's cache.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { deserialize, serialize } from 'v8';
import { brotliCompressSync, brotliDecompressSync, constants } from 'zlib';
import { releasedLibrary } from './released-sources';
import { commitOf } from './releases';
import type { Declaration, Library } from './server-declarations';
import { cachedFolder } from '../../harness/build/cached-folder';

export type Program = (library: Library) => Declaration[];

export interface Rendering {
  readonly name: string;
  readonly objects: any[];
}

const FILE = 'renderings.br';
/** The declarations repeat the same scripts, so even the quickest compression makes the file small. */
const QUICK = { params: { [constants.BROTLI_PARAM_QUALITY]: 3 } };

/** Released declarations lack `corrections` on purpose, and hundreds of warnings would hide the result. */
export function withoutWarnings<T>(render: () => T): T {
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    return render();
  } finally {
    process.stderr.write = write;
  }
}

export function renderingsOf(program: Program, library: Library): Rendering[] {
  return program(library).map(({ name, render }) => ({ name, objects: withoutWarnings(render) }));
}

/** Everything besides the release that decides what a program renders: the declarations, and the installed packages. */
function inputs(): string[] {
  const declarations = readdirSync(__dirname).filter((name) => name.endsWith('-declarations.ts'));
  return [...declarations.sort(), '../../../package-lock.json'].map((name) =>
    readFileSync(join(__dirname, name), 'utf8'),
  );
}

/** What a program renders with the sources of a release. */
export function releasedRenderings(release: string, program: Program): Rendering[] {
  const key = JSON.stringify([commitOf(release), program.name, process.version, ...inputs()]);
  const folder = cachedFolder('released-renderings', key, (target) => {
    const renderings = renderingsOf(program, releasedLibrary(release));
    mkdirSync(target);
    writeFileSync(join(target, FILE), brotliCompressSync(serialize(renderings), QUICK));
  });
  return deserialize(brotliDecompressSync(readFileSync(join(folder, FILE))));
}
