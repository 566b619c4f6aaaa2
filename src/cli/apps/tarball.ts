import { spawnSync } from 'child_process';
import { copyFileSync, cpSync, existsSync, mkdtempSync, rmSync, statSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { ROOT } from './installed-from';
import { attempt } from '../process/attempt';
import type { Library } from '../templates';

const PACK_TIMEOUT_MS = 120_000;

/** The name that `npm pack` gives to the tarball of the library. */
export function tarballName({ name, version }: Library): string {
  return `${name}-${version}.tgz`;
}

/**
 * Puts the tarball of the library into the folder of an app: a copy of the one that it was installed from, or else a new one.
 *
 * @param source a `file:` dependency, relative to the folder
 * @param root the folder of the installed library
 * @returns what the user still has to do, as the end of a sentence
 */
export function provideTarball(library: Library, source: string, folder: string, root = ROOT): string {
  const target = join(folder, tarballName(library));
  const original = resolve(folder, source.slice('file:'.length));
  if (!existsSync(target)) {
    if (attempt(() => statSync(original).isFile()).value) attempt(() => copyFileSync(original, target));
    else attempt(() => pack(root, folder));
  }
  return existsSync(target)
    ? '; commit that file with the app'
    : '. Put that file there first: run npm pack in a clone of the library to create it';
}

function pack(root: string, folder: string): void {
  // A clone that is not compiled has nothing to pack.
  if (!existsSync(join(root, 'lib', 'index.js'))) return;
  const isClone = existsSync(join(root, 'src'));
  if (isClone) runNpmPack(root, folder);
  else packCopy(root, folder);
}

/** pnpm installs equal files as hard links. npm packs them as links, and then skips those when it installs the tarball. */
function packCopy(root: string, folder: string): void {
  const copy = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  try {
    cpSync(root, copy, { recursive: true, dereference: true });
    runNpmPack(copy, folder);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function runNpmPack(root: string, folder: string): void {
  // On Windows, npm is a batch file, which only a shell can start. In a variable, the path needs no escaping.
  const library = process.platform === 'win32' ? '"%LIBRARY%"' : '"$LIBRARY"';
  spawnSync(`npm pack --ignore-scripts --offline ${library}`, {
    shell: true,
    cwd: folder,
    env: { ...process.env, LIBRARY: root },
    stdio: 'ignore',
    timeout: PACK_TIMEOUT_MS,
  });
}
