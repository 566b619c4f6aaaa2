import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync } from 'fs';
import { join, resolve } from 'path';
import { extract } from '../e2e/package/release/released-sources';
import { commitOf } from '../e2e/package/release/releases';

const ROOT = resolve(__dirname, '..');

/** Compiles a release with the dependencies of this clone, once, and returns the folder of its package. */
export function releasedBuild(release: string): string {
  const folder = join(ROOT, '.cache', 'released-commands', commitOf(release));
  if (!existsSync(folder)) {
    console.error(`compiling release ${release}, once for this clone`);
    const incomplete = `${folder}-incomplete`;
    rmSync(incomplete, { recursive: true, force: true });
    mkdirSync(incomplete, { recursive: true });
    extract(release, incomplete);
    symlinkSync(join(ROOT, 'node_modules'), join(incomplete, 'node_modules'));
    execFileSync('npm', ['run', 'compile'], { cwd: incomplete, stdio: 'pipe' });
    renameSync(incomplete, folder);
  }
  return folder;
}
