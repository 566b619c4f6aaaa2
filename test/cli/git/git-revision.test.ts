import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, rmSync, utimesSync } from 'fs';
import { resolve } from 'path';
import { GitRevision } from '../../../src/cli/git/git-revision';
import type { Json } from '../../../src/model/values/json';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { check, diff, useEmptyDirectory, write } from '../repository';

const SETTINGS = ['user.name=a', 'user.email=a@example.com', 'commit.gpgsign=false', 'protocol.file.allow=always'];
const SCALED_DOWN = manifestWithClaim({ 'replicas: 3': 'replicas: 2' });

function git(...args: string[]): void {
  execFileSync('git', [...SETTINGS.flatMap((each) => ['-c', each]), ...args], { stdio: 'pipe' });
}

function commit(files: Record<string, string>, folder = '.'): void {
  write(files);
  for (const args of [['init'], ['add', '.'], ['commit', '-m', 'a']]) git('-C', folder, ...args);
}

async function compared(path = '.', revision = 'HEAD'): Promise<Json> {
  const { code, out } = await diff({ git: revision, paths: [path] });
  const { notJudged, notices } = JSON.parse(out);
  return { code, notices, reviewed: notJudged.map(({ field, message }: Json) => `${field} ${message}`) };
}

const oldContentOf = (path: string): string | undefined => new GitRevision('HEAD').read([resolve(path)])[0]?.toString();

useEmptyDirectory();

describe('a file with a Git filter', () => {
  beforeEach(() => {
    git('init');
    git('config', 'filter.rotate.clean', 'touch .git/ran; tr a-z n-za-m');
    write({ '.gitattributes': 'secret.* filter=rotate', 'db.yaml': manifestWithClaim() });
    write({ 'secret.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n' });
    // Git does not trust the size of a file that is as new as its index.
    utimesSync('secret.yaml', 1000, 1000);
    commit({});
    rmSync('.git/ran');
  });

  test('is taken from the disk if it is unchanged, and the filter does not run', async () => {
    expect(await compared()).toEqual({ code: 0, notices: [], reviewed: [] });
    utimesSync('secret.yaml', 2000, 2000);
    expect((await compared()).notices).toEqual([
      'Git filters secret.yaml, so the current content was used for both versions, and a change in it is not seen until it is staged with git add',
    ]);
    expect(existsSync('.git/ran')).toBe(false);
  });

  test.each([
    ['is staged', 'b', ['add', '.']],
    ['has another size', 'longer', ['version']],
  ])('is listed for review if a change of it %s', async (_, name, args) => {
    write({ 'secret.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\n` });
    git(...args);
    expect((await compared()).reviewed).toEqual([
      expect.stringMatching(/^secret.yaml is changed; diff does not run the Git filter/),
    ]);
  });

  test('is still judged if a commit only claims that it has a filter', async () => {
    commit({ '.gitattributes': 'secret.* filter=rotate\ndb.yaml filter=unknown', 'db.yaml': SCALED_DOWN });
    expect((await compared('.', 'HEAD~')).code).toBe(1);
  });
});

test('an old file has the line endings that Git has given it, unless the file has changed', () => {
  commit({ '.gitattributes': '*.sql eol=crlf', 'same.sql': 'a\r\n', 'edited.sql': 'a\r\n', 'converted.txt': 'a\n' });
  write({ 'edited.sql': 'b\r\n', 'converted.txt': 'a\r\n' });
  git('add', 'converted.txt');
  expect(['same.sql', 'edited.sql', 'converted.txt'].map(oldContentOf)).toEqual(['a\r\n', 'a\n', 'a\n']);
});

describe('a submodule', () => {
  beforeEach(() => {
    commit({ 'lib/base/kustomization.yaml': 'resources: [db.yaml]', 'lib/base/db.yaml': manifestWithClaim() }, 'lib');
    mkdirSync('app');
    process.chdir('app');
    git('init');
    git('submodule', 'add', resolve('../lib'), 'vendor');
    commit({ 'prod/kustomization.yaml': 'resources: [../vendor/base]' });
  });

  test('is read at its recorded commit', async () => {
    expect(await compared('prod')).toMatchObject({ code: 0, reviewed: [] });
    commit({ 'vendor/base/db.yaml': SCALED_DOWN }, 'vendor');
    const results = [await compared('prod'), await compared('.'), await compared('vendor/base/db.yaml')];
    expect(results.map(({ code }) => code)).toEqual([1, 1, 1]);
  });

  test('is still read after it has been removed', () => {
    git('rm', 'vendor');
    const revision = new GitRevision('HEAD');
    const path = revision.follow(resolve('vendor/base/kustomization.yaml'))!;
    expect(revision.read([path]).join()).toBe('resources: [db.yaml]');
  });

  test('is named as the reason if it is not checked out, and is listed for review once it changes', async () => {
    git('submodule', 'deinit', '--all');
    rmSync('.git/modules', { recursive: true });
    const { summary } = JSON.parse((await check({ paths: ['prod'], build: true })).out);
    expect(summary.notBuilt).toMatchObject([{ cause: 'submodule' }]);
    expect((await compared('prod')).reviewed).toEqual([]);
    git('update-index', '--cacheinfo', `160000,${'1'.repeat(40)},vendor`);
    expect((await compared('prod')).reviewed).toEqual([
      expect.stringMatching(/^vendor is changed; the old commit of the submodule is not available/),
    ]);
  });
});

describe('files that Git ignores', () => {
  beforeEach(() => {
    commit({
      '.gitignore': 'charts\ndist',
      'app/kustomization.yaml': 'resources: [db.yaml]\nhelmCharts: [{name: a}]',
      'app/db.yaml': manifest(),
      'app/charts/a/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0',
      'app/charts/a/README.md': 'A chart that Helm has downloaded.',
      'dist/db.yaml': manifest({ 'serviceName: db': 'serviceName: other' }),
    });
  });

  test('are skipped, and do not make a kustomization count as changed', async () => {
    expect(await compared()).toEqual({
      code: 0,
      reviewed: [],
      notices: [
        '1 kustomization was skipped, because none of its files has changed',
        'skipped, because Git ignores them: app/charts/a/Chart.yaml, dist/db.yaml',
      ],
    });
  });

  test('are compared if they are the new path', async () => {
    expect((await diff({ git: 'HEAD', paths: ['app/db.yaml', 'dist'] })).code).toBe(1);
  });
});
