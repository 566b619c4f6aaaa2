import { type Sketch, manifestsOf } from '../../../e2e/linter/startup/cases';
import { dataDeletedAtStart } from '../../../src/rules/storage/data-deleted-at-start';
import { findings } from '../harness';

const POSTGRES = { image: 'postgres:17.6', claim: '/data', env: { PGDATA: '/data/pg' } };
const severities = (change: Partial<Sketch>) =>
  findings(dataDeletedAtStart, manifestsOf({ ...POSTGRES, ...change })).map(({ severity }) => severity);

describe('data-deleted-at-start', () => {
  test.each<Partial<Sketch>>([
    { init: 'rm -rf /data/*' },
    { init: 'rm -rf /data/pg || true' },
    { init: 'cd /data && rm -r pg' },
    { init: 'echo cleaning && find /data -mindepth 1 -delete' },
    { command: ['sh', '-c', 'rm -rf "$PGDATA"; exec docker-entrypoint.sh postgres'] },
    { command: ['bash', '-ceuxvlm', 'rm -rf "$PGDATA"; exec docker-entrypoint.sh postgres'] },
    { init: '/clean.sh', files: { '/clean.sh': '#!/bin/sh\nrm -rf /data/pg' } },
    { image: 'mongo:7', claim: '/data/db', init: 'rm -rf /data/db/*' },
  ])('warns about %j', (change) => {
    expect(severities(change)).toEqual(['warning']);
  });

  test.each<Partial<Sketch>>([
    { init: 'rm -rf /data/lost+found /data/pg/postmaster.pid' },
    { init: '[ -f /data/pg/PG_VERSION ] || rm -rf /data/pg' },
    { init: 'if [ -f /data/pg/PG_VERSION ]; then exit 0; fi; rm -rf /data/pg' },
    { init: 'set -e; test ! -f /data/pg/PG_VERSION; rm -rf /data/pg' },
    { init: 'reset() { rm -rf /data/pg; }; true' },
    { init: 'trap "rm -rf /data/pg" ERR; initdb' },
    { init: 'rm -rf /data/pg; pg_basebackup -h primary -D /data/pg' },
    { init: 'rm -rf /data/pg; tar -xf /seed.tar -C /data' },
    { init: 'rm -rf /data/*', claim: undefined, emptyDirs: ['/data'] },
    { init: 'rm -rf /data/*', image: 'redis:7.4', args: ['--save', ''] },
    { init: 'rm -rf /data/*', image: 'example.com/builder:1' },
  ])('accepts %j', (change) => {
    expect(severities(change)).toEqual([]);
  });
});
