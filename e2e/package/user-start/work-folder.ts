import * as fs from 'node:fs';
import * as os from 'node:os';
import * as path from 'node:path';
import { killRunning } from './processes';

/** Creates a folder for a user's apps. It is removed when this process exits, unless the command line has `--keep`. */
export function workFolder(name: string): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), `${name}-`));
  process.once('exit', () => {
    killRunning();
    if (process.argv.includes('--keep')) console.log(`kept ${folder}`);
    else fs.rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}
