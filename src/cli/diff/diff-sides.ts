import { existsSync, globSync, lstatSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import picomatch from 'picomatch';
import { sameDanglingLinks, wasDanglingIn } from './dangling-links';
import { untouchedSince } from './untouched-files';
import { Input, inputs } from '../files/inputs';
import { withGlobSlashes } from '../files/path-argument';
import { filesBelow, gitInputs, gitName, isAddedSince, wasFile } from '../git/git-files';
import { GitRevision } from '../git/git-revision';
import { attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';

/** The old and the new inputs of `diff`. */
export interface Sides {
  readonly old: readonly Input[];
  readonly next: readonly Input[];
  /** The arguments that name the old and the new manifests. */
  readonly paths: readonly [old: string, next: string];
  /** The files that were found in a folder or by a glob, and not named on their own. */
  readonly found: readonly string[];
  /** The Git revision that has the old manifests. */
  readonly revision?: GitRevision;
  /** Whether a file of the new side is left out, because Git ignores it. A build may still use it. */
  readonly isIgnored?: (file: string) => boolean;
  /** The files that were found and left out for that reason. */
  readonly ignored?: readonly string[];
  /** Whether one path is compared with itself at a revision. */
  readonly isOnePath?: boolean;
  /** Whether a file of either side is known to be the same on the other side. */
  readonly isUntouched?: (file: string) => boolean;
  /** Notes on how ambiguous arguments were interpreted. */
  readonly notes?: readonly string[];
}

export function sides(typed: readonly string[], revision?: string): Sides {
  const paths = typed.map((path) => withGlobSlashes(path));
  if (revision !== undefined) return gitSides(paths, revision);
  if (paths.length !== 2) {
    throw new UsageError(`diff needs two paths, but got ${paths.length}; write diff OLD NEW, or diff --git main dist/`);
  }
  if (paths.every((path) => path === '-')) {
    throw new UsageError('stdin can only be read once; pass either the old or the new manifests as a path');
  }
  const [old, next] = paths.map((path) => inputs([path]));
  const links = sameDanglingLinks(paths, [old, next]);
  return {
    old,
    next,
    paths: [paths[0], paths[1]],
    found: [...foundBelow(paths[0], old), ...foundBelow(paths[1], next)],
    isUntouched: (file) => links.has(file),
  };
}

/** The files of the old directory that the new one lacks, also those that are no manifests. */
export function removedFilesOf({ paths: [old, next], revision }: Sides): string[] {
  const files = revision ? filesBelow(revision, old) : globSync('**/*.{json,yaml,yml}', { cwd: old });
  const removed = files.filter((file) => !existsSync(join(next, file))).map((file) => join(old, file));
  return revision ? removed.map((file) => gitName(revision.name, file)) : removed;
}

/** The files that were found in a folder or by a glob. `name` is the input's name if the path is itself a file. */
function foundBelow(name: string, all: readonly Input[]): string[] {
  return all.map(({ file }) => file).filter((file) => file !== name);
}

/** The current inputs at a path that is compared with a revision. Empty if the path or all its manifests are gone. */
function inputsUnlessRemoved(path: string): Input[] {
  const all = inputs([path]);
  const isAboutPath = all.length === 1 && all[0].file === path && all[0].problem !== undefined;
  if (!isAboutPath) return all;
  // A dangling link and a folder that cannot be read are still problems.
  const stats = lstatSync(path, { throwIfNoEntry: false });
  const isEmptyFolder = stats?.isDirectory() && attempt(() => readdirSync(path)).value !== undefined;
  return stats === undefined || isEmptyFolder ? [] : all;
}

function gitSides(paths: readonly string[], revision: string): Sides {
  const quoteIt = `pass a directory, or put a glob in quotes: diff --git ${revision} 'dist/*.yaml'`;
  const miscounted = `--git compares a path with the same path at a revision, but got ${paths.length} paths`;
  if (paths.length === 0) throw new UsageError(`${miscounted}; write diff --git ${revision} dist/`);
  if (paths.length > 2) throw new UsageError(`${miscounted}; ${quoteIt}`);

  const files = new GitRevision(revision);
  const [from, to = from] = paths.map((path) => withGlobSlashes(files.withoutOuterLinks(path)));
  const isOnePath = paths.length === 1;
  const old = isOnePath && isAddedSince(files, from) ? [] : gitInputs(files, from);
  const current = isOnePath ? inputsUnlessRemoved(to) : inputs([to]);
  // If Git ignores the argument itself, that is rendered output which the user wants to compare.
  const skipsIgnored = to !== '-' && !files.ignores(resolve(picomatch.scan(to).base));
  const isIgnored = (file: string): boolean => skipsIgnored && files.ignores(resolve(file));
  const next = current.filter(({ file }) => !isIgnored(file));
  const found = [...foundBelow(gitName(revision, from), old), ...foundBelow(to, next)];
  const hasSameContent = untouchedSince(revision, old, next);
  const result = {
    old,
    next,
    paths: [from, to] as const,
    found,
    revision: files,
    isIgnored,
    ignored: current.map(({ file }) => file).filter(isIgnored),
    isOnePath,
    isUntouched: (file: string) => hasSameContent(file) || wasDanglingIn(files, file),
  };
  const mayBeExpandedGlob = to !== '-' && resolve(from) !== resolve(to) && existsSync(from);
  if (!mayBeExpandedGlob) return result;
  if (wasFile(files, from) && wasFile(files, to)) {
    throw new UsageError(
      `two paths after --git mean that ${from} has moved to ${to}, but both files exist in ${revision} and ${from} still exists; ${quoteIt}`,
    );
  }
  return {
    ...result,
    notes: [`${from} in ${revision} is compared with ${to}; to compare each file with its own old version, ${quoteIt}`],
  };
}
