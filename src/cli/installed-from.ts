import { readFileSync, realpathSync } from 'fs';
import { basename, dirname, join, relative, resolve, sep } from 'path';
import { attempt } from './attempt';
import type { Library } from './templates';

/** Of a package that no registry has. */
const UNRELEASED = '0.0.0';

const FILE = /^file:|^\.{0,2}[\\/]|^[a-z]:[\\/]/i;
/** A repository, a tarball somewhere, or another package by our name: all but versions and tags of a registry. */
const ELSEWHERE = /^(?!(workspace|link|portal|catalog|patch):).*[:/]/;

const read = (file: string) => attempt(() => JSON.parse(readFileSync(file, 'utf8'))).value;

/** The folder of the package that runs. */
export const ROOT = join(__dirname, '..', '..');

/** What the package says of itself. */
export function library(): Library {
  return read(join(ROOT, 'package.json'));
}

/** Without links, also for what is not there yet: from behind a link `..` leads elsewhere. */
function real(path: string): string {
  return attempt(() => realpathSync(path)).value ?? join(real(dirname(path)), basename(path));
}

/** What the project says that has it installed, and the folder where it says so; a global install says nothing. */
function recordedSpec(name: string, root: string): { readonly spec: string; readonly folder: string } | undefined {
  for (let folder = dirname(root); ; folder = dirname(folder)) {
    const { dependencies, devDependencies, optionalDependencies } = read(join(folder, 'package.json')) ?? {};
    const spec = { ...optionalDependencies, ...devDependencies, ...dependencies }[name];
    if (typeof spec === 'string') return { spec, folder };
    if (folder === dirname(folder)) return undefined;
  }
}

/** What a project in a folder gives npm to have the package that runs: its version, or the place that this one is from. */
export function installedFrom({ name, version }: Library, target: string, root = ROOT): string {
  const from = recordedSpec(name, root);
  if (from && FILE.test(from.spec)) {
    const way = relative(real(target), real(resolve(from.folder, from.spec.replace(/^file:/, ''))));
    return `file:${way.split(sep).join('/')}`;
  }
  if (from && ELSEWHERE.test(from.spec)) return from.spec;
  // No registry has it, so the app keeps a tarball of its own.
  return version === UNRELEASED ? `file:${name}-${version}.tgz` : `^${version}`;
}
