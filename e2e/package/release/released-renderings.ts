// What a release renders never changes, and rendering it takes minutes, so it is kept in the user's cache.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { deserialize, serialize } from 'v8';
import { brotliCompressSync, brotliDecompressSync, constants } from 'zlib';
import { acknowledgeNewErrors } from './checklist';
import { allDeclarations } from './declarations';
import { type Library, releasedLibrary } from './released-sources';
import { LAST_RELEASE, commitOf } from './releases';
import { cachedFolder } from '../../harness/build/cached-folder';

export interface Rendering {
  readonly name: string;
  readonly objects: any[];
  /** The text and the JSON of the complete identity snapshot. */
  readonly snapshot: readonly string[];
}

const FILE = 'renderings.br';
/** The declarations repeat the same scripts, so even the quickest compression makes the file small. */
const QUICK = { params: { [constants.BROTLI_PARAM_QUALITY]: 3 } };

/** Hundreds of warnings about the test's own declarations would hide the result. */
export function withoutWarnings<T>(render: () => T): T {
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    return render();
  } finally {
    process.stderr.write = write;
  }
}

export function renderingsOf(library: Library): Rendering[] {
  return withoutWarnings(() =>
    allDeclarations(library).map(({ name, declare }) => {
      const chart = declare();
      acknowledgeNewErrors(chart, library);
      const { text, json } = library.IdentitySnapshot.complete(chart.node.root);
      return { name, objects: chart.toJson(), snapshot: [text, json] };
    }),
  );
}

/** Everything besides the release that decides what is rendered: the declarations, and the installed packages. */
function inputs(): string[] {
  const declarations = readdirSync(join(__dirname, 'declarations')).map((name) => `declarations/${name}`);
  return [...declarations.sort(), '../../../package-lock.json'].map((name) =>
    readFileSync(join(__dirname, name), 'utf8'),
  );
}

/** What the declarations render with the sources of the last release. */
export function releasedRenderings(): Rendering[] {
  const key = JSON.stringify([commitOf(LAST_RELEASE), process.version, ...inputs()]);
  const folder = cachedFolder('released-renderings', key, (target) => {
    const renderings = renderingsOf(releasedLibrary(LAST_RELEASE));
    mkdirSync(target);
    writeFileSync(join(target, FILE), brotliCompressSync(serialize(renderings), QUICK));
  });
  return deserialize(brotliDecompressSync(readFileSync(join(folder, FILE))));
}
