import { type Sketch, manifestsOf } from '../../../e2e/linter/startup/cases';
import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { mountRootNotEmpty } from '../../../src/rules/storage/mount-root-not-empty';
import { findings } from '../harness';

type Change = Partial<Sketch> & { workingDir?: string };

describe('data-off-claim for an unknown image with a PVC at /data', () => {
  const env = { DATA_DIR: '/app/data' };
  const severities = (change: Change) =>
    findings(dataOffClaim, manifestsOf({ image: 'example.com/data:1.4', claim: '/data', ...change })).map(
      ({ severity }) => severity,
    );

  test.each<Change>([
    { env },
    { env, readOnlyRoot: true },
    { env, init: 'chown 1000 /data' },
    { env, files: { '/app/data/settings.ini': 'a=b' } },
    { env: { DATADIR: '/data2' } },
    { env: { NOTES_DATA_FOLDER: '/var/lib/notes/' } },
    { env: { NOTES__STORAGE__PATH: '/store' } },
    { env: { DB_PATH: '/app/notes.db' } },
    { env: { BASE: '/app', DATA_PATH: '$(BASE)/files' } },
    { env: { ...env, FEED: 'https://example.com/data' } },
    { args: ['--data-dir=/store'] },
    { args: ['--storage.path', '/store'] },
  ])('warns about %j', (change) => {
    expect(severities(change)).toEqual(['warning']);
  });

  test.each<Change>([
    { env: { DATA_DIR: '/data/notes' } },
    { env: { DATA_DIR: 'data' } },
    { env: { DATA_DIR: '/tmp/notes' } },
    { env: { DATA_DIR: '/usr/share/notes' } },
    { env: { CACHE_DATA_DIR: '/app/c' } },
    { env: { XDG_DATA_HOME: '/app/x' } },
    { env: { GEOIP_DB_PATH: '/app/geo' } },
    { env: { S3_STORAGE_PATH: '/notes' } },
    { env: { METADATA_PATH: '/saml' } },
    { env: { ...env, UPLOADS: '/data/uploads' } },
    { env: { ...env, DATABASE_URL: 'sqlite:///data/notes.db' } },
    { env, args: ['--store=/data'] },
    { env, workingDir: '/data' },
    { env, files: { '/etc/notes.ini': 'store = /data' } },
    { env, emptyDirs: ['/app/data'] },
    { env, claim: '/app/data/db' },
    { env, claim: undefined },
    { env, command: ['sh', '-c', 'DATA_DIR=$(find-volume) notes'] },
    { env, image: 'redis:7.4' },
  ])('accepts %j', (change) => {
    expect(severities(change)).toEqual([]);
  });
});

describe('mount-root-not-empty for Meilisearch with a PVC at /meili_data', () => {
  const env = { MEILI_DB_PATH: '/meili_data' };
  const fixes = (change: Change) =>
    findings(
      mountRootNotEmpty,
      manifestsOf({ image: 'getmeili/meilisearch:v1.15', claim: '/meili_data', ...change }),
    ).map(({ fix }) => fix.split(/[,;]/)[0]);

  test.each<[Change, string[]]>([
    [{ env }, ['set the environment variable MEILI_DB_PATH to /meili_data/data.ms']],
    [{ command: ['meilisearch', '--db-path', '/meili_data/'] }, ['mount with subPath: data.ms']],
    [{ claim: '/meili_data/data.ms' }, ['set the environment variable MEILI_DB_PATH to /meili_data/data.ms/data.ms']],
    [{}, []],
    [{ env, init: 'cd /meili_data; [ ! -d lost+found ] || rmdir lost+found' }, []],
  ])('answers %j with the fixes %j', (change, expected) => {
    expect(fixes(change)).toEqual(expected);
  });
});
