import { Stats, lstatSync, readFileSync, readdirSync, realpathSync, statSync } from 'fs';
import { basename, join, resolve, sep } from 'path';
import picomatch from 'picomatch';
import { withGlobSlashes } from './path-argument';
import { entersGitDirectory } from './repositories';
import { letters } from '../../text/encoding';
import { Attempt, CIRCLE, attempt } from '../process/attempt';

/** A file to read, or the reason why it cannot be read. */
export interface Input {
  /** The file's name as it appears in findings. */
  readonly file: string;
  readonly problem?: string;
  /** Reads the file's content; undefined for stdin. */
  readonly read?: () => Buffer;
  /** The path with symbolic links resolved, so that no file is read twice. */
  readonly real?: string;
  /** Whether a command writes the content, as in `<(helm template …)`. */
  readonly isPipe?: boolean;
}

/** The maximum file size, which leaves a margin below the longest string that Node.js supports. */
export const LARGEST = 400 * 1024 * 1024;
/** Names to skip in a folder: dotfiles and node_modules belong to other tools. */
const HIDDEN = /^(?:\..*|node_modules)$/s;
const MANIFEST = /\.([Yy][Aa]?[Mm][Ll]|[Jj][Ss][Oo][Nn])$|(^|[\\/])Kustomization$/;
/** git-annex replaces the files of a repository with links into this directory. */
const ANNEXED = /[\\/]annex[\\/]objects[\\/]/;

/** Expands paths, folders and globs: every file once, in the order of the arguments, then by name. */
export function inputs(paths: readonly string[]): Input[] {
  const seen = new Set<string>();
  return paths
    .flatMap((path) => named(withGlobSlashes(path)))
    .filter(({ file, real = file }) => seen.size !== seen.add(real).size);
}

function named(path: string): Input[] {
  if (path === '-') return [{ file: '-' }];
  const { value: stats, problem } = statsOf(path);
  if (stats) return stats.isDirectory() ? folder(path) : [regular({ name: path, path, stats })];
  if (/^https?:\/\//.test(path)) {
    return [
      {
        file: path,
        problem:
          'this is a URL, and cdk8s-stateful does not download files; pipe it in: curl -fsS … | cdk8s-stateful check -',
      },
    ];
  }
  if (path.trim() === '') {
    return [{ file: path, problem: 'the path is empty, perhaps because a shell variable is not set' }];
  }
  return picomatch.scan(path).isGlob
    ? glob(path)
    : [{ file: path, problem: isLink(path) ? 'the symbolic link points to no file' : problem }];
}

function isLink(path: string | Buffer): boolean {
  return attempt(() => lstatSync(path).isSymbolicLink()).value === true;
}

/** Whether a file in a folder should be read, given its path relative to that folder. */
export function isManifestName(path: string): boolean {
  return MANIFEST.test(path) && !isHidden(path);
}

/** Whether a file in a folder or glob is skipped as hidden, given its path relative to the folder. */
export function isHidden(path: string): boolean {
  return path.split(/[\\/]/).some((part) => HIDDEN.test(part));
}

function folder(path: string): Input[] {
  const found = [...walk({ name: path, path }, new Set())]
    .filter(({ name, isFolder }) => isFolder || MANIFEST.test(name))
    .flatMap((each) => (isManifest(each) ? [regular(each)] : []));
  return found.length > 0 ? found : [{ file: path, problem: 'the directory contains no .yaml, .yml or .json file' }];
}

function glob(pattern: string): Input[] {
  const matches = picomatch(pattern.replace(/^\.\//, ''), { dot: false });
  const { base } = picomatch.scan(pattern);
  const top = base || '.';
  if (!statsOf(top).value) {
    return [{ file: pattern, problem: `the pattern matches no file: there is no directory ${base}` }];
  }
  const found = [...walk({ name: top, path: top }, new Set())]
    .filter(({ name, isFolder }) =>
      isFolder ? name === top || leadsInto(pattern, name) : matches(name.replace(/^\.\//, '')),
    )
    .map(regular);
  return found.length > 0 ? found : [{ file: pattern, problem: 'the pattern matches no file' }];
}

/** Whether a folder may contain files that match a glob. Segments are compared up to the first `**`. */
function leadsInto(pattern: string, name: string): boolean {
  const parts = pattern.replace(/^\.\//, '').split('/');
  const any = parts.findIndex((part) => part.includes('**'));
  const matches = (part: string, segment: string) => part === segment || picomatch(part)(segment);
  return name
    .split(sep)
    .every((segment, i) => (any >= 0 && i >= any) || (i < parts.length - 1 && matches(parts[i], segment)));
}

/** A file or folder. `path` is a Buffer if the name is not valid UTF-8, because only the raw bytes can open it. */
interface DirectoryEntry {
  readonly name: string;
  readonly path: string | Buffer;
}

interface InspectedEntry extends DirectoryEntry {
  readonly stats?: Stats;
  /** The reason why the entry cannot be read. */
  readonly problem?: string;
  /** Whether the entry is an unreadable folder, or a broken link that may have pointed to a folder. */
  readonly isFolder?: boolean;
}

/** Yields the files and unreadable entries below a folder, sorted by name. Follows links, but visits a folder once. */
function* walk(folderEntry: DirectoryEntry, entered: Set<string>): Generator<InspectedEntry> {
  const real = attempt(() => realpathSync.native(folderEntry.path, 'latin1'));
  if (real.value !== undefined && entered.size === entered.add(real.value).size) return;
  const { value: names, problem } = attempt(() => readdirSync(folderEntry.path, 'buffer'));
  if (names === undefined) yield { ...folderEntry, problem, isFolder: true };
  for (const entry of (names ?? [])
    .map((bytes) => below(folderEntry, bytes))
    .sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (HIDDEN.test(basename(entry.name))) continue;
    const { value: stats, problem: unknown } = statsOf(entry.path);
    if (stats?.isDirectory()) {
      yield* walk(entry, entered);
    } else if (stats?.isFile()) {
      yield { ...entry, stats };
    } else if (unknown === undefined) {
      yield { ...entry, problem: 'it is neither a file nor a directory' };
    } else {
      yield {
        ...entry,
        problem: isLink(entry.path) ? 'the symbolic link points to no file' : unknown,
        isFolder: !basename(entry.name).includes('.') && unknown !== CIRCLE,
      };
    }
  }
}

function below({ name, path }: DirectoryEntry, bytes: Buffer): DirectoryEntry {
  const text = bytes.toString();
  const joined = join(name, text);
  const known = typeof path === 'string' && Buffer.from(text).equals(bytes);
  return { name: joined, path: known ? joined : Buffer.concat([Buffer.from(path), Buffer.from(sep), bytes]) };
}

/** Checks the content of .json files, because many are not manifests and some are not even valid JSON. */
function isManifest({ name, path, problem }: InspectedEntry): boolean {
  return (
    problem !== undefined || !/\.json$/i.test(name) || isManifestText(name, attempt(() => readFileSync(path)).value)
  );
}

/** @param bytes undefined if the file cannot be read. It then counts as a manifest, so that the error is reported. */
export function isManifestText(name: string, bytes: Buffer | undefined): boolean {
  return bytes === undefined || !/\.json$/i.test(name) || letters(bytes).includes('"kind"');
}

function regular({ name, path, stats, problem }: InspectedEntry): Input {
  if (problem !== undefined) return { file: name, problem };
  if (stats?.isFile() && stats.size > LARGEST) {
    return { file: name, problem: `the file has ${stats.size} bytes, but at most ${LARGEST} can be read; split it` };
  }
  // A file that has disappeared is reported when it is read.
  const real = attempt(() => realpathSync.native(path, 'latin1')).value;
  if (real !== undefined && isLinkedIntoGit(name, real)) {
    return {
      file: name,
      problem: 'a symbolic link leads into .git, which is not read because it may hold credentials',
    };
  }
  return { file: name, read: () => readFileSync(path), real, isPipe: stats?.isFIFO() };
}

/** A syntax error would print a line of such a file. The user can still name a path in `.git` directly. */
function isLinkedIntoGit(name: string, real: string): boolean {
  return entersGitDirectory(resolve(name), Buffer.from(real, 'latin1').toString()) && !ANNEXED.test(real);
}

function statsOf(path: string | Buffer): Attempt<Stats> {
  return attempt(() => statSync(path));
}
