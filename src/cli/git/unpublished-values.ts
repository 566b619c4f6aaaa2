// Values that are not in Git are the ones at risk in a report, because a build log may show them for the first time.
import { readFileSync, realpathSync } from 'fs';
import { dirname, relative, sep } from 'path';
import { GitRepository } from './git-repository';
import type { Texts } from '../../check/engine';
import { linksFrom } from '../../check/engine/kustomize/kustomization';
import { repositoryOf } from '../../io/project-path';
import type { Input } from '../files/inputs';
import { attempt } from '../process/attempt';

/** A file on disk, by its name in reports and by its path without symbolic links. */
interface UsedFile {
  readonly name: string;
  readonly path: string;
}

/**
 * The line with which a report says that it hides all values. Undefined if Git has all that was read.
 *
 * @param inputs those that are read from the disk or from a pipe
 * @param texts their content, whose kustomizations can use further files
 */
export function noteOnUnpublishedValues(inputs: readonly Input[], texts: readonly Texts[]): string | undefined {
  const cause = causeIn(inputs, texts);
  return cause && `all values are hidden, because ${cause}; --no-hide-values shows them`;
}

function causeIn(inputs: readonly Input[], texts: readonly Texts[]): string | undefined {
  if (inputs.some(({ file, isPipe }) => file === '-' || isPipe)) return 'an input is a pipe';
  const ofBuilds = texts.flatMap((each) => each.builds().kustomizations.tops).flatMap(linksFrom);
  const files = [
    ...inputs.flatMap(({ file, read }) => (read ? usedFile(file, file) : [])),
    ...ofBuilds.flatMap(({ file, path }) => (file && path ? usedFile(file.file, path) : [])),
  ];
  const distinct = new Map(files.map((file) => [file.path, file])).values();
  for (const [folder, own] of Map.groupBy(distinct, repositoryFinder())) {
    // If Git cannot answer, nothing shows that it has the files.
    try {
      const [unknown] = folder ? notIn(GitRepository.at(folder), own) : own;
      if (unknown) return `${unknown.name} is not committed to Git as it is`;
    } catch (error) {
      const { cause, message } = error as Error;
      return `Git cannot tell whether ${own[0].name} is committed (${cause ?? message})`;
    }
  }
  return undefined;
}

function usedFile(name: string, path: string): UsedFile {
  return { name, path: attempt(() => realpathSync.native(path)).value ?? path };
}

function repositoryFinder(): (file: UsedFile) => string | undefined {
  const known = new Map<string, string | undefined>();
  return ({ path }) => known.getOrInsertComputed(dirname(path), (folder) => repositoryOf(folder));
}

/** The bytes are compared, because `git status` shows no change for a file that git-crypt has decrypted. */
function notIn(git: GitRepository, files: readonly UsedFile[]): UsedFile[] {
  const blobs = git.blobs(files.map(({ path }) => `HEAD:${relative(git.root, path).replaceAll(sep, '/')}`));
  return files.filter(({ path }, i) => blobs[i] === undefined || linesOf(blobs[i]) !== linesOf(readFileSync(path)));
}

/** On Windows, Git may check a file out with other line endings. */
function linesOf(content: Buffer): string {
  return content.toString('latin1').replaceAll('\r\n', '\n');
}
