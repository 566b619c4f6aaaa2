import { spawnSync } from 'child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, Cron, Duration, Size } from 'cdk8s';
import { rendered, variablesOf } from './support';
import {
  BackupOptions,
  Bucket,
  BucketCredentials,
  Credentials,
  ManifestDiff,
  MariaDb,
  Metrics,
  MySql,
  Postgres,
  Redis,
} from '../../src';
import { sample, sampledTest } from '../sample';

const PROPS = {
  replicas: 1,
  storage: Size.gibibytes(1),
  credentials: Credentials.fromSecretName('login'),
  metrics: Metrics.podMonitor({ alerts: true }),
};
const CLASSES = {
  Postgres: (chart: Chart, backup: BackupOptions) => new Postgres(chart, 'db', { ...PROPS, version: '17.10', backup }),
  MySql: (chart: Chart, backup: BackupOptions) => new MySql(chart, 'db', { ...PROPS, version: '8.4.10', backup }),
  MariaDb: (chart: Chart, backup: BackupOptions) => new MariaDb(chart, 'db', { ...PROPS, version: '11.8', backup }),
  Redis: (chart: Chart, backup: BackupOptions) => new Redis(chart, 'db', { ...PROPS, version: '8.8.0', backup }),
};
type ClassName = keyof typeof CLASSES;
const CLASS_NAMES = Object.keys(CLASSES) as ClassName[];
const DAILY = { schedule: Cron.daily(), verify: Cron.weekly() };
const ON_CLAIM = { ...DAILY, storage: Size.gibibytes(5) };
const IN_BUCKET = {
  ...DAILY,
  bucket: Bucket.s3({ name: 'backups', region: 'eu-west-1', credentials: BucketCredentials.fromSecretName('s3') }),
};

/** Holds the pod's mounts, and the stand-ins for programs. */
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'backups-'));
  for (const name of ['scripts', 'notes', 'backup', 'cluster', 'bucket']) mkdirSync(join(folder, name));
  writeFileSync(join(folder, 'cluster/ca.crt'), 'the cluster');
  // The clock is a file, which only `sleep` advances.
  writeStandIn('date', `[ "$1" != +%s ] || exec cat ${folder}/clock\nPATH=\${PATH#*:} exec date "$@"`);
  writeStandIn('sleep', `echo $(($(cat ${folder}/clock) + 60)) > ${folder}/clock`);
  setClock('2026-01-10T00:00:00Z');
});

afterEach(() => rmSync(folder, { recursive: true }));

function writeStandIn(program: string, script: string): void {
  writeFileSync(join(folder, program), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

function setClock(time: string): void {
  writeFileSync(join(folder, 'clock'), `${Date.parse(time) / 1000}\n`);
}

function clock(): string {
  return new Date(Number(readFileSync(join(folder, 'clock'), 'utf8')) * 1000).toISOString();
}

function stepsOf(cronJob: any): any[] {
  const { initContainers, containers } = cronJob.spec.jobTemplate.spec.template.spec;
  return [...initContainers, ...containers];
}

/** Installs the rendered scripts, and returns a function that runs a container of the CronJob. */
function podOf(className: ClassName, backup: BackupOptions, cronJob: string) {
  const { object } = rendered((chart) => CLASSES[className](chart, backup));
  const moved = (text: string) => text.replace(/(?<![\w/])\/(scripts|notes|backup|cluster)\b/g, `${folder}/$1`);
  for (const [name, text] of Object.entries<string>(object('ConfigMap', 'db-scripts').data)) {
    writeFileSync(join(folder, 'scripts', name), moved(text), { mode: 0o755 });
  }
  return (container: string) => {
    const step = stepsOf(object('CronJob', cronJob)).find(({ name }) => name === container);
    const [program, ...args] = step.command.map(moved);
    const local = { PATH: `${folder}:${process.env.PATH}`, NAMESPACE: 'prod', BACKUP_FILE: join(folder, 'file') };
    const env = { ...variablesOf(step), ...local };
    const { status, stdout, stderr } = spawnSync(program, args, { env, encoding: 'utf8' });
    return { status, log: stdout + stderr };
  };
}

describe.each(
  sample<[ClassName, string, string]>(
    [
      ['Postgres', 'psql', 'FATAL:  password authentication failed for user "postgres"'],
      ['MySql', 'mysql', "ERROR 1045 (28000): Access denied for user 'root'@'10.0.0.7' (using password: YES)"],
      ['MariaDb', 'mariadb', "ERROR 1045 (28000): Access denied for user 'root'@'10.0.0.7' (using password: YES)"],
      ['Redis', 'redis-cli', 'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.'],
    ],
    1,
  ),
)('a backup of %s', (className, client, wrongPassword) => {
  const FIRST_STEPS: Array<[string, BackupOptions]> = [
    ['dump', ON_CLAIM],
    ['origin', IN_BUCKET],
  ];

  function refuseWith(reason: string): void {
    writeFileSync(join(folder, 'reason'), `${reason}\n`);
    writeStandIn(client, `cat ${folder}/reason >&2; exit 1`);
  }

  test.each(FIRST_STEPS)('waits ten minutes in the step %s, and logs the reason once', (step, backup) => {
    refuseWith('Connection refused');
    const { status, log } = podOf(className, backup, 'db-backup')(step);
    expect(status).toBe(1);
    expect(clock()).toBe('2026-01-10T00:10:00.000Z');
    expect(log.replace(/db-[\w.-]+/g, 'HOST').split('\n')).toEqual([
      'Waiting up to 10 minutes until HOST accepts connections: Connection refused',
      'Giving up on HOST: Connection refused',
      '',
    ]);
  });

  test.each(FIRST_STEPS)('fails at once in the step %s if the password is wrong', (step, backup) => {
    refuseWith(wrongPassword);
    const { status, log } = podOf(className, backup, 'db-backup')(step);
    expect([status, clock()]).toEqual([1, '2026-01-10T00:00:00.000Z']);
    expect(log).toContain('the Secret has changed since the server started');
    expect(log).toContain('docs/guides/passwords.md#if-the-secret-has-already-changed');
  });

  sampledTest.each([
    'certificate verify failed',
    'SSL connection error: error:0A000086:SSL routines::certificate verify failed',
    'server certificate for "a" does not match host name "b"',
    'TLS/SSL error: self-signed certificate',
  ])('fails at once after the error "%s"', (reason) => {
    refuseWith(reason);
    expect(podOf(className, ON_CLAIM, 'db-backup')('dump')).toEqual({ status: 1, log: `${reason}\n` });
  });

  sampledTest.each([
    'connection to server at "db-primary.certificates.svc.cluster.local" (10.0.0.7), port 5432 failed',
    "Can't connect to server on 'db.certificate.svc.cluster.local' (115)",
    'Could not connect to Redis at certificate-primary.prod.svc.cluster.local:6379: Connection refused',
  ])('waits although the host name looks like an error in: %s', (reason) => {
    refuseWith(reason);
    podOf(className, ON_CLAIM, 'db-backup')('dump');
    expect(clock()).toBe('2026-01-10T00:10:00.000Z');
  });

  test('lets the dump see whether the origin has been read', () => {
    const cronJob = rendered((chart) => CLASSES[className](chart, IN_BUCKET)).object('CronJob', 'db-backup');
    const notesOf = (step: string) =>
      stepsOf(cronJob)
        .find(({ name }) => name === step)
        .volumeMounts.filter(({ mountPath }: any) => mountPath === '/notes');
    expect(['origin', 'dump'].flatMap(notesOf).map(({ name }) => name)).toEqual(['notes', 'notes']);
  });
});

test('a backup of Redis logs only once that no connection is free, although the error of the client alternates', () => {
  writeStandIn(
    'redis-cli',
    `case $(($(cat ${folder}/clock) / 60 % 3)) in
      0) echo 'ERR max number of clients reached' ;;
      1) echo 'Error: Connection reset by peer' ;;
      2) echo 'Error: Broken pipe' ;;
    esac >&2; exit 1`,
  );
  const { log } = podOf('Redis', ON_CLAIM, 'db-backup')('dump');
  expect(log.match(/^Waiting.*/gm)).toEqual([expect.stringContaining('max number of clients')]);
});

describe('the age at which a trial restore finds a backup overdue', () => {
  function limits(className: ClassName, backup: BackupOptions) {
    const { object } = rendered((chart) => CLASSES[className](chart, backup));
    const alerts = object('PrometheusRule').spec.groups[0].rules;
    const { expr } = alerts.find(({ alert }: any) => alert === 'ServerBackupOverdue');
    const trial = variablesOf(stepsOf(object('CronJob', 'db-verify'))[0]).OVERDUE_AFTER_MINUTES;
    return { trial, alert: `${Number(/> (\d+)/.exec(expr)![1]) / 60}` };
  }

  sampledTest.each(CLASS_NAMES)('is 31 hours for the daily backups of %s, as in the alert', (className) => {
    expect(limits(className, ON_CLAIM)).toEqual({ trial: '1860', alert: '1860' });
    expect(limits(className, IN_BUCKET)).toEqual({ trial: '1860', alert: '1860' });
  });

  test('covers the longest pause of the schedule, the timeout, and an hour for daylight saving time', () => {
    const schedule = Cron.schedule({ minute: '0', hour: '2', weekDay: '1-5' });
    const backup = { ...ON_CLAIM, schedule, timeout: Duration.minutes(30) };
    expect(limits('Postgres', backup)).toEqual({ trial: '4410', alert: '4410' });
  });

  test('is not set if the schedule contains a variable of Flux', () => {
    const schedule = Cron.schedule({ minute: '0', hour: '${BACKUP_HOUR}' });
    expect(limits('Postgres', { ...ON_CLAIM, schedule }).trial).toBeUndefined();
  });
});

describe('diff', () => {
  function fieldsToReview(before: any[], after: any[]): readonly string[] {
    const [old, next] = [before, after].map((objects) => objects.map((each) => JSON.stringify(each)).join('\n---\n'));
    return new ManifestDiff().compareYaml(old, next).notJudged ?? [];
  }

  const objectsOf = (className: ClassName, backup: BackupOptions) =>
    rendered((chart) => CLASSES[className](chart, backup)).objects;

  function withoutAgeAndNotes(objects: any[]): any[] {
    for (const step of objects.filter(({ kind }) => kind === 'CronJob').flatMap(stepsOf)) {
      step.env = step.env.filter(({ name }: any) => name !== 'OVERDUE_AFTER_MINUTES');
      if (step.name === 'dump') step.volumeMounts = step.volumeMounts.filter(({ name }: any) => name !== 'notes');
    }
    return objects;
  }

  sampledTest.each(CLASS_NAMES)(
    'asks for no review when the CronJobs of %s gain the age and the notes',
    (className) => {
      for (const backup of [ON_CLAIM, IN_BUCKET]) {
        const before = withoutAgeAndNotes(objectsOf(className, backup));
        expect(fieldsToReview(before, objectsOf(className, backup))).toEqual([]);
      }
    },
  );

  test('asks for a review if the age is no longer checked', () => {
    const after = withoutAgeAndNotes(objectsOf('Postgres', ON_CLAIM));
    expect(fieldsToReview(objectsOf('Postgres', ON_CLAIM), after)).toEqual([
      expect.stringContaining('container dump, volumeMounts'),
      expect.stringContaining('container fetch, variable OVERDUE_AFTER_MINUTES'),
    ]);
  });
});

describe('a trial restore', () => {
  const NAME = 'db-20260109T000000Z';
  const IN_FOLDER = `${NAME}-0a0a0a0a-0b0b0b0b.sql.gz`;

  /** Stands in for rclone, and treats the folder `bucket` as the server's folder. */
  const RCLONE = `cd "$(dirname "$0")/bucket"
    for word; do source=\${target:-} target=\${word#:s3:backups/prod/db/}; done
    case $* in
      *' lsf '*) for file in *; do echo "$(wc -c < "$file") $file"; done ;;
      *' copyto '*) cp "$source" "$target" ;;
      *' md5sum '*) echo 'c3Vt  file' ;;
    esac`;

  function onClaim() {
    writeFileSync(join(folder, 'backup', `${NAME}.sql.gz`), 'data');
    symlinkSync(`${NAME}.sql.gz`, join(folder, 'backup/latest'));
    return { run: podOf('Postgres', ON_CLAIM, 'db-verify'), record: 'backup/verified' };
  }

  function inBucket() {
    writeStandIn('rclone', RCLONE);
    writeFileSync(join(folder, 'bucket', IN_FOLDER), 'data');
    return { run: podOf('Postgres', IN_BUCKET, 'db-verify'), record: `bucket/${IN_FOLDER}.verified` };
  }

  describe.each([
    ['on a PVC', onClaim],
    ['in a bucket', inBucket],
  ])('of a backup %s', (_, prepare) => {
    test('passes if the backup is just not overdue when the trial begins', () => {
      const { run } = prepare();
      setClock('2026-01-10T07:00:00Z');
      expect(run('fetch').status).toBe(0);
      setClock('2026-01-10T12:00:00Z');
      expect(run('record')).toEqual({ status: 0, log: expect.stringMatching(/has passed the trial restore\.\n$/) });
    });

    test('fetches and records an overdue backup, and then fails', () => {
      const { run, record } = prepare();
      setClock('2026-01-10T07:00:01Z');
      expect(run('fetch').status).toBe(0);
      expect(readFileSync(join(folder, 'file'), 'utf8')).toBe('data');
      const { status, log } = run('record');
      expect(status).toBe(1);
      expect(existsSync(join(folder, record))).toBe(true);
      expect(log).toMatch(
        /The newest backup, db-20260109T000000Z\S+, is overdue, because it is more than 31 hours old/,
      );
      expect(log).toContain('This is expected until the first backup after a restore or a suspension.');
    });
  });

  test('passes after a rollback to an old backup, as long as the newest backup is not overdue', () => {
    const { run } = inBucket();
    const old = 'db-20251201T000000Z-0a0a0a0a-0b0b0b0b.sql.gz';
    writeFileSync(join(folder, 'bucket', old), 'old data');
    writeFileSync(join(folder, 'bucket', `${old}.loaded-20260109T120000Z-0b0b0b0b`), '');
    expect(run('fetch').log).toContain(old);
    expect(run('record').status).toBe(0);
  });
});
