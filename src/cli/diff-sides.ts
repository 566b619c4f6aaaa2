import { existsSync } from 'fs';
import { resolve } from 'path';
import { gitInputs, wasFile } from './git-files';
import { Input, inputs } from './inputs';
import { UsageError } from './usage-error';

/** What `diff` reads for the old and for the new rendering. */
export interface Sides {
  readonly old: readonly Input[];
  readonly next: readonly Input[];
  /** How the arguments were read, where they could mean something else. */
  readonly notes?: readonly string[];
}

export function sides(paths: readonly string[], revision?: string): Sides {
  if (revision !== undefined) return gitSides(paths, revision);
  if (paths.length !== 2) {
    throw new UsageError(
      `two renderings are compared, and ${paths.length} path${paths.length === 1 ? ' is' : 's are'} given; write diff OLD NEW, or diff --git main dist/`,
    );
  }
  if (paths.every((path) => path === '-')) {
    throw new UsageError('stdin can be read once; give the old or the new rendering as a path');
  }
  return { old: inputs([paths[0]]), next: inputs([paths[1]]) };
}

function gitSides(paths: readonly string[], revision: string): Sides {
  const quoteIt = `name a folder, or put a glob in quotes: diff --git ${revision} 'dist/*.yaml'`;
  const miscounted = `--git compares a path with itself at a revision, and ${paths.length} paths are given`;
  if (paths.length === 0) throw new UsageError(`${miscounted}; write diff --git ${revision} dist/`);
  if (paths.length > 2) throw new UsageError(`${miscounted}; ${quoteIt}`);

  const [from, to = from] = paths;
  const found = { old: gitInputs(revision, from), next: inputs([to]) };
  const mayBeExpandedGlob = to !== '-' && resolve(from) !== resolve(to) && existsSync(from);
  if (!mayBeExpandedGlob) return found;
  if (wasFile(revision, from) && wasFile(revision, to)) {
    throw new UsageError(
      `two paths after --git mean that ${from} has moved to ${to}, but both files exist in ${revision} and ${from} still does; ${quoteIt}`,
    );
  }
  return {
    ...found,
    notes: [`${from} of ${revision} is compared with ${to}; to compare each with itself, ${quoteIt}`],
  };
}
