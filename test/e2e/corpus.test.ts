import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { pathToFileURL } from 'url';
import { fetchCommits, fetchFiles, fetchHistories } from '../../e2e/harness/corpus/fetch';
import { Places } from '../../e2e/harness/corpus/places';
import { Revision, SOURCES, Source, fileNames } from '../../e2e/harness/corpus/sources';
import { Checkout } from '../../e2e/linter/precision/render/checkout';
import { joinFiles } from '../../e2e/linter/precision/render/plain-files';

let work: string;
beforeEach(() => (work = mkdtempSync(join(tmpdir(), 'corpus-'))));
afterEach(() => rmSync(work, { recursive: true, force: true }));

function write(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

function git(folder: string, ...args: string[]): string {
  const settings = ['user.name=test', 'user.email=test@example.org', 'commit.gpgSign=false', 'core.autocrlf=false'];
  const options = settings.flatMap((setting) => ['-c', setting]);
  return execFileSync('git', [...options, ...args], { cwd: folder, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Commits the files to a local repository, which serves partial clones as GitHub does. */
function commit(name: string, files: Record<string, string>): Revision {
  const folder = join(work, 'remote', name);
  write(folder, files);
  git(folder, 'init');
  git(folder, 'config', 'uploadpack.allowFilter', 'true');
  git(folder, 'add', '.');
  git(folder, 'commit', '--message', 'change');
  return { url: pathToFileURL(folder).href, commit: git(folder, 'rev-parse', 'HEAD') };
}

function filesIn(folder: string): Record<string, string> {
  return Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

const quiet = () => undefined;

describe('fetching the test corpus from public repositories', () => {
  const target = () => join(work, 'corpus/real');

  test('takes the listed files of each repository unchanged, as they were at the listed commit', () => {
    const first = commit('a', { 'deploy/db.yaml': 'kind: Old\r\n', 'other.yaml': 'kind: Other\n' });
    commit('a', { 'deploy/db.yaml': 'kind: New\n' });
    const sources: Source[] = [
      { ...first, files: { 'a.yaml': ['deploy/db.yaml'] } },
      { ...commit('b', { 'set.yml': 'kind: B' }), files: { 'b.yaml': ['set.yml'] } },
    ];
    fetchFiles(sources, target(), quiet);
    expect(filesIn(target())).toEqual({ 'a.yaml': 'kind: Old\r\n', 'b.yaml': 'kind: B' });
  });

  test('joins several paths into one file, in the listed order and with a comment that names each path', () => {
    const revision = commit('a', { 'a.yaml': 'kind: A\n\n', 'z/z.yaml': 'kind: Z' });
    fetchFiles([{ ...revision, files: { 'both.yaml': ['z/z.yaml', 'a.yaml'] } }], target(), quiet);
    expect(filesIn(target())).toEqual({ 'both.yaml': '# --- z/z.yaml\nkind: Z\n---\n# --- a.yaml\nkind: A\n' });
  });

  test('removes the files of an earlier run that are no longer listed', () => {
    write(target(), { 'dropped.yaml': 'kind: Dropped\n' });
    fetchFiles([{ ...commit('a', { 'a.yaml': 'kind: A\n' }), files: { 'a.yaml': ['a.yaml'] } }], target(), quiet);
    expect(filesIn(target())).toEqual({ 'a.yaml': 'kind: A\n' });
  });

  test('reports a missing repository, a missing commit and a missing path at once, and keeps the earlier files', () => {
    write(target(), { 'earlier.yaml': 'kind: Earlier\n' });
    const good = { ...commit('a', { 'a.yaml': 'kind: A\n' }), files: { 'a.yaml': ['a.yaml'] } };
    const sources: Source[] = [
      { ...good, url: `${good.url}-gone` },
      good,
      { ...good, commit: '1'.repeat(40) },
      { ...good, files: { 'b.yaml': ['moved.yaml'] } },
    ];
    expect(() => fetchFiles(sources, target(), quiet)).toThrow(
      /a-gone at \w+: git fetch failed.*a at 1{40}: git fetch failed.*git cat-file failed: .*moved\.yaml/s,
    );
    expect(filesIn(target())).toEqual({ 'earlier.yaml': 'kind: Earlier\n' });
    expect(readdirSync(dirname(target()))).toEqual(['real']);
  });
});

test('fetching the Git history of a repository for the test corpus takes its commits and tags only up to the pinned commit', () => {
  const release = (version: string): Revision => {
    const revision = commit('charts', { version });
    git(join(work, 'remote/charts'), 'update-ref', `refs/tags/redis-${version}`, 'HEAD');
    return revision;
  };
  const [, second] = ['1', '2', '3'].map(release);
  fetchHistories([{ ...second, cloneName: 'charts' }], join(work, 'history'), quiet);
  const clone = join(work, 'history/charts');
  expect([git(clone, 'show', 'HEAD^:version'), git(clone, 'show', 'HEAD:version')]).toEqual(['1', '2']);
  expect(git(clone, 'tag')).toBe('redis-1\nredis-2');
});

test('fetching one commit of a repository takes no history, and gives a clone whose manifests can be rendered', () => {
  const [, pinned] = ['A', 'B', 'C'].map((kind) =>
    commit('infra', { 'db/a.yaml': `kind: ${kind}`, 'db/more/z.yml': 'kind: Z', 'db/kustomization.yaml': '{}' }),
  );
  const places = new Places(join(work, 'clone'), {});
  fetchCommits([{ ...pinned, cloneName: 'a+infra' }], places.fetched('precision'), quiet);
  const clone = places.clonePath('a+infra', 'precision');
  expect(git(clone, 'rev-list', '--count', 'HEAD')).toBe('1');

  const checkout = new Checkout();
  try {
    checkout.fill(clone, pinned.commit);
    expect(joinFiles(checkout, ['db'])).toBe('kind: B\n---\nkind: Z\n');
    expect(() => joinFiles(checkout, ['..'])).toThrow('.. is outside the repository');
  } finally {
    checkout.remove();
  }
});

describe('the list of sources of the test corpus', () => {
  test('gives every repository an address on GitHub and a full commit hash', () => {
    const invalid = [...SOURCES.manifests, ...SOURCES.policies]
      .map(({ url, commit: hash }) => `${url} ${hash}`)
      .filter((line) => !/^https:\/\/github\.com\/[\w.-]+\/[\w.-]+ [0-9a-f]{40}$/.test(line));
    expect(invalid).toEqual([]);
  });

  test('names 98 manifests and 33 policies, each of them once', () => {
    const counts = (names: string[]) => [names.length, new Set(names).size];
    expect(counts(fileNames(SOURCES.manifests))).toEqual([98, 98]);
    expect(counts(fileNames(SOURCES.policies))).toEqual([33, 33]);
  });
});

describe('looking up a file of the test corpus', () => {
  const places = (env: NodeJS.ProcessEnv = {}) => new Places(join(work, 'clone'), env);

  test('finds it in the .cache folder that corpus:fetch writes to', () => {
    write(places().fetched('manifests'), { 'a.yaml': '' });
    write(places().fetched('history'), { 'infra/HEAD': '' });
    expect(places().corpusPath('real', 'a.yaml')).toBe(join(work, 'clone/.cache/corpus/real/a.yaml'));
    expect(places().clonePath('infra')).toBe(join(work, 'clone/.cache/history/infra'));
  });

  test('prefers the folder that CDK8S_STATEFUL_CORPUS names, and then the corpus beside the clone', () => {
    write(work, { 'clone/.cache/corpus/real/a.yaml': '', 'shared/corpus/real/a.yaml': '', 'named/real/a.yaml': '' });
    expect(places({ CDK8S_STATEFUL_CORPUS: join(work, 'named') }).corpusPath('real')).toBe(join(work, 'named/real'));
    expect(places().corpusPath('real')).toBe(join(work, 'shared/corpus/real'));
  });

  test('tells a clone with the public files from one that also has the unpublished ones', () => {
    const found = () => [places().has('manifests'), places().has('history'), places().hasUnpublishedFiles()];
    expect(found()).toEqual([false, false, false]);
    write(places().fetched('manifests'), { 'a.yaml': '' });
    expect(found()).toEqual([true, false, false]);
    write(work, { 'shared/corpus/upgrades/a.yaml': '', 'shared/history/infra/HEAD': '' });
    expect(found()).toEqual([true, true, true]);
  });

  test('fails with the command that fetches the file if it is public but missing', () => {
    expect(() => places().corpusPath('real')).toThrow('To get it, run "npm run corpus:fetch -- manifests".');
    expect(() => places().corpusPath('policies', 'a.yaml')).toThrow('run "npm run corpus:fetch -- policies".');
    expect(() => places().clonePath('infra')).toThrow('run "npm run corpus:fetch -- history".');
  });

  test('fails with the advice to unset CDK8S_STATEFUL_CORPUS if that variable hides the fetched files', () => {
    write(places().fetched('manifests'), { 'a.yaml': '' });
    expect(() => places({ CDK8S_STATEFUL_CORPUS: join(work, 'empty') }).corpusPath('real')).toThrow(
      'run "npm run corpus:fetch -- manifests", and unset CDK8S_STATEFUL_CORPUS.',
    );
  });

  test('fails with the advice to run "test:all -- published" if the file is missing and not public', () => {
    expect(() => places().corpusPath('reports', 'a.yaml')).toThrow(
      /"reports" is not published.*run "npm run test:all -- published"/,
    );
  });
});
