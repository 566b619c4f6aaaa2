import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Header, Pax } from 'tar';

/** An entry of a tar archive: a file with its text, or a link. */
export interface Entry {
  readonly path: string;
  readonly text?: string;
  readonly symbolicLink?: string;
  readonly hardLink?: string;
}

/** An archive in the format PAX. A path or a link that does not fit into the header gets an extended one. */
export function tar(...entries: readonly Entry[]): Buffer {
  const blocks = entries.flatMap(({ path, text = '', symbolicLink, hardLink }) => {
    const linkpath = symbolicLink ?? hardLink;
    const type = symbolicLink ? 'SymbolicLink' : hardLink ? 'Link' : 'File';
    const size = Buffer.byteLength(text);
    const member = Buffer.alloc(512 + Math.ceil(size / 512) * 512);
    const needsPax = new Header({ path, type, size, linkpath }).encode(member);
    member.write(text, 512);
    return needsPax ? [new Pax({ path, linkpath }).encode(), member] : [member];
  });
  return Buffer.concat([...blocks, Buffer.alloc(1024)]);
}

/** Runs the script that was left for its command and image, and otherwise answers like a registry without that tag. */
const PROGRAM = `#!/bin/sh
PATH=/usr/bin:/bin
cd "$(dirname "$0")"
echo "$*" >>calls
answer="answers/$1 $(echo "$3" | tr / %)"
[ -f "$answer" ] && . "./$answer"
printf '2026/01/01 00:00:00 retrying\\nError: %s: MANIFEST_UNKNOWN\\n' "$3" >&2
exit 1
`;

/** A folder with a script named crane. Tests make it their whole PATH, so that no real crane can run. */
export class StandIn {
  readonly folder = mkdtempSync(join(tmpdir(), 'crane-'));
  private files = 0;

  constructor() {
    mkdirSync(join(this.folder, 'answers'));
    writeFileSync(join(this.folder, 'crane'), PROGRAM, { mode: 0o755 });
  }

  /** The arguments of each run. */
  get calls(): string[] {
    return this.lines('calls');
  }

  lines(name: string): string[] {
    const file = join(this.folder, name);
    return existsSync(file) ? readFileSync(file, 'utf8').split('\n').filter(Boolean) : [];
  }

  /** Writes a new file, and returns its path. */
  file(content: string | Buffer): string {
    const path = join(this.folder, `${this.files++}.yaml`);
    writeFileSync(path, content);
    return path;
  }

  runs(command: string, image: string, script: string): void {
    writeFileSync(join(this.folder, 'answers', `${command} ${image.replaceAll('/', '%')}`), `${script}\nexit 0\n`);
  }

  prints(command: string, image: string, output: string | Buffer): void {
    this.runs(command, image, `cat '${this.file(output)}'`);
  }

  has(image: string, config: object, ...files: readonly Entry[]): void {
    this.prints('manifest', image, '{"layers":[]}');
    this.prints('config', image, JSON.stringify({ os: 'linux', rootfs: {}, config }));
    this.prints('export', image, tar(...files));
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
