import { spawnSync } from 'child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { gunzipSync } from 'zlib';
import { Cron, Duration, Size, Testing } from 'cdk8s';
import { scriptOutsidePod } from './script-text';
import { BackupOptions, Bucket, BucketCredentials, Credentials, Postgres } from '../../src';

/** A server with the tables a, b and c, which are empty in every dump, and the table full, which has rows. */
const SERVER = String.raw`
table_storage() { [ ! -e unreachable ] && for table in a b c full; do printf '%s\t%s\n' $table "$(grep -c "^$table" changes)"; done; }
df() { if [ -e crowded ]; then echo disk 1000000 0 150000; else echo disk 1000000 0 900000; fi; }
empty_tables() { cat > /dev/null; [ ! -e slow ] || sleep 600; printf '%s\tapp.%s\n' a a b b c c; }
rewrite() { printf '%s\n' "$@" >> changes; }
print_dump() {
  echo >> dumps
  { eval "$(sed -n "$(wc -l < dumps)p" plan)"; echo "dump $(wc -l < dumps)"; } | gzip
}`;

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'dump-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** @param plan for each dump, the shell commands that run while it is made */
function backUp(plan: readonly string[], limits = '21600') {
  const files = { 'dump-tables.sh': SERVER, 'dump-limits': `${limits}\n`, 'plan': plan.join('\n'), 'changes': '' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const script = `${scriptOutsidePod('sql/dump-check.sh').replaceAll('/scripts/', './')}\nwrite_backup print_dump`;
  const env = { ...process.env, BACKUP_FILE: 'backup' };
  const { status, stderr } = spawnSync('bash', ['--norc', '-euo', 'pipefail', '-c', script], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  const content = gunzipSync(readFileSync(join(folder, 'backup'))).toString();
  return {
    status,
    log: stderr,
    dumps: readFileSync(join(folder, 'dumps')).length,
    kept: Number(/dump (\d)\n/.exec(content)?.[1]),
    named: /^-- cdk8s-stateful incomplete .* was made: (.*)\. See /m.exec(content)?.[1],
    files: readdirSync(folder)
      .filter((name) => name.startsWith('backup'))
      .sort(),
  };
}

const CLEAN = { status: 0, named: undefined, files: ['backup', 'backup.began'] };
const MARKED = { status: 0, files: ['backup', 'backup.began', 'backup.empty-tables'] };
const LARGE = 'head -c 100000 /dev/urandom';

describe('a backup', () => {
  test.each<[string, string[], object]>([
    ['dumps once and says nothing if no table changes', [], { ...CLEAN, dumps: 1, log: '' }],
    ['dumps once if the changed table has rows', ['rewrite full'], { ...CLEAN, dumps: 1, log: '' }],
    ['dumps again if a changed table is empty', ['rewrite a'], { ...CLEAN, dumps: 2, kept: 2 }],
    ['takes a clean third dump', ['rewrite a', 'rewrite b'], { ...CLEAN, dumps: 3, kept: 3 }],
    [
      'stops if the same tables are affected twice',
      ['rewrite a b', 'rewrite b a'],
      { ...MARKED, dumps: 2, kept: 2, named: 'app.a, app.b' },
    ],
    [
      'stops after three dumps, and keeps the one with the fewest affected tables',
      ['rewrite a b', 'rewrite a', 'rewrite a c'],
      { ...MARKED, dumps: 3, kept: 2, named: 'app.a' },
    ],
    [
      'keeps the first dump if the second fails halfway',
      ['rewrite a', 'false'],
      { ...MARKED, dumps: 2, kept: 1, named: 'app.a' },
    ],
    [
      'only warns if the check cannot run',
      ['touch unreachable'],
      { ...CLEAN, dumps: 1, log: expect.stringMatching(/^Warning: the dump could not be checked/) },
    ],
    [
      'does not call a second dump clean if it cannot check it',
      ['rewrite a', 'touch unreachable'],
      { ...MARKED, dumps: 2, kept: 2, named: 'app.a' },
    ],
    [
      'prefers the tables that are affected twice to a single other one',
      ['rewrite a', 'rewrite b c', 'rewrite b c'],
      { ...MARKED, dumps: 3, kept: 3, named: 'app.b, app.c' },
    ],
    ['dumps again on a PVC with little free space', ['rewrite a; touch crowded'], { ...CLEAN, dumps: 2, kept: 2 }],
    ['fails if its first dump fails', ['false'], { status: 1, dumps: 1 }],
  ])('%s', (_, plan, expected) => {
    expect(backUp(plan)).toMatchObject(expected);
  });

  test.each<[string, string[], string, number]>([
    ['would end after half of the timeout', ['rewrite a; sleep 4'], '14', 1],
    ['still runs after half of the timeout', ['rewrite a', 'sleep 600'], '12', 2],
    ["would fill the node's disk", ['rewrite a; touch crowded'], '21600 0', 1],
    ["begins to fill the node's disk", ['rewrite a', 'touch crowded; sleep 600'], '21600 0', 2],
    ['would exceed the ephemeral storage', [`rewrite a; ${LARGE}`], '21600 200', 1],
    [
      'grows to the limit for ephemeral storage',
      ['rewrite a', 'head -c 900000 /dev/urandom; sleep 600'],
      '21600 200',
      2,
    ],
  ])('keeps the first dump if another one %s', (_, plan, limits, dumps) => {
    expect(backUp(plan, limits)).toMatchObject({ ...MARKED, dumps, kept: 1, named: 'app.a' });
  });

  test('gives up a check that would run into the timeout, and keeps the dump', () => {
    const log = expect.stringContaining('Warning: the dump could not be checked');
    expect(backUp(['rewrite a; touch slow'], '8')).toMatchObject({ ...CLEAN, dumps: 1, kept: 1, log });
  });
});

describe('the limits for repeating a dump', () => {
  const bucket = Bucket.s3({
    name: 'backups',
    region: 'eu-central-1',
    credentials: BucketCredentials.fromSecretName('keys'),
  });
  const resources = { ephemeralStorage: { limit: Size.gibibytes(2) } };

  function render(options: Partial<BackupOptions>): any[] {
    const chart = Testing.chart();
    const backup = { schedule: Cron.daily(), verify: Cron.weekly(), bucket, ...options };
    new Postgres(chart, 'db', {
      version: '17.11-trixie',
      storage: Size.gibibytes(5),
      credentials: Credentials.fromSecretName('login'),
      backup,
    });
    return Testing.synth(chart);
  }

  test.each<[string, Partial<BackupOptions>, string]>([
    ['the timeout', { timeout: Duration.minutes(10) }, '600 0\n'],
    ['the ephemeral storage of a dump in an emptyDir', { resources }, '21600 2097152\n'],
    ['no ephemeral storage for a dump on a PVC', { resources, storage: Size.gibibytes(9) }, '21600\n'],
  ])('have %s', (_, options, line) => {
    expect(render(options).find(({ metadata }) => metadata.name === 'db-scripts').data['dump-limits']).toBe(line);
  });

  test('are in no pod template, and neither are the scripts of the check', () => {
    expect(JSON.stringify(render({}).map(({ spec }) => spec))).not.toContain('dump-');
  });
});
