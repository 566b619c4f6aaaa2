// Tells from the files on disk which Git repository a directory belongs to, without running Git.
import { existsSync, readFileSync, readdirSync, statSync } from 'fs';
import { dirname, join, relative, resolve } from 'path';
import { isWithin } from '../../io/files';
import { repositoryOf } from '../../io/project-path';
import { attempt } from '../process/attempt';

const GIT_DIRECTORY = /(^|[\\/])\.git([\\/]|$)/i;
const SUBMODULE_PATH = /^[ \t]*path[ \t]*=(.*)$/gm;

/** The root of the repository that has a directory. A submodule is a part of its superproject, but another nested clone is not. */
export function ownRepositoryOf(directory: string): string | undefined {
  const nearest = repositoryOf(directory);
  if (nearest === undefined || dirname(nearest) === nearest) return nearest;
  const outer = repositoryOf(dirname(nearest));
  return outer !== undefined && submodulesOf(outer).includes(nearest) ? ownRepositoryOf(outer) : nearest;
}

/** Whether the way from a directory to a path enters Git's own directory, which may hold the token of a CI job. */
export function entersGitDirectory(from: string, path: string): boolean {
  return GIT_DIRECTORY.test(path) && GIT_DIRECTORY.test(relative(from, path));
}

/** Whether a path is in a submodule that is not checked out. Its directory is then empty or missing. */
export function isInMissingSubmodule(path: string): boolean {
  const repository = repositoryOf(dirname(path));
  const submodule = repository && submodulesOf(repository).find((each) => isWithin(each, path));
  return submodule !== undefined && !attempt(() => readdirSync(submodule)).value?.length;
}

function submodulesOf(repository: string): string[] {
  const file = join(repository, '.gitmodules');
  if (!existsSync(file) || !statSync(file).isFile()) return [];
  const settings = attempt(() => readFileSync(file, 'utf8')).value ?? '';
  return [...settings.matchAll(SUBMODULE_PATH)].map(([, path]) => resolve(repository, path.trim().replaceAll('"', '')));
}
