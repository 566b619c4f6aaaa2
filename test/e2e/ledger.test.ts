import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'fs';
import { CANNOT_RUN } from '../../e2e/harness/ledger/cannot-run';
import { Checkout } from '../../e2e/harness/ledger/checkout';
import { Entry, Ledger } from '../../e2e/harness/ledger/ledger';
import { Recorder } from '../../e2e/harness/ledger/recorder';
import { allSlowTests } from '../../e2e/harness/ledger/slow-tests';
import {
  Demand,
  Kind,
  SlowTest,
  TimedTest,
  clockSeconds,
  idOf,
  nextBatch,
  staleTests,
} from '../../e2e/harness/ledger/stale';
import { PrivateFolder } from '../../e2e/harness/process/private-folder';
import { pause } from '../../e2e/harness/process/wait';
import { partsPage } from '../../e2e/harness/tables/parts-table';
import { whyNotRecorded } from '../../e2e/scenarios/runner/recording';

const ENTRY: Entry = { passed: true, release: '0.17.0', commit: 'abc', date: '2027-01-02T03:04:05Z', seconds: 60 };

let folder: PrivateFolder;
let ledger: Ledger;
const environment = { ...process.env };

beforeEach(() => {
  folder = new PrivateFolder();
  ledger = new Ledger(folder.file('docs/measured/ledger'));
  delete process.env.E2E_RECORD;
});

afterEach(() => {
  folder.remove();
  process.env = { ...environment };
});

describe('the ledger', () => {
  test('replaces only the earlier entry of the same test', async () => {
    await ledger.add('parts', 'dns', ENTRY);
    await ledger.add('parts', 'yaml', ENTRY);
    await ledger.add('parts', 'dns', { ...ENTRY, commit: 'def' });
    expect(ledger.of('parts')).toEqual({ dns: { ...ENTRY, commit: 'def' }, yaml: ENTRY });
  });

  test('drops the entries of tests that no longer exist', async () => {
    await ledger.add('parts', 'deleted', ENTRY);
    await ledger.add('parts', 'dns', ENTRY, (name) => name !== 'deleted');
    expect(ledger.of('parts')).toEqual({ dns: ENTRY });
  });

  test('waits while another process has the lock, and releases it afterwards', async () => {
    const lock = folder.file('docs/measured/ledger/.lock');
    mkdirSync(lock, { recursive: true });
    const added = ledger.add('parts', 'dns', ENTRY);
    await pause(120);
    expect(ledger.of('parts')).toEqual({});
    rmdirSync(lock);
    await added;
    expect([ledger.of('parts'), existsSync(lock)]).toEqual([{ dns: ENTRY }, false]);
  });
});

describe('recording a run', () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', folder.path, '-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      encoding: 'utf8',
    }).trim();

  function commit(version: string): string {
    writeFileSync(folder.file('package.json'), JSON.stringify({ version }));
    git('add', '--all');
    git('commit', '--no-gpg-sign', '--message', version);
    return git('rev-parse', 'HEAD');
  }

  function recorder(whyNot?: string): [Recorder | undefined, string[]] {
    const lines: string[] = [];
    return [Recorder.forRun((line) => lines.push(line), whyNot, new Checkout(folder.path), ledger), lines];
  }

  beforeEach(() => void git('init', '--quiet'));

  test('an entry gets the version and the commit with which the run began, and the next run counts too', async () => {
    const first = commit('1.0.0');
    const [began] = recorder();
    commit('1.1.0');
    await began!.add('parts', 'dns', { passed: false });
    expect(ledger.of('parts')).toEqual({ dns: { passed: false, release: '1.0.0', commit: first } });
    expect(recorder()[0]).toBeDefined();
  });

  test.each(['package.json', 'new-file.ts'])('a run does not count while %s is not committed', (file) => {
    commit('1.0.0');
    writeFileSync(folder.file(file), '{}');
    expect(recorder()).toEqual([
      undefined,
      ['This run is not recorded, because the checkout has changes that are not committed.'],
    ]);
  });

  test('a filtered run does not count', () => {
    commit('1.0.0');
    expect(recorder('it is filtered')).toEqual([undefined, ['This run is not recorded, because it is filtered.']]);
  });

  test('E2E_RECORD=0 turns it off', () => {
    commit('1.0.0');
    process.env.E2E_RECORD = '0';
    expect(recorder()).toEqual([undefined, []]);
  });

  test.each([
    [{ version: '1.34' }, false, undefined],
    [{ version: '1.34' }, true, '--defaults changes the manifests'],
    [{ version: '1.28' }, false, 'it uses Kubernetes 1.28'],
    [undefined, false, 'it uses your own cluster'],
  ] as const)(
    'the reason not to record scenarios on the cluster %j, with defaults %j, is %j',
    (cluster, defaults, reason) => {
      expect(whyNotRecorded(cluster, defaults)).toBe(reason);
    },
  );

  test('--since counts a commit and those after it', () => {
    const [, second, third] = ['1.0.0', '1.1.0', '1.2.0'].map(commit);
    expect(new Checkout(folder.path).commitsSince(second.slice(0, 8))).toEqual(new Set([second, third]));
  });

  test('--since refuses a commit that the branch does not have', () => {
    commit('1.0.0');
    expect(() => new Checkout(folder.path).commitsSince('0123abc')).toThrow(
      '--since 0123abc: the current branch has no such commit',
    );
  });
});

describe('the stale tests', () => {
  const DEMAND: Demand = { release: '0.17.0', cannotRun: {} };
  const part = (name: string, change?: Partial<Entry>): SlowTest => {
    const last = change && { ...ENTRY, ...change };
    return { kind: 'part', section: 'parts', name, last, hasPassed: last?.passed ?? false };
  };

  test.each<[string, SlowTest, Partial<Demand>, boolean]>([
    ['has passed with this version', part('dns', {}), {}, false],
    ['has never run', part('dns'), {}, true],
    ['has failed', part('dns', { passed: false }), {}, true],
    ['has passed with an earlier version', part('dns', { release: '0.16.0' }), {}, true],
    ['has passed with an unknown version', part('dns', { release: undefined }), {}, true],
    ['has passed since the commit of --since', part('dns', {}), { commits: new Set(['abc']) }, false],
    ['has passed before the commit of --since', part('dns', {}), { commits: new Set(['def']) }, true],
    ['has never run, and says why', part('dns'), { cannotRun: { 'parts/dns': 'it needs Arm' } }, false],
  ])('it knows whether a test is stale that %s', (_, slowTest, demand, isStale) => {
    expect(staleTests([slowTest], { ...DEMAND, ...demand }).length > 0).toBe(isStale);
  });

  test('those that have never run come first, with the average time of their kind, and then the oldest', () => {
    const tests = [
      part('newer', { passed: false, date: '2027-01-05T00:00:00Z', seconds: 10 }),
      part('older', { release: '0.16.0', date: '2027-01-04', seconds: 30 }),
      part('never'),
    ];
    expect(staleTests(tests, DEMAND).map(({ name, seconds }) => `${name} ${seconds}`)).toEqual([
      'never 20',
      'older 30',
      'newer 10',
    ]);
  });

  test('a fault that has passed with this version is stale once its server has another hash', () => {
    const of = (section: string): any =>
      section === 'faults-redis' ? { drain: { ...ENTRY, hash: 'of-older-scripts' } } : {};
    expect(staleTests(allSlowTests({ of }), DEMAND).map(idOf)).toContain('faults-redis/drain');
  });

  test('every test has its own id, and every reason why one cannot run names a test that exists', () => {
    const ids = allSlowTests().map(idOf);
    expect(ids).toEqual(expect.arrayContaining(['parts/compat', 'scenarios/budget', 'faults-postgres-cached/restore']));
    expect(new Set(ids).size).toBe(ids.length);
    expect(Object.keys(CANNOT_RUN).filter((id) => !ids.includes(id))).toEqual([]);
  });
});

describe('the next tests that --stale starts together', () => {
  /** Each test is written as `section/name seconds`. */
  function timed(...tests: string[]): TimedTest[] {
    return tests.map((text) => {
      const [section, name, seconds] = text.split(/[/ ]/);
      return {
        kind: /^(part|scenario|fault)/.exec(section)![1] as Kind,
        section,
        name,
        hasPassed: false,
        seconds: Number(seconds),
      };
    });
  }

  test.each([
    ['a part runs alone', ['parts/a 10', 'parts/b 10'], ['a']],
    ['a test that takes longer than the time left waits for another run', ['parts/a 101', 'parts/b 10'], ['b']],
    ['nothing starts if nothing fits', ['parts/a 101'], []],
    [
      'scenarios run together until an older test of another kind is due',
      ['scenarios/a 9', 'scenarios/b 9', 'parts/c 9', 'scenarios/d 9'],
      ['a', 'b'],
    ],
    [
      'four scenarios fit side by side',
      ['a', 'b', 'c', 'd', 'e'].map((name) => `scenarios/${name} 90`),
      ['a', 'b', 'c', 'd'],
    ],
    [
      'the faults of one server must fit one after the other',
      ['faults-x/a 60', 'faults-x/b 60', 'faults-y/c 60'],
      ['a', 'c'],
    ],
  ])('%s', (_, stale, expected) => {
    expect(nextBatch(timed(...stale), 100).map(({ name }) => name)).toEqual(expected);
  });

  test('the time by the clock allows for the tests that run side by side', () => {
    expect(clockSeconds(timed('parts/a 60', 'scenarios/b 60', 'faults-x/c 60'))).toBe(95);
  });
});

describe('the page of the parts', () => {
  test('is what e2e/harness/tables/parts-table.ts writes', () => {
    const [path, text] = partsPage();
    expect(readFileSync(path, 'utf8')).toBe(text);
  });

  test('shows the version and the time of the last run, and the tests that cannot run', () => {
    const entries: any = { linux: ENTRY, compat: { ...ENTRY, passed: false, seconds: 240 } };
    const [, text] = partsPage({ of: () => entries }, { 'parts/windows': 'It needs x86-64.' });
    expect(text).toContain('/dev/full | passed with 0.17.0 | 60 s |');
    expect(text).toContain('last release | **failed** with 0.17.0 | 4 min |');
    expect(text).toContain('no cgroup behind | not recorded |  |');
    expect(text).toContain('| `parts/windows` | It needs x86-64. |');
  });
});

test('a release begins by checking that no test is stale', () => {
  const { tasks } = JSON.parse(readFileSync(`${__dirname}/../../.projen/tasks.json`, 'utf8'));
  expect(tasks.release.steps[0].exec).toBe('node --require tsx/cjs e2e/harness/all/run.ts --stale --check');
});
