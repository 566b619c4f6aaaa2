// Finds one file in the tar archive that `crane export` writes. That archive always has the format PAX, and has each
// path once. It can hold gigabytes, so it is read as a stream.

const BLOCK = 512;
/** The most bytes that are kept in memory, for the file or for an extended header. */
const LARGEST = 1024 * 1024;
/** The type flags of a header. */
const TYPE = { file: '0', hardLink: '1', symbolicLink: '2', extension: 'x' };

/**
 * The text of a file, or the path that a symbolic link leads to; undefined if the archive does not have the file.
 *
 * A hard link is not followed. It keeps its content when a later layer replaces or deletes its target, but the archive
 * has only the last version of that target. See https://github.com/google/go-containerregistry/issues/2002
 */
export type Found = { readonly text: string } | { readonly linkedTo: string } | 'hardLink' | undefined;

interface Header {
  readonly path: string;
  readonly type: string;
  readonly size: number;
  readonly link: string;
}

/**
 * Reads an archive up to a file, or up to a link that stands for the file or for one of its directories.
 *
 * @param path an absolute path
 */
export async function findInTar(archive: AsyncIterable<Buffer>, path: string): Promise<Found> {
  const reader = new Reader(archive[Symbol.asyncIterator]());
  try {
    for (let header = await nextHeader(reader); header; header = await nextHeader(reader)) {
      if (header.path === path && header.type === TYPE.hardLink) return 'hardLink';
      const linkedTo = destination(header, path);
      if (linkedTo !== undefined) return { linkedTo };
      if (header.path === path && header.type === TYPE.file) return { text: String(await reader.content(header)) };
      await reader.advance(padded(header.size));
    }
    // crane also ends the archive properly when a download fails, and reports the failure only afterwards.
    await reader.advance(Infinity);
    return undefined;
  } finally {
    await reader.close();
  }
}

/** Where a path leads, if the entry is a symbolic link on that path. */
function destination({ path: entry, type, link }: Header, path: string): string | undefined {
  if (type !== TYPE.symbolicLink || !`${path}/`.startsWith(`${entry}/`)) return undefined;
  const target = link.startsWith('/') ? link : `${entry}/../${link}`;
  return absolute(target + path.slice(entry.length));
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

/** The next header, with the values of the extended header before it; undefined at the end of the archive. */
async function nextHeader(reader: Reader): Promise<Header | undefined> {
  const first = parseHeader(await reader.bytes(BLOCK));
  if (first?.type !== TYPE.extension) return first;
  const records = parseRecords(await reader.content(first));
  const header = parseHeader(await reader.bytes(BLOCK));
  return (
    header && {
      type: header.type,
      path: absolute(records.get('path') ?? header.path),
      link: records.get('linkpath') ?? header.link,
      size: Number(records.get('size') ?? header.size),
    }
  );
}

function parseHeader(block: Buffer): Header | undefined {
  if (block.length < BLOCK || block.every((byte) => byte === 0)) return undefined;
  const field = (start: number, length: number) => block.toString('utf8', start, start + length).split('\0', 1)[0];
  if (field(257, 5) !== 'ustar') throw new Error('the layers are not a tar archive');
  const [name, prefix] = [field(0, 100), field(345, 155)];
  return {
    path: absolute(`${prefix}/${name}`),
    type: field(156, 1),
    size: parseInt(field(124, 12), 8) || 0,
    link: field(157, 100),
  };
}

/** Each record has the form `LENGTH KEY=VALUE\n`, where the length counts the bytes of the whole record. */
function parseRecords(content: Buffer): Map<string, string> {
  const records = new Map<string, string>();
  for (let start = 0; start < content.length;) {
    const space = content.indexOf(' ', start);
    const end = start + Number(content.toString('utf8', start, space));
    if (space < 0 || !(end > space)) throw new Error('the layers have a damaged tar header');
    const [key, ...value] = content.toString('utf8', space + 1, end - 1).split('=');
    records.set(key, value.join('='));
    start = end;
  }
  return records;
}

function padded(size: number): number {
  return Math.ceil(size / BLOCK) * BLOCK;
}

/** Hands out the bytes of a stream in the amounts that are asked for. */
class Reader {
  private unread: Buffer = Buffer.alloc(0);

  constructor(private readonly chunks: AsyncIterator<Buffer>) {}

  /** Moves on by this many bytes, or to the end of the stream. */
  async advance(count: number, keep?: (bytes: Buffer) => void): Promise<void> {
    for (let missing = count; missing > 0;) {
      if (this.unread.length === 0) {
        const { done, value } = await this.chunks.next();
        if (done) return;
        this.unread = value;
      }
      const taken = this.unread.subarray(0, missing);
      this.unread = this.unread.subarray(taken.length);
      missing -= taken.length;
      keep?.(taken);
    }
  }

  async bytes(count: number): Promise<Buffer> {
    const parts: Buffer[] = [];
    await this.advance(count, (part) => parts.push(part));
    return Buffer.concat(parts);
  }

  async content({ path, size }: Header): Promise<Buffer> {
    if (size > LARGEST) throw new Error(`${path} is larger than 1 MiB`);
    const blocks = await this.bytes(padded(size));
    if (blocks.length < size) throw new Error(`the layers end in the middle of ${path}`);
    return blocks.subarray(0, size);
  }

  async close(): Promise<void> {
    await this.chunks.return?.();
  }
}
