import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { basename, dirname, join } from 'path';
import { cachedFolder } from '../../e2e/harness/build/cached-folder';

describe('a folder in the cache of the slow tests', () => {
  const cache = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-cached-'));
  beforeEach(() => {
    jest.replaceProperty(process, 'env', { ...process.env, XDG_CACHE_HOME: cache });
    jest.spyOn(console, 'error').mockImplementation(() => {});
  });
  afterEach(() => jest.restoreAllMocks());
  afterAll(() => rmSync(cache, { recursive: true }));

  function fill(folder: string, file: string): void {
    mkdirSync(folder);
    writeFileSync(join(folder, file), '');
  }

  test('keeps the content of the run that finishes first when two runs fill it at once', () => {
    const folder = cachedFolder('program', 'key', (place) => {
      fill(place.replace(/\.\d+$/, ''), 'first');
      fill(place, 'second');
    });
    expect(readdirSync(folder)).toEqual(['first']);
    expect(readdirSync(dirname(folder))).toEqual([basename(folder)]);
  });
});
