import { basename, posix, relative, resolve, sep } from 'path';
import picomatch from 'picomatch';
import type { GitEntry } from './git-repository';
import type { GitRevision } from './git-revision';
import { uniqueBy } from '../../model/values/collections';
import { Input, inputs, isHidden, isManifestName, isManifestText } from '../files/inputs';
import { UsageError } from '../process/usage-error';

const MISSING_SUBMODULE =
  'the commit of this submodule is not available, so its old manifests are unknown; run git fetch in the submodule';
const MISSING_DIRECTORY =
  'it is a symbolic link to a directory that is not committed in this repository, so its old manifests are unknown';

/** Like `inputs`, but reads a file, folder or glob from a Git revision. */
export function gitInputs(revision: GitRevision, path: string): Input[] {
  const { name } = revision;
  if (path === '-') {
    throw new UsageError(
      '--git reads the old manifests from a revision, so it cannot be used with stdin; pass a file or a directory',
    );
  }
  if (!revision.contains(resolve(path))) {
    throw new UsageError(`--git ${name}: ${path} is outside the repository; run diff in the repository that has it`);
  }
  const entry = entryAt(revision, path);
  const [content] = entry === undefined ? [] : revision.read([entry.path]);
  if (content !== undefined) return [{ file: gitName(name, path), read: () => content }];
  if (revision.missingSubmoduleAt(resolve(path))) return [{ file: gitName(name, path), problem: MISSING_SUBMODULE }];

  const refuse = (what: string): never => {
    throw new UsageError(
      `${path} ${what} in ${name}; if the manifests are generated and not committed, ` +
        `render ${name} into a separate directory and run diff OLD NEW`,
    );
  };
  if (entry?.kind === 'directory') {
    const manifests = readFolder(revision, fromHere(path), isManifestName);
    return manifests.length > 0 ? manifests : refuse('contains no .yaml, .yml or .json file');
  }
  const { isGlob, base, glob } = picomatch.scan(path);
  if (!isGlob) return refuse('does not exist');
  const matches = picomatch(glob);
  const matched = readFolder(revision, fromHere(base), (each) => matches(each));
  return matched.length > 0 ? matched : refuse('matches no file');
}

/** The name that reports use for a file in a revision, such as `main:dist/db.yaml`. */
export function gitName(revision: string, path: string): string {
  return `${revision}:${fromHere(path)}`;
}

/** Whether a path is new since a revision. A path that git ignores is likely rendered output, whose old content is not known. */
export function isAddedSince(revision: GitRevision, path: string): boolean {
  const absolute = resolve(path);
  if (path === '-' || picomatch.scan(path).isGlob || !revision.contains(absolute)) return false;
  if (entryAt(revision, path) !== undefined || revision.missingSubmoduleAt(absolute)) return false;
  return revision.repositoryOf(absolute).wouldTrack(absolute);
}

/** Whether a path was a file at a revision. */
export function wasFile(revision: GitRevision, path: string): boolean {
  return entryAt(revision, path)?.kind === 'file';
}

/** The paths of all files in a directory of a revision, written from that directory. */
export function filesBelow(revision: GitRevision, path: string): string[] {
  const top = entryAt(revision, path);
  return top?.kind === 'directory' ? [...walk(revision, '', top.path, new Set())].map(({ way }) => way) : [];
}

function entryAt(revision: GitRevision, path: string): GitEntry | undefined {
  const target = revision.follow(resolve(path));
  return target === undefined ? undefined : revision.entryAt(target);
}

function fromHere(path: string): string {
  return relative(process.cwd(), resolve(path)).split(sep).join('/') || '.';
}

/** @param isWanted chooses files by their paths below the folder */
function readFolder(revision: GitRevision, folder: string, isWanted: (name: string) => boolean): Input[] {
  const top = entryAt(revision, folder);
  if (top?.kind !== 'directory') return [];
  const entries = [...walk(revision, '', top.path, new Set())];
  const nameOf = ({ way }: Found): string => `${revision.name}:${posix.join(folder, way)}`;
  const wanted = entries.filter(({ way }) => isWanted(way));
  const files = uniqueBy(wanted, (each) => each.target?.path ?? each);
  const contents = revision.read(files.map(({ target }) => target?.path ?? ''));
  const found = files.flatMap((each, i): Input[] => {
    const [file, content] = [nameOf(each), contents[i]];
    if (content === undefined) return [{ file, problem: 'the symbolic link points to no file in that revision' }];
    return isManifestText(file, content) ? [{ file, read: () => content }] : [];
  });
  // Report unreadable submodules and links. If they were skipped, their StatefulSets would always count as new.
  const holdsManifests = (way: string): boolean =>
    inputs([posix.join(folder, way)]).some(
      ({ file, read }) => read !== undefined && isWanted(posix.relative(folder, fromHere(file))),
    );
  const unknown = entries
    .filter(({ way, target }) => target?.kind !== 'file' && !isWanted(way) && holdsManifests(way))
    .map((each) => ({ file: nameOf(each), problem: each.target ? MISSING_SUBMODULE : MISSING_DIRECTORY }));
  return [...found, ...unknown];
}

/** A file or a missing submodule, with the way to it from a folder. A link that leads nowhere has no target. */
interface Found {
  readonly way: string;
  readonly target?: GitEntry;
}

/** The files below a directory in a revision. As on disk, they are sorted by name, and a linked directory is visited once. */
function* walk(revision: GitRevision, way: string, directory: string, entered: Set<string>): Generator<Found> {
  entered.add(directory);
  for (const path of [...revision.pathsIn(directory)].sort()) {
    if (isHidden(basename(path))) continue;
    const entry = revision.entryAt(path)!;
    const target = entry.kind === 'link' ? entryAt(revision, path) : entry;
    const below = posix.join(way, basename(path));
    if (target?.kind !== 'directory') yield { way: below, target };
    else if (!entered.has(target.path)) yield* walk(revision, below, target.path, entered);
  }
}
