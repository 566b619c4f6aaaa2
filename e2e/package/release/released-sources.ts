import { existsSync, mkdirSync, renameSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { join, resolve } from 'path';
import { commitOf } from './releases';
import type { Library } from './server-declarations';
import { runTool } from '../../harness/build/cached-folder';

const ROOT = resolve(__dirname, '../../..');

/** Writes files of a released version into a folder. */
export function extract(release: string, folder: string, ...paths: string[]): void {
  const archive = join(folder, 'release.tar');
  mkdirSync(folder, { recursive: true });
  runTool('git', '-C', ROOT, 'archive', '--output', archive, commitOf(release), ...paths);
  runTool('tar', '-xf', archive, '-C', folder);
}

/** Loads a release from its sources. They lie inside this package, so that they use the same cdk8s. */
export function releasedLibrary(release: string): Library {
  const folder = join(ROOT, '.cache', 'released-sources', commitOf(release));
  if (!existsSync(folder)) {
    const incomplete = `${folder}-${process.pid}`;
    extract(release, incomplete, 'src', 'assets', 'package.json');
    try {
      renameSync(incomplete, folder);
    } catch (error) {
      // Another run of the fault suite may have extracted the same release meanwhile.
      if (!existsSync(folder)) throw error;
      rmSync(incomplete, { recursive: true });
    }
  }
  return createRequire(__filename)(join(folder, 'src'));
}
