import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { controlRows, faultsPage, faultsTable, noteInSentences } from '../../../e2e/harness/tables/faults-table';
import { DRIVERS as ALL_DRIVERS } from '../../../e2e/scenarios/servers/faults/drivers';
import { longestPause } from '../../../e2e/scenarios/servers/faults/pause';
import { FaultRecord, isAsExpected } from '../../../e2e/scenarios/servers/faults/records';
import { serverHash } from '../../../e2e/scenarios/servers/faults/server-hash';
import { SuiteOptions, faultScenarios } from '../../../e2e/scenarios/servers/faults/suite';
import { Driver } from '../../../e2e/scenarios/servers/faults/test-bed';
import { usualProps } from '../../../e2e/scenarios/servers/faults/usual-props';
import * as containers from '../../../src/servers/private/definition/containers';

// swc makes exports read-only, so a spy needs a copy of the module.
jest.mock('../../../src/servers/private/definition/containers', () => ({
  __esModule: true,
  ...jest.requireActual('../../../src/servers/private/definition/containers'),
}));

const ROOT = join(__dirname, '../../..');
const RESULT: FaultRecord = {
  passed: true,
  writes: 40,
  seconds: 9,
  version: '8.8.0',
  kubernetes: 'v1.34.3',
  date: '2026-01-02',
};

/** The servers with a DNS cache have the same objects as those without. */
const DRIVERS = ALL_DRIVERS.filter(({ needsDnsCache }) => !needsDnsCache);
const driverOf = (id: string): Driver => DRIVERS.find((driver) => driver.id === id)!;
const redis = driverOf('redis');

describe("the hash that detects outdated results of a server's fault tests", () => {
  afterEach(() => jest.restoreAllMocks());

  /** The ids of the drivers that get another hash when a line is added to this file of assets/. */
  function outdatedBy(script: string): string[] {
    const before = DRIVERS.map(serverHash);
    const { renderedAsset } = containers;
    jest
      .spyOn(containers, 'renderedAsset')
      .mockImplementation((path) => renderedAsset(path) + (path === script ? 'true\n' : ''));
    // A copy of the driver, since each hash is computed once.
    return DRIVERS.filter((driver, index) => serverHash({ ...driver }) !== before[index]).map(({ id }) => id);
  }

  function patchedRedis(kind: string, patch: JsonPatch): Driver {
    const declare: Driver['declare'] = (chart, name, props, library) => {
      const server = redis.declare(chart, name, props, library);
      objectsOf(chart)
        .find((object) => object.kind === kind)!
        .addJsonPatch(patch);
      return server;
    };
    return { ...redis, declare };
  }

  const objectsOf = (chart: Chart): ApiObject[] => chart.node.findAll().filter(ApiObject.isApiObject);

  test.each([
    ['etcd/start.sh', ['etcd']],
    ['postgres/backup.sh', ['postgres', 'postgres-single']],
    [
      'restore/restore-once.sh',
      [
        'redis',
        'redis-sentinel',
        'valkey',
        'redis-single',
        'postgres',
        'postgres-single',
        'etcd',
        'mysql',
        'mysql-single',
        'mariadb-single',
      ],
    ],
    ['mysql/shared.sh', ['mysql', 'mysql-single', 'mariadb-single']],
    ['nats/start.sh', []],
  ])('a change of %s changes the hash of %j and of no other server', (script, servers) => {
    expect(outdatedBy(script)).toEqual(servers);
  });

  test('every script in assets/ is hashed for some server, unless it belongs to a prop or class that the fault tests do not use', () => {
    const renderedAsset = jest.spyOn(containers, 'renderedAsset');
    for (const driver of DRIVERS) serverHash({ ...driver });
    const read = new Set(renderedAsset.mock.calls.map(([path]) => path));
    const scripts = readdirSync(join(ROOT, 'assets'), { recursive: true, encoding: 'utf8' }).filter((path) =>
      path.includes('.'),
    );
    expect(scripts.filter((path) => !read.has(path)).sort()).toEqual([
      'clients/url-encoded-password.sh',
      'clients/url-password.sh',
      'mariadb/source-server.sh',
      'mysql/databases.sh',
      'mysql/source-server.sh',
      'mysql/source.sh',
      'mysql/verify.sh',
      'mysql/writers.sh',
      'nats/start.sh',
      'nats/stop.sh',
      'nats/wait-for-volume.sh',
      'postgres/database.sql',
      'postgres/databases.sh',
      'postgres/owner.sql',
      'postgres/reader.sql',
      'postgres/source.sh',
      'postgres/verify.sh',
      'postgres/writers.sql',
      'redis/cache.sh',
      'redis/source.sh',
      'redis/verify.sh',
      'restore/copy.sh',
      'restore/earlier-copy.sh',
      'restore/get.sh',
      'sql/grants.sh',
      'trial/trial-pvc.sh',
      'trial/trial.sh',
    ]);
  });

  test.each([
    ['StatefulSet', '/spec/template/spec/priorityClassName'],
    ['CronJob', '/spec/jobTemplate/spec/template/spec/priorityClassName'],
  ])('a change of the pod template of the %s changes the hash', (kind, path) => {
    expect(serverHash(patchedRedis(kind, JsonPatch.add(path, 'high')))).not.toBe(serverHash(redis));
  });

  test.each([
    ['PodDisruptionBudget', '/spec/maxUnavailable', 3],
    ['Service', '/spec/publishNotReadyAddresses', false],
    ['StatefulSet', '/spec/podManagementPolicy', 'OrderedReady'],
    ['StatefulSet', '/spec/persistentVolumeClaimRetentionPolicy', { whenScaled: 'Delete' }],
  ])('a change of the %s at %s changes the hash', (kind, path, value) => {
    expect(serverHash(patchedRedis(kind, JsonPatch.add(path, value)))).not.toBe(serverHash(redis));
  });

  test('an annotation of the StatefulSet does not change the hash', () => {
    const annotated = patchedRedis('StatefulSet', JsonPatch.add('/metadata/annotations', { team: 'shop' }));
    expect(serverHash(annotated)).toBe(serverHash(redis));
  });
});

describe('the page with the results of the fault tests', () => {
  test('the committed page is what e2e/harness/tables/faults-table.ts writes', () => {
    expect(readFileSync(join(ROOT, 'docs/measured/faults.md'), 'utf8')).toBe(faultsPage());
  });

  test('the legend explains "out of date" only if a result is marked as out of date', () => {
    expect(faultsPage({ of: () => ({}) })).not.toContain('**Out of date**');
    expect(faultsPage({ of: (): any => ({ update: RESULT }) })).toContain('**Out of date**');
  });

  test.each<[string, Partial<FaultRecord>, string]>([
    ['passed with the current scripts', { hash: serverHash(redis) }, '✓'],
    ['passed after a pause in the writes', { hash: serverHash(redis), pause: 12 }, '✓ 12 s'],
    ['passed with a known version', { hash: serverHash(redis), release: '0.17.0' }, '✓ with 0.17.0'],
    ['passed with older scripts', { hash: '0123456789abcdef' }, 'out of date'],
    ['passed and has no hash', {}, 'out of date'],
    ['failed with the current scripts', { passed: false, hash: serverHash(redis) }, '**failed**'],
    ['failed with older scripts', { passed: false, hash: '0123456789abcdef' }, '**failed**, out of date'],
  ])('the table shows whether a result is failed, out of date or both, given one that %s', (_, change, mark) => {
    const table = faultsTable([redis], () => ({ update: { ...RESULT, ...change } }));
    expect(table).toContain(`| \`update\`: rolling update | ${mark} |`);
  });

  test.each([
    ['from 8.6.2', 'The update starts from version 8.6.2.'],
    ['the zeros replace a confirmed write', 'The test overwrites a confirmed write with zeros.'],
    ['there is no other member', 'There is no other member.'],
    [
      'may lose the last 2 s; by the steps of the page; by the steps of the page',
      "Up to 2 s of confirmed writes may be lost. This needs the manual steps on the server's page.",
    ],
  ])('the shorthand note "%s" is printed as full sentences without repetition', (note, printed) => {
    expect(noteInSentences(note)).toBe(printed);
  });

  test('an outdated result for the control is marked "out of date"', () => {
    const driver = driverOf('plain-redis');
    const records = { drain: { ...RESULT, hash: serverHash(driver) }, update: RESULT };
    expect(controlRows(driver, records)).toEqual([
      '| Redis without the class | `drain`: the node of the primary or leader is drained | passed |',
      '| Redis without the class | `update`: rolling update | passed; out of date |',
    ]);
  });
});

describe('single-member servers in the fault suite', () => {
  const singles = DRIVERS.filter(({ replicas }) => replicas === 1);

  test('Redis, Postgres, MySQL and MariaDB each have a "one member" column in the table of results', () => {
    expect(singles.map(({ id, title }) => [id, title])).toEqual([
      ['redis-single', 'Redis, one member'],
      ['postgres-single', 'Postgres, one member'],
      ['mysql-single', 'MySQL, one member'],
      ['mariadb-single', 'MariaDB, one member'],
    ]);
  });

  test.each(singles)('$id runs with one pod, and faults of a replica are shown as not applicable', (driver) => {
    const table = faultsTable([driver], () => ({}));
    expect(usualProps(driver).replicas).toBe(1);
    expect(table).toMatch(/^These faults do not apply: .*`empty-other` \(\d\)/m);
    expect(table).not.toContain('| `empty-other`');
  });

  test.each(singles.filter(({ id }) => id !== 'mariadb-single'))(
    '$id is also tested growing to three members',
    (driver) => {
      expect(faultsTable([driver], () => ({}))).toContain('| `scale`: 1 → 3 → 1 members | not run |');
    },
  );
});

describe('the pause in writes that the fault suite measures', () => {
  test.each<[string, number[], number[], number | undefined]>([
    ['is the longest wait between two confirmed writes', [9000, 10_500, 11_500, 23_500, 24_500], [], 12],
    ['leaves out waits before the fault', [0, 9000, 11_000, 12_000], [], 1],
    ['counts from the end of a fault that the test kept in place', [10_500, 55_000], [50_000], 5],
    [
      'is the failover time if writes resumed while the fault was still in place',
      [10_500, 18_500, 19_500, 20_500],
      [20_000],
      8,
    ],
    ['is unknown with fewer than two confirmed writes', [11_000], [], undefined],
  ])('%s', (_, confirmations, releases, seconds) => {
    expect(longestPause(confirmations, 10_000, releases)).toBe(seconds);
  });
});

describe('the faults that have had the expected result', () => {
  const hash = serverHash(redis);

  test.each([
    ['has passed with the current scripts is done', { passed: true, hash }, true],
    ['has failed runs again', { passed: false, hash }, false],
    ['has passed with older scripts runs again', { passed: true, hash: 'of-older-scripts' }, false],
    ['has passed without a hash runs again', { passed: true }, false],
    ['has never run is due', undefined, false],
  ])('a fault that %s', (_, record, expected) => {
    expect(isAsExpected(redis, 'drain', record)).toBe(expected);
  });

  test.each([
    ['has lost writes is done', { passed: false, note: 'lacks 3 of 9 confirmed writes' }, true],
    ['has lost nothing runs again', { passed: true }, false],
    ['has failed for another reason runs again', { passed: false }, false],
  ])('a control that %s', (_, result, expected) => {
    const control = driverOf('plain-redis');
    expect(isAsExpected(control, 'empty-first', { ...result, hash: serverHash(control) })).toBe(expected);
  });
});

describe('choosing faults', () => {
  const chosen = (options: SuiteOptions) =>
    faultScenarios(options).map(({ name, description, needsDnsCache }) => [
      name,
      description.split(' through ')[1],
      needsDnsCache,
    ]);

  test('a fault that does not apply to the server is left out', () => {
    expect(chosen({ servers: 'redis-single', faults: 'broken-replica,restore' })).toEqual([
      ['faults-redis-single', 'restore', undefined],
    ]);
  });

  test("entries of the ledger give each server its own faults, in the suite's order", () => {
    expect(chosen({ entries: 'faults-etcd/update,faults-redis/drain,faults-etcd/access' })).toEqual([
      ['faults-redis', 'drain', undefined],
      ['faults-etcd', 'access, update', undefined],
    ]);
  });

  test('Postgres and Redis also meet four faults with a DNS cache, of which a single server has three', () => {
    expect(chosen({ servers: 'all' }).filter(([, , needsDnsCache]) => needsDnsCache)).toEqual([
      ['faults-redis-single-cached', 'kill-all, update, restore', true],
      ['faults-postgres-single-cached', 'kill-all, update, restore', true],
      ['faults-redis-cached', 'empty-first, kill-all, update, restore', true],
      ['faults-postgres-cached', 'empty-first, kill-all, update, restore', true],
    ]);
  });
});
