// Finds one file in the tar archive that `crane export` writes. That archive has each path once. It can hold gigabytes,
// so it is read as a stream.
import { Parser, type ReadEntry } from 'tar';

/** The most bytes of the file that are kept in memory. */
const LARGEST = 1024 * 1024;

/**
 * The text of a file, or the path that a symbolic link leads to; undefined if the archive does not have the file.
 *
 * A hard link is not followed. It keeps its content when a later layer replaces or deletes its target, but the archive
 * has only the last version of that target. See https://github.com/google/go-containerregistry/issues/2002
 */
export type Found = { readonly text: string } | { readonly linkedTo: string } | 'hardLink' | undefined;

/**
 * Reads an archive up to a file, or up to a link that stands for the file or for one of its directories.
 *
 * @param path an absolute path
 */
export async function findInTar(archive: AsyncIterable<Buffer>, path: string): Promise<Found> {
  let outcome: Found | Error;
  let isComplete = false;
  const settle = (result: Found | Error) => (outcome ??= result);
  const parser = new Parser({
    strict: true,
    filter: (_, entry) => isOnPath(entry as ReadEntry, path),
    onReadEntry: (entry) => readEntry(entry, path, settle),
  });
  parser.on('eof', () => (isComplete = true));
  parser.on('error', ({ message }: Error) => settle(new Error(`the layers are not a valid tar archive (${message})`)));

  // crane also ends the archive properly when a download fails, and reports the failure only afterwards. Without a
  // result, its output is therefore read to the end.
  for await (const chunk of archive) {
    parser.write(chunk);
    if (outcome !== undefined) break;
  }
  // This reports an archive that was cut off. It would also reject that of an image without files.
  if (outcome === undefined && !isComplete) parser.end();
  if (outcome instanceof Error) throw outcome;
  return outcome;
}

/** Whether an entry is the file, or a symbolic link that stands for one of its directories. */
function isOnPath(entry: ReadEntry, path: string): boolean {
  if (entry.type === 'SymbolicLink') return `${path}/`.startsWith(`${absolute(entry.path)}/`);
  return (entry.type === 'File' || entry.type === 'Link') && absolute(entry.path) === path;
}

function readEntry(entry: ReadEntry, path: string, settle: (result: Found | Error) => void): void {
  if (entry.type === 'Link') return settle('hardLink');
  if (entry.type === 'SymbolicLink') return settle({ linkedTo: destination(entry, path) });
  if (entry.size > LARGEST) return settle(new Error(`${path} is larger than 1 MiB`));
  const parts: Buffer[] = [];
  entry.on('end', () => settle({ text: String(Buffer.concat(parts)) }));
  entry.on('data', (part) => parts.push(part));
}

/** Where a path leads through a symbolic link that is on it. */
function destination({ path: written, linkpath = '' }: ReadEntry, path: string): string {
  const link = absolute(written);
  const target = linkpath.startsWith('/') ? linkpath : `${link}/../${linkpath}`;
  return absolute(target + path.slice(link.length));
}

/** The path from the root of the image, without `.` and `..`. */
function absolute(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
