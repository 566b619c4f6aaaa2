import { existsSync, readdirSync } from 'fs';
import { join, resolve } from 'path';

export const EXAMPLES = resolve(__dirname, '../..', 'examples');

/** Names of the folders in examples/ that have a main.ts, sorted. Folders with a package.json are separate projects. */
export function exampleNames(): string[] {
  return readdirSync(EXAMPLES)
    .filter((name) => existsSync(join(EXAMPLES, name, 'main.ts')) && !existsSync(join(EXAMPLES, name, 'package.json')))
    .sort();
}

/** Absolute path of the committed manifests of an example. */
export function manifestFolder(name: string): string {
  return join(EXAMPLES, name, 'manifests');
}

/** Absolute paths of all committed manifests: one file a chart. */
export function exampleManifests(): string[] {
  return exampleNames()
    .map(manifestFolder)
    .flatMap((folder) => readdirSync(folder).map((file) => join(folder, file)));
}
