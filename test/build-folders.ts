// Jest loads this file before the tests, so its hook runs after the last test of a whole batch of files.
import { mkdirSync, mkdtempSync, rmSync } from 'fs';
import { join } from 'path';

const CACHE = join(__dirname, '..', '.cache');
const folders: string[] = [];

afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

/** A new folder that is removed after the tests. It is two levels below the root, because the commands look for the manual from there. */
export function buildFolder(): string {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'compiled-'));
  folders.push(folder);
  return folder;
}
