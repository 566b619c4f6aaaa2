// Finds one file in the tar archive that `crane export` writes. That archive has each path once. It can hold gigabytes,
// so it is read as a stream.
import { type ReadEntry, TarReader } from 'tar';

/** The most bytes of the file that are kept in memory. */
const LARGEST = 1024 * 1024;
/** The size of a header, and of the block of zeros that ends an archive. */
const BLOCK = 512;

/** What the reader adds to its own errors. Those of crane pass through it unchanged. */
interface TarError extends Error {
  readonly tarCode?: string;
  readonly header?: unknown;
}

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
  const chunks = archive[Symbol.asyncIterator]();
  // Without the method `return`, the reader cannot close the stream at the end of the archive.
  const keptOpen = { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) };
  try {
    for await (const entry of entriesOf(keptOpen)) {
      if (isOnPath(entry, path)) return await readEntry(entry, path);
    }
    // crane also ends the archive properly when a download fails, and reports the failure only afterwards. Without a
    // result, its output is therefore read to the end.
    for await (const _ of keptOpen) continue;
    return undefined;
  } catch (error) {
    const { tarCode, message } = error as TarError;
    throw tarCode === undefined ? error : new Error(`the layers are not a valid tar archive (${message})`);
  } finally {
    await chunks.return?.();
  }
}

/** The reader rejects an archive that ends at its first block, although an image may have no files. */
async function* entriesOf(archive: AsyncIterable<Buffer>): AsyncIterable<ReadEntry> {
  const reader = new TarReader(archive, { strict: true });
  try {
    yield* reader;
  } catch (error) {
    const { tarCode, header } = error as TarError;
    const isEmpty = tarCode !== undefined && header === undefined && reader.parser.offset === BLOCK;
    if (!isEmpty) throw error;
  }
}

/** Whether an entry is the file, or a symbolic link that stands for one of its directories. */
function isOnPath(entry: ReadEntry, path: string): boolean {
  if (entry.type === 'SymbolicLink') return `${path}/`.startsWith(`${absolute(entry.path)}/`);
  return (entry.type === 'File' || entry.type === 'Link') && absolute(entry.path) === path;
}

async function readEntry(entry: ReadEntry, path: string): Promise<Found> {
  if (entry.type === 'Link') return 'hardLink';
  if (entry.type === 'SymbolicLink') return { linkedTo: destination(entry, path) };
  if (entry.size > LARGEST) throw new Error(`${path} is larger than 1 MiB`);
  return { text: await entry.text() };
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
