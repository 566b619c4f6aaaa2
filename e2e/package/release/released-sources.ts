import { existsSync, mkdirSync, renameSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { join, resolve } from 'path';
import { commitOf } from './releases';
import type * as library from '../../../src';
import { runTool } from '../../harness/build/cached-folder';

export type Library = typeof library;

const ROOT = resolve(__dirname, '../../..');

/** Writes files of a released version into a folder. */
export function extract(release: string, folder: string, ...paths: string[]): void {
  const archive = join(folder, 'release.tar');
  mkdirSync(folder, { recursive: true });
  runTool('git', '-C', ROOT, 'archive', '--output', archive, commitOf(release), ...paths);
  runTool('tar', '-xf', archive, '-C', folder);
}

/** Loads a release from its sources. They lie inside this package, so that they use the same cdk8s. */
export function libraryWithoutCorrections(release: string): Library {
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

/** A release as its manual told users to call it: every workload and server gets the newest value of its prop `corrections`. */
export function releasedLibrary(release: string): Library {
  const released: any = libraryWithoutCorrections(release);
  const corrections = Object.values(released.Corrections ?? {}).at(-1);
  if (corrections === undefined) return released;
  const takesCorrections = (type: any): boolean =>
    type === released.StatefulWorkload || type.prototype instanceof released.StatefulServer;
  const corrected = (type: any): unknown =>
    new Proxy(type, {
      construct: (_, [scope, id, props], target) =>
        Reflect.construct(type, [scope, id, { corrections, ...props }], target),
    });
  const exports = Object.entries(released).map(([name, type]) => [
    name,
    takesCorrections(type) ? corrected(type) : type,
  ]);
  return Object.fromEntries(exports);
}
