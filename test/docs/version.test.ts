import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { commitOf, RELEASES } from '../../e2e/package/release/releases';
import { releaseFiles } from '../../scripts/build/release-files';

const ROOT = join(__dirname, '../..');
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
const VERSION: string = JSON.parse(read('package.json')).version;
const MANUAL = ['docs/guides', 'docs/reference'].flatMap((folder) =>
  readdirSync(join(ROOT, folder)).map((name) => `${folder}/${name}`),
);

describe('a release', () => {
  const changelog = '# Changelog\n\n## 1.2.0\n\n### New\n\n- A class.\n\n## 1.1.0\n\nOlder notes.\n';

  test('gets its tag from the version, and its notes from the first section of the changelog', () => {
    expect(releaseFiles('1.2.0', changelog)).toEqual({
      'version.txt': '1.2.0',
      'releasetag.txt': 'v1.2.0',
      'changelog.md': '### New\n\n- A class.\n',
    });
  });

  test('fails if the changelog begins with another version', () => {
    expect(() => releaseFiles('1.1.0', changelog)).toThrow('the first section of CHANGELOG.md must be "## 1.1.0"');
  });
});

test('the changelog and the lock file have the version of the package', () => {
  expect(() => releaseFiles(VERSION, read('CHANGELOG.md'))).not.toThrow();
  expect(JSON.parse(read('package-lock.json')).version).toBe(VERSION);
});

test('each section of the changelog begins with its upgrade steps', () => {
  const [, ...releases] = read('CHANGELOG.md').split(/^## \d.*\n\n/m);
  expect(releases.length).toBeGreaterThan(1);
  for (const notes of releases) expect(/^### .*/m.exec(notes)?.[0]).toMatch(/^### Upgrading from /);
});

describe('the changelog', () => {
  const wordsIn = (text: string): number => text.trim().split(/\s+/).length;

  test('has at most 900 words in the section of the newest release', () => {
    const [, newest] = read('CHANGELOG.md').split(/^(?=## )/m);
    expect(wordsIn(newest)).toBeLessThanOrEqual(900);
  });

  test('has at most 2,900 words', () => {
    expect(wordsIn(read('CHANGELOG.md'))).toBeLessThanOrEqual(2_900);
  });
});

test.each(['docs/guides/installing.md', 'docs/plus-33.md', 'examples/platform-template/package.json'])(
  '%s uses the current version in every file name of an npm tarball or a Python wheel',
  (file) => {
    const versions = read(file).match(/\d+\.\d+\.\d+(?=\.tgz|-py3)/g);
    expect([...new Set(versions)]).toEqual([VERSION]);
  },
);

test('the list of releases gives the commit of each earlier version', () => {
  expect(RELEASES.slice(0, 14)).toEqual([
    '0.1.0',
    '0.2.0',
    '0.3.0',
    '0.4.0',
    '0.5.0',
    '0.6.0',
    '0.7.0',
    '0.8.0',
    '0.9.0',
    '0.10.0',
    '0.11.0',
    '0.12.0',
    '0.13.0',
    '0.14.0',
  ]);
  expect(commitOf('0.3.0')).toBe('94690f5');
  expect(() => commitOf('0.0.1')).toThrow('e2e/package/release/releases.ts lists no release 0.0.1');
});

test('the README, the changelog, the guides and the reference do not contain the commit hash of any release', () => {
  const namesCommit = (file: string): boolean => RELEASES.some((release) => read(file).includes(commitOf(release)));
  expect(['README.md', 'CHANGELOG.md', ...MANUAL].filter(namesCommit)).toEqual([]);
});
