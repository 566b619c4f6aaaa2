import { HEADLESS, cluster, event, livePod, object, planOf, statefulSet } from './fixtures';
import { evidenceFor } from '../../src/rehearse/report/evidence';
import { digestOf } from '../../src/rehearse/report/log-digest';
import { Quoting } from '../../src/rehearse/report/quoting';
import { type Report, planSummary } from '../../src/rehearse/report/report';
import { reportText } from '../../src/rehearse/report/text';

const pod = (name: string) => ({ kind: 'Pod', namespace: 'prod', name });
const NO_NOTES = { notes: [], restarts: [] };

describe('the report of a rehearsal', () => {
  const base = { version: 1, context: 'kind-test', remainingNamespaces: [], retainingStorageClasses: [] } as const;

  test('says first that no data was checked, and ends with the steps and the result', () => {
    const report: Report = {
      ...base,
      ...planSummary(planOf([statefulSet(), HEADLESS, object('CronJob', 'backup')])),
      result: 'passed',
      steps: [
        {
          step: 'start',
          result: 'passed',
          seconds: 130,
          notes: [],
          restarts: [{ namespace: 'prod', pod: 'db-1', container: 'server', count: 2 }],
        },
        {
          step: 'rolling-restart',
          result: 'skipped',
          notes: ['The partition keeps every pod from being replaced.'],
          restarts: [],
        },
      ],
    };
    expect(reportText(report))
      .toBe(`No data was checked, and ready pods may have lost theirs. Pass --write and --read to check it.

Left out:
  Kinds that a rehearsal does not apply: CronJob prod/backup

Notes on the step "first start":
  The container server of db-1 restarted 2 times.
Notes on the step "rolling restart":
  The partition keeps every pod from being replaced.

Step             Result   Time
first start      passed   2 min 10 s
rolling restart  skipped

The rehearsal of prod/db passed, without the step "rolling restart".
`);
  });

  test('names the step and the pod of a failure, and keeps a log from controlling the terminal or a CI job', () => {
    const report: Report = {
      ...base,
      ...planSummary(planOf([statefulSet(), HEADLESS], { write: 'put $WORD', read: 'list' })),
      result: 'failed',
      remainingNamespaces: ['prod'],
      steps: [
        { step: 'start', result: 'passed', seconds: 9, words: 1, ...NO_NOTES },
        { step: 'stop-and-start', result: 'failed', seconds: 300, ...NO_NOTES },
        { step: 'update', result: 'not-run', ...NO_NOTES },
      ],
      failure: {
        step: 'stop-and-start',
        object: pod('db-1'),
        message: 'is running, but not ready',
        timedOut: true,
        excerpts: [{ title: 'The end of the log', lines: ['no leader\u001b[2J', '::error::a'] }],
      },
    };
    expect(reportText(report))
      .toBe(`A word is a random text of twelve letters, which --write stores and --read must print on every pod.

At the time limit of the step "stop of all pods", Pod prod/db-1 is running, but not ready.

  The end of the log:
    no leader\ufffd[2J
    \ufffd:error::a

The pods are still in the cluster. To delete them, run: kubectl --context kind-test delete namespace prod

Step              Result   Time       Data
first start       passed   9 s        every pod has 1 word
stop of all pods  failed   5 min 0 s
update            not run

The rehearsal of prod/db failed in the step "stop of all pods".
`);
  });

  test('names the StatefulSets whose data, readiness or DNS names were not checked', () => {
    const cache = statefulSet({ name: 'cache', container: { readinessProbe: undefined } });
    const parked = statefulSet({ name: 'old', spec: { replicas: 0 } });
    const plan = planOf([statefulSet(), HEADLESS, cache, parked], {
      write: 'put $WORD',
      read: 'list',
      statefulSet: 'db',
    });
    expect(planSummary(plan).notChecked).toEqual([
      'No data was checked in StatefulSet prod/cache.',
      'StatefulSet prod/cache has no readiness probe, so its pods count as ready once they run.',
      'The manifests have no headless Service for StatefulSet prod/cache, so its pods have no DNS names.',
      'StatefulSet prod/old has 0 replicas, so it was not tried.',
    ]);
  });
});

describe('the evidence of a failure', () => {
  const { sets } = planOf([statefulSet()]).versions[0];

  test('has the events of the pod, and the logs from before and after a restart', () => {
    const restarted = livePod('db-0', { ready: false, container: { lastState: { terminated: {} } } });
    const { events, logs } = evidenceFor(
      pod('db-0'),
      sets,
      cluster([restarted], [event('db-0', 'Unhealthy'), event('other', 'Pulled')]),
    );
    expect(events.map(({ reason }) => reason)).toEqual(['Unhealthy']);
    expect(logs.map(({ container, previous }) => `${container} ${previous}`)).toEqual(['server true', 'server false']);
  });

  test('has the events of the StatefulSet if the pod does not exist', () => {
    const { events, logs } = evidenceFor(pod('db-0'), sets, cluster([], [event('db', 'FailedCreate')]));
    expect([events.map(({ reason }) => reason), logs]).toEqual([['FailedCreate'], []]);
  });
});

describe('a quoted log', () => {
  const key = 'first line of a key\nsecond line of a key';
  const secret = object('Secret', 'login', {
    data: { a: Buffer.from('rose').toString('base64') },
    stringData: { b: 'Xy7$kq-93Lm\n', key },
  });

  test.each([
    ['login with rose failed', 'login with [hidden] failed'],
    ['dsn=app:Xy7$kq-93Lm@db', 'dsn=app:[hidden]@db'],
    ['got Xy7$\u001b[0mkq-93Lm', 'got [hidden]'],
    [`key is ${key}`, 'key is [hidden]'],
    ['connecting to postgres://app:unknown1@db/shop', 'connecting to postgres://app:[hidden]@db/shop'],
    ['no leader was elected', 'no leader was elected'],
  ])('shows %j as %j', (text, shown) => {
    expect(new Quoting([secret], false).lastLines(text)).toEqual([shown]);
  });

  test.each([
    'Starting MariaDB 10.11.19-MariaDB-0+deb12u1 as process 1',
    "Version: '11.8.9-MariaDB-ubu2404-log'  socket: '/run/mysqld/mysqld.sock'",
    'mariadbd  Ver 11.8.3-MariaDB-0+deb13u1-log for debian-linux-gnu',
    'wsrep_load(): Galera 26.4.23(r78ffb1f7) by Codership Oy',
    'starting PostgreSQL 17.12 (Debian 17.12-1.pgdg13+1) on x86_64-pc-linux-gnu',
    'mysqld (mysqld 8.0.42-0ubuntu0.24.04.1) starting as process 1',
    'running MinIO RELEASE.2025-04-22T22-12-26Z (go1.24.2 linux/amd64)',
    'pulled DEVELOPMENT.2025-09-07T16-13-09Z-cpuv1',
    '@(#) $OpenLDAP: slapd 2.5.13+dfsg-5 (Feb  8 2023 01:56:12) $',
    'OS[Linux/6.1.0-1.el9_4.x86_64/amd64], JVM[OpenJDK 64-Bit Server VM/21.0.4+7-LTS]',
    'running OpenSSH_9.2p1-2+deb12u3 on v1.34.3+k3s1',
  ])('shows the version in %j', (line) => {
    expect(new Quoting([], false).lastLines(line)).toEqual([line]);
  });

  test.each([
    ['got 1.2.3-xK9mQ2vL7pZ4wB', 'got [hidden]'],
    ['got v1.0-xK9mQ2v-L7pZ4wB_9fG3hJ', 'got [hidden]'],
    ['GET http://10.0.0.5/hook/xK9mQ2v-L7pZ4wB_9fG3hJ-k2Lq8', 'GET http:[hidden]'],
    ['GET /v1.0/xKqmQzv-L7Z4B_9f3h-kLq', 'GET [hidden]'],
    ['got 4.7-xK9#mQ2$vL7!pZ', 'got [hidden]'],
    ['password=10.11.19-MariaDB-0+deb12u1', 'password=[hidden]'],
  ])('still hides the secret in %j, which follows a version or an address', (line, shown) => {
    expect(new Quoting([], false).lastLines(line)).toEqual([shown]);
  });

  test('has only its last fifteen lines', () => {
    const lines = new Quoting([], false).lastLines(Array.from({ length: 40 }, (_, i) => `line ${i}`).join('\n'));
    expect([lines.length, lines[0]]).toEqual([15, 'line 25']);
  });

  test('shows nothing with --hide-values', () => {
    expect(new Quoting([], true).lastLines('no leader\nwas elected')).toEqual(['[hidden]']);
  });
});

describe('the digest of a log', () => {
  const long = (letter: string) => letter.repeat(200);

  test.each<[string, number, string[], string[]]>([
    [
      'ends with the last of similar lines',
      9,
      ['GET 200', 'GET 500', 'GET 503'],
      ['GET 200', '(last of 3 similar) GET 503'],
    ],
    ['keeps the names of pods apart', 9, ['following pg-0', 'following pg-1'], ['following pg-0', 'following pg-1']],
    [
      'folds only the words of the rehearsal',
      4,
      ['is synchronized', 'is qylpvhtgzscy', 'is lafpxjlinhei', 'is disconnected'],
      ['is synchronized', '(last of 2 similar) is lafpxjlinhei', 'is disconnected'],
    ],
    [
      'keeps the beginning, the first complaint and the end',
      3,
      ['starting', 'loading', 'FATAL: no timeline', 'waiting', 'an error again', 'waiting'],
      ['starting', '…', 'FATAL: no timeline', '…', '(last of 2 similar) waiting'],
    ],
    ['counts a long line as several rows', 6, ['w', 'x', 'y', 'z'].map(long), [long('w'), '…', long('y'), long('z')]],
    ['prefers a takeover to an error', 3, ['up', 'an error', 'promoted', 'idle'], ['up', '…', 'promoted', 'idle']],
  ])('%s', (_, rows, log, digest) => {
    expect(digestOf(log, rows, new Set(['qylpvhtgzscy', 'lafpxjlinhei']))).toEqual(digest);
  });
});
