import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'fs';
import { basename, dirname, join, relative, resolve } from 'path';
import { letters } from '../text/encoding';

/** Reads a text file, which is UTF-8 unless it has the byte order mark of UTF-16. */
export function readText(path: string): string {
  return letters(readFileSync(path));
}

/** The text of a file, or undefined if the path is no file. */
export function readTextIfFile(path: string): string | undefined {
  return existsSync(path) && statSync(path).isFile() ? readText(path) : undefined;
}

/** Whether `path` is `folder` itself or is inside it. */
export function isWithin(folder: string, path: string): boolean {
  const way = relative(resolve(folder), resolve(path));
  return way === '' || !(way === '..' || /^\.\.[\\/]/.test(way) || resolve(way) === way);
}

function makeSingleFolder(folder: string): void {
  try {
    mkdirSync(folder);
  } catch (e) {
    // Another process may have just created the directory.
    if ((e as NodeJS.ErrnoException).code !== 'EEXIST') throw e;
  }
}

/** Creates one level at a time: with `recursive`, Node.js retries forever on file systems such as /proc. */
export function makeFolder(folder: string): void {
  const missing: string[] = [];
  for (let at = resolve(folder); !existsSync(at); at = dirname(at)) {
    if (at === dirname(at)) throw new Error(`${folder} cannot be created, because the drive ${at} does not exist`);
    missing.unshift(at);
  }
  try {
    missing.forEach(makeSingleFolder);
  } catch (e) {
    if ((e as NodeJS.ErrnoException).code !== 'ENOTDIR') throw e;
  }
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new Error(`${folder} is not a directory, or one of its parents is a file`);
  }
}

/** Writes all files or none: each is written under a temporary name before the first is renamed. */
export function writeAll(
  folder: string,
  files: ReadonlyArray<{ readonly fileName: string; readonly text: string }>,
): string[] {
  makeFolder(folder);
  const planned = files.map(({ fileName, text }) => {
    const path = join(folder, fileName);
    const target = targetOf(path);
    return { path, target, draft: join(dirname(target), `.${basename(target)}.draft`), text };
  });
  try {
    for (const { draft, text } of planned) writeFileSync(draft, text);
    for (const { draft, target } of planned) renameSync(draft, target);
  } catch (e) {
    for (const { draft } of planned) rmSync(draft, { force: true });
    throw e;
  }
  return planned.map(({ path }) => path);
}

/** Renaming a file onto a symbolic link would replace the link, and leave the file that it shares as it was. */
function targetOf(path: string): string {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path;
  return existsSync(path) ? realpathSync(path) : resolve(realpathSync(dirname(path)), readlinkSync(path));
}
