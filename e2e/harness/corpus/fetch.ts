// Fetches files and histories from Git repositories. Nothing that is fetched is run.
import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import type { Revision, Source } from './sources';

const GIT_TIMEOUT_MS = 20 * 60_000;

type Log = (line: string) => void;
type NamedClone = Revision & { readonly cloneName: string };

/** Replaces the folder by one with the files of all sources. If a source fails, the folder stays as it was. */
export function fetchFiles(sources: readonly Source[], folder: string, log: Log): void {
  replaceFolder(folder, sources, log, (source, staging) => {
    const clone = join(staging, '.clone');
    try {
      fetchPaths(source, clone);
      for (const [name, paths] of Object.entries(source.files)) {
        writeFileSync(join(staging, name), joinedFile(clone, source.commit, paths));
      }
    } finally {
      rmSync(clone, { recursive: true, force: true });
    }
  });
}

/** Replaces the folder by one with a bare clone of each repository, which has the history and the tags up to the commit. */
export function fetchHistories(revisions: readonly NamedClone[], folder: string, log: Log): void {
  replaceFolder(folder, revisions, log, ({ url, commit, cloneName }, staging) => {
    git(staging, ['init', '--bare', '--initial-branch=main', cloneName]);
    git(join(staging, cloneName), ['fetch', url, `${commit}:refs/heads/main`]);
  });
}

/** Replaces the folder by one with a bare clone of each repository, which has only the one commit. */
export function fetchCommits(revisions: readonly NamedClone[], folder: string, log: Log): void {
  replaceFolder(folder, revisions, log, ({ url, commit, cloneName }, staging) => {
    git(staging, ['init', '--bare', '--initial-branch=main', cloneName]);
    git(join(staging, cloneName), ['fetch', '--depth=1', '--no-tags', url, `${commit}:refs/heads/main`]);
  });
}

/** Tries every repository, also after one has failed, so that one run shows all that have moved or are gone. */
function replaceFolder<T extends Revision>(
  folder: string,
  revisions: readonly T[],
  log: Log,
  fetchOne: (revision: T, staging: string) => void,
): void {
  mkdirSync(dirname(folder), { recursive: true });
  const staging = mkdtempSync(`${folder}-unfinished-`);
  const failures: string[] = [];
  for (const revision of revisions) {
    const name = `${revision.url} at ${revision.commit}`;
    log(name);
    try {
      fetchOne(revision, staging);
    } catch (error) {
      failures.push(`${name}: ${(error as Error).message}`);
    }
  }
  if (failures.length > 0) {
    rmSync(staging, { recursive: true });
    throw new Error(`${folder} was not changed, because these repositories could not be read:\n${failures.join('\n')}`);
  }
  rmSync(folder, { recursive: true, force: true });
  renameSync(staging, folder);
}

/** Some repositories have gigabytes, so this downloads no history and no other files. */
function fetchPaths({ url, commit, files }: Source, clone: string): void {
  git(dirname(clone), ['init', clone]);
  git(clone, ['remote', 'add', 'origin', url]);
  git(clone, ['fetch', '--depth=1', '--filter=blob:none', '--no-tags', 'origin', commit]);
  // A sparse checkout asks for all files at once. Without it, each file would need a request of its own.
  const patterns = Object.values(files).flatMap((paths) => paths.map((path) => `/${path}\n`));
  git(clone, ['sparse-checkout', 'set', '--no-cone', '--stdin'], patterns.join(''));
  git(clone, ['checkout', '--detach', commit]);
}

/** Reads Git's objects and not the checkout, in which the user's settings may have changed the line ends. */
function joinedFile(clone: string, commit: string, paths: readonly string[]): string {
  const texts = paths.map((path) => git(clone, ['cat-file', 'blob', `${commit}:${path}`]));
  if (texts.length === 1) return texts[0];
  return texts.map((text, i) => `# --- ${paths[i]}\n${text.trimEnd()}\n`).join('---\n');
}

function git(cwd: string, args: readonly string[], input = ''): string {
  const { status, stdout, stderr, error } = spawnSync('git', args, {
    cwd,
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
    timeout: GIT_TIMEOUT_MS,
    // GitHub asks for a password if a repository is gone.
    env: { ...process.env, GIT_TERMINAL_PROMPT: '0' },
  });
  if (error) throw new Error(`git ${args[0]} did not finish: ${error.message}`);
  if (status !== 0) throw new Error(`git ${args[0]} failed: ${stderr.trim()}`);
  return stdout;
}
