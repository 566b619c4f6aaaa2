// Tells the accepted hazards that the compared change adds to the settings from those that an earlier change has left.
import { existsSync, readFileSync, realpathSync } from 'fs';
import { dirname, relative, resolve } from 'path';
import type { Sides } from './diff-sides';
import { decode, readConfig } from '../../check/engine';
import { repositoryOf } from '../../io/project-path';
import { GitRepository } from '../git/git-repository';
import type { GitRevision } from '../git/git-revision';
import { attempt } from '../process/attempt';

/** The old version of the settings file; undefined if nothing shows what it was. */
type OldSettings = Buffer | 'absent' | undefined;

/** Whether the old version of a settings file is known, and does not have this id among its accepted hazards. */
export function isAddedByChange(id: string, file: string, { revision, paths }: Sides): boolean {
  const lacksId = (): boolean => {
    const old = revision === undefined ? besideOldManifests(file, paths) : inRevision(file, revision);
    if (old === 'absent') return true;
    const text = old && decode(old);
    return typeof text === 'string' && !readConfig(file, text).acceptedHazards?.has(id);
  };
  return attempt(lacksId).value === true;
}

function inRevision(file: string, revision: GitRevision): OldSettings {
  const path = revision.follow(realpathSync.native(file));
  if (path === undefined || !revision.contains(path) || revision.missingSubmoduleAt(path)) return undefined;
  if (revision.entryAt(path) !== undefined) return revision.read([path])[0];
  return revision.ignores(path) ? undefined : 'absent';
}

function besideOldManifests(file: string, [old, next]: Sides['paths']): OldSettings {
  const newFile = resolve(file);
  const oldFile = resolve(old, relative(next, newFile));
  if (existsSync(oldFile)) return readFileSync(oldFile);
  // A plain copy may have left the file out, but a checkout of its own has not.
  const [oldRoot, newRoot] = [oldFile, newFile].map((path) => repositoryOf(dirname(path)));
  if (oldRoot === undefined || newRoot === undefined || oldRoot === newRoot) return undefined;
  return GitRepository.at(newRoot).ignores(newFile) ? undefined : 'absent';
}
