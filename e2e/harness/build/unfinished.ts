import { existsSync, mkdirSync, readdirSync, rmSync } from 'fs';
import { basename, dirname, join } from 'path';

/**
 * Returns the temporary path `<file>.<pid>` to write to, so that an interrupted build does not look complete. Also
 * removes such files that dead processes left behind.
 */
export function unfinished(file: string): string {
  mkdirSync(dirname(file), { recursive: true });
  for (const name of readdirSync(dirname(file))) {
    const [, whole, pid] = /^(.+)\.(\d+)$/.exec(name) ?? [];
    if (whole === basename(file) && !existsSync(join('/proc', pid))) {
      rmSync(join(dirname(file), name), { recursive: true, force: true });
    }
  }
  return `${file}.${process.pid}`;
}
