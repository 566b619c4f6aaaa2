import { closeSync, lstatSync, openSync, rmSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { makeFolder } from '../../io/files';
import { attempt } from '../process/attempt';

export interface NewFile {
  /** The path relative to the target folder, with forward slashes. */
  readonly fileName: string;
  readonly text: string;
}

/** Uses lstat, so that a dangling symbolic link also counts as existing. */
const stats = (path: string) => attempt(() => lstatSync(path)).value;

/** The given files that already exist in a folder, and any file that is where one of their folders should be. */
export function present(folder: string, fileNames: readonly string[]): string[] {
  const taken = fileNames.flatMap((fileName) => {
    const steps = fileName.split('/').map((_, i, all) => all.slice(0, i + 1).join('/'));
    return (
      steps.find((step) => (step === fileName ? stats(join(folder, step)) : stats(join(folder, step))?.isFile())) ?? []
    );
  });
  return [...new Set(taken)];
}

/** Creates new files. If one cannot be written, the files written so far are removed. */
export function writeNew(folder: string, files: readonly NewFile[]): void {
  const written: string[] = [];
  try {
    for (const { fileName, text } of files) {
      const path = join(folder, fileName);
      makeFolder(dirname(path));
      // `wx` fails if the file exists: another process may have created it since the earlier check.
      const file = openSync(path, 'wx');
      written.push(path);
      try {
        writeFileSync(file, text);
      } finally {
        closeSync(file);
      }
    }
  } catch (error) {
    for (const path of written) rmSync(path, { force: true });
    throw error;
  }
}
