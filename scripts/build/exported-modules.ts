// Reads from the compiler's output what the package exports.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

/** What the compiler writes for `export * from`. */
const EXPORT_ALL = /^__exportStar\(require\("\.\/([^"]+)"\), exports\);$/gm;
/** The key of the tag by which jsii's runtimes for other languages find the type of an object. */
const TYPE_TAG = Symbol.for('jsii.rtti');

/** A file that the index exports. */
export interface ExportedModule {
  /** Its path below `src`, without the extension. */
  readonly path: string;
  /** The names of its classes and enums. */
  readonly names: readonly string[];
  /** The type tags by the names of the classes. */
  readonly tags: Readonly<Record<string, unknown>>;
}

/** @param library the folder with the compiler's output */
export function exportedModules(library: string): ExportedModule[] {
  const index = join(library, 'index.js');
  const paths = [...readFileSync(index, 'utf8').matchAll(EXPORT_ALL)].map(([, path]) => path);
  if (paths.length === 0) throw new Error(`${index} is not as the compiler writes it; compile the package again`);
  const load = createRequire(index);
  const modules = paths.map((path) => {
    const exported = load(`./${path}`);
    const names = Object.keys(exported);
    const tagged = names.filter((name) => Object.hasOwn(exported[name], TYPE_TAG));
    return { path, names, tags: Object.fromEntries(tagged.map((name) => [name, exported[name][TYPE_TAG]])) };
  });
  const known = new Set(modules.flatMap(({ names }) => names));
  const others = Object.keys(load(index)).filter((name) => !known.has(name));
  if (others.length > 0) throw new Error(`src/index.ts must export ${others.join(', ')} with "export * from"`);
  return modules.filter(({ names }) => names.length > 0);
}
