import { readFileSync, realpathSync } from 'fs';
import { basename, dirname, join, relative, resolve, sep } from 'path';
import { packageRoot } from '../../io/package';
import { attempt } from '../process/attempt';
import type { Library } from '../templates';

/** Protocols that have a meaning only inside the project that uses them. */
const PROJECT_ONLY = /^(workspace|link|portal|catalog|patch):/;
const FILE = /^file:|^\.{0,2}[\\/]|^[a-z]:[\\/]/i;
/** Matches a dependency on a Git repository, a tarball URL or an alias, as opposed to a registry version or tag. */
const ELSEWHERE = /[:/]/;

const read = (file: string) => attempt(() => JSON.parse(readFileSync(file, 'utf8'))).value;

/** The root folder of this package. */
export const ROOT = packageRoot();

/** Reads this package's package.json. */
export function library(): Library {
  return read(join(ROOT, 'package.json'));
}

/** Resolves symbolic links, even in a path that does not exist yet. After a link, `..` would lead somewhere else. */
function real(path: string): string {
  // On Windows, even the root may not exist.
  if (path === dirname(path)) return path;
  return attempt(() => realpathSync(path)).value ?? join(real(dirname(path)), basename(path));
}

/** The dependency spec in the project that installed this package, and its folder. Undefined for a global install. */
function recordedSpec(name: string, root: string): { readonly spec: string; readonly folder: string } | undefined {
  for (let folder = dirname(root); ; folder = dirname(folder)) {
    const { dependencies, devDependencies, optionalDependencies } = read(join(folder, 'package.json')) ?? {};
    const spec = { ...optionalDependencies, ...devDependencies, ...dependencies }[name];
    if (typeof spec === 'string') return { spec, folder };
    if (folder === dirname(folder)) return undefined;
  }
}

/** The npm dependency spec with which a project in `target` gets this same package: a version, path or URL. */
export function installedFrom({ name, version }: Library, target: string, root = ROOT): string {
  const from = recordedSpec(name, root);
  // Nothing shows that a registry has this package, and one with the same name could belong to someone else.
  if (!from || PROJECT_ONLY.test(from.spec)) return `file:${name}-${version}.tgz`;
  if (FILE.test(from.spec)) {
    const way = relative(real(target), real(resolve(from.folder, from.spec.replace(/^file:/, ''))));
    return `file:${way.split(sep).join('/')}`;
  }
  return ELSEWHERE.test(from.spec) ? from.spec : `^${version}`;
}
