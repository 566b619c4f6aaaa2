import { spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { existsSync, renameSync, rmSync } from 'fs';
import { join } from 'path';
import { cacheFolder } from './go-binary';
import { skippedBuild } from './skipped-builds';
import { unfinished } from './unfinished';
import { stillWorking } from '../process/still-working';

/** Timeout of one command, in seconds. It is long because a package mirror may be busy. */
const LIMIT = 1200;

/**
 * A folder in the user's cache that is filled at the first call.
 *
 * @param name its path in the cache, without the hash
 * @param key everything that its content depends on
 * @param fill creates the folder that it is given, which is renamed when it is complete
 */
export function cachedFolder(name: string, key: string, fill: (folder: string) => void): string {
  if (skippedBuild()) return skippedBuild()!;
  const folder = join(cacheFolder(), `${name}-${createHash('sha256').update(key).digest('hex').slice(0, 20)}`);
  if (existsSync(folder)) return folder;
  console.error(`preparing ${name}, once for this machine`);
  const place = unfinished(folder);
  // An interrupted process with the same PID may have left this folder behind.
  rmSync(place, { recursive: true, force: true });
  const work = stillWorking(`preparing ${name}`);
  try {
    fill(place);
  } finally {
    work.stop();
  }
  // Another run may have finished the same folder meanwhile, and may already use it.
  if (existsSync(folder)) rmSync(place, { recursive: true });
  else renameSync(place, folder);
  return folder;
}

/** Runs a program to its end, and returns all that it printed. */
export function runTool(program: string, ...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8', timeout: LIMIT * 1000 });
  if (error) throw new Error(`${program} is needed here and did not run: ${error.message}`);
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} failed:\n${stdout}${stderr}`);
  return stdout + stderr;
}
