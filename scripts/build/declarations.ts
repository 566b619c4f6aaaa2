// The compiler writes a type declaration file for every source file, but a user's compiler can only read those that the
// entry points of the package import, directly or not.
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { preProcessFile } from 'typescript';

/** The field `exports` of package.json. */
export type Exports = Readonly<Record<string, string | { readonly types?: string }>>;

/** Removes the declaration files in the folder `lib` of a package that none of its `exports` reaches. */
export function removeUnreachableDeclarations(root: string, exports: Exports): void {
  const entryPoints = Object.values(exports).flatMap((target) =>
    typeof target === 'object' && target.types ? [resolve(root, target.types)] : [],
  );
  const reachable = new Set(entryPoints);
  // The loop also visits the files that it adds.
  for (const file of reachable) importsOf(file).forEach((imported) => reachable.add(imported));

  const library = resolve(root, 'lib');
  const files = readdirSync(library, { recursive: true, encoding: 'utf8' }).map((name) => join(library, name));
  for (const file of files) {
    if (file.endsWith('.d.ts') && !reachable.has(file)) rmSync(file);
  }
}

/** The declaration files of the same package that this one imports or exports from. */
function importsOf(file: string): string[] {
  const { importedFiles } = preProcessFile(readFileSync(file, 'utf8'));
  const modules = importedFiles.map(({ fileName }) => fileName).filter((name) => name.startsWith('.'));
  return modules.map((name) => {
    const path = resolve(dirname(file), name);
    const declaration = [`${path}.d.ts`, join(path, 'index.d.ts')].find(existsSync);
    if (declaration === undefined) throw new Error(`${file} imports ${name}, which has no declaration file`);
    return declaration;
  });
}
