import { SCENARIOS } from '../../../e2e/scenarios/cases';
import { choose } from '../../../e2e/scenarios/choice';
import { Context, NotStarted } from '../../../e2e/scenarios/context';
import { memberSet } from '../../../e2e/scenarios/member-set';
import { exitCode, report, Result, summary } from '../../../e2e/scenarios/result';
import { Place, runAll } from '../../../e2e/scenarios/runner';
import { Scenario } from '../../../e2e/scenarios/scenario';
import { archiveName } from '../../../e2e/scenarios/scenario-images';
import { Schedule } from '../../../e2e/scenarios/schedule';

const of = (name: string, more: Partial<Scenario> = {}): Scenario => ({
  name,
  description: name,
  run: async () => undefined,
  ...more,
});

describe('choice', () => {
  const ALL = [of('start'), of('drain', { disturbs: true }), of('kafka', { slow: true })];
  const names = ({ scenarios }: ReturnType<typeof choose>) => scenarios.map(({ name }) => name);

  test('without a wish all run that are not slow, and the others are named with the reason', () => {
    const chosen = choose(ALL, {}, true);
    expect(names(chosen)).toEqual(['start', 'drain']);
    expect(chosen.left).toEqual([{ scenario: 'kafka', why: 'it is slow; --all runs it' }]);
  });

  test('a slow one runs when it is named, and with --all', () => {
    expect(names(choose(ALL, { only: 'kaf' }, true))).toEqual(['kafka']);
    expect(names(choose(ALL, { all: true }, true))).toEqual(['start', 'drain', 'kafka']);
  });

  test('on a foreign cluster nobody is disturbed unless it is asked for', () => {
    expect(names(choose(ALL, {}, false))).toEqual(['start']);
    expect(names(choose(ALL, { only: 'drain' }, false))).toEqual([]);
    expect(names(choose(ALL, { all: true }, false))).toEqual(['start', 'drain', 'kafka']);
  });

  test('those run that have one of several words in their names', () => {
    expect(names(choose(ALL, { only: 'dra,sta' }, true))).toEqual(['start', 'drain']);
  });

  test('fails on each word that no name has, also beside one that some have', () => {
    expect(() => choose(ALL, { only: 'drain,mysql,ceph' }, true)).toThrow(
      'no scenario has "mysql" or "ceph" in its name',
    );
  });

  test('what stops a node runs on our own cluster alone, and says so elsewhere', () => {
    const lost = [of('start'), of('lost', { disturbs: true, ours: true })];
    expect(names(choose(lost, {}, true))).toEqual(['start', 'lost']);
    expect(choose(lost, { all: true }, false).left).toEqual([
      { scenario: 'lost', why: 'it stops or changes a node, which is done on our own cluster alone' },
    ]);
  });

  test('fails on a word that no name has, and says the names', () => {
    expect(() => choose(ALL, { only: 'mysql' }, true)).toThrow(
      'no scenario has "mysql" in its name; there are start, drain, kafka',
    );
  });

  test('fails where there is no scenario at all', () => {
    expect(() => choose([], {}, true)).toThrow('there are none');
  });

  test('every scenario has a unique name that a namespace can have, and a description', () => {
    expect(new Set(SCENARIOS.map(({ name }) => name)).size).toBe(SCENARIOS.length);
    for (const { name, description } of SCENARIOS) {
      expect(name).toMatch(/^[a-z][a-z0-9-]{2,40}$/);
      // One sentence, in which only a version may have dots.
      expect(description).toMatch(/^([^.]|\.(?=\d)){20,}$/);
    }
  });
});

describe('context', () => {
  const context = new Context('shop', undefined as any, undefined as any, () => undefined);

  test.each([
    ['pods', '/api/v1/namespaces/shop/pods'],
    ['pods/etcd-0', '/api/v1/namespaces/shop/pods/etcd-0'],
    ['pods/etcd-0/eviction', '/api/v1/namespaces/shop/pods/etcd-0/eviction'],
    ['apps/v1/statefulsets/etcd/scale', '/apis/apps/v1/namespaces/shop/statefulsets/etcd/scale'],
    ['discovery.k8s.io/v1/endpointslices', '/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices'],
  ])('%s of a namespace is %s', (resource, path) => {
    expect(context.path(resource)).toBe(path);
  });

  test('what is synthesized belongs to the namespace of the scenario', () => {
    const { declared, objects } = context.synth((chart) => memberSet(chart));
    expect(objects.map(({ kind, metadata: { name, namespace } }) => `${kind} ${namespace}/${name}`)).toEqual([
      'Service shop/member',
      'StatefulSet shop/member',
      'PodDisruptionBudget shop/member',
    ]);
    expect(declared.fqdn(2)).toBe('member-2.member.shop.svc.cluster.local');
  });

  test('fails with what it waited for, and a start that fails can be distinguished from a wrong result', async () => {
    await expect(context.started('three pods', 0, () => false)).rejects.toThrow(
      new NotStarted('waited 0 s for three pods'),
    );
    await expect(context.until('the order 2, 1, 0', 0, () => false)).rejects.not.toBeInstanceOf(NotStarted);
  });

  test('what was changed outside of the namespace is taken back in the other order', async () => {
    const done: string[] = [];
    context.atEnd(async () => done.push('first'));
    context.atEnd(async () => done.push('second'));
    await context.end();
    expect(done).toEqual(['second', 'first']);
  });

  test('fails with all that cannot be taken back, after every step was tried, and once', async () => {
    const at = new Context('shop', undefined as any, undefined as any, () => undefined);
    const done: string[] = [];
    at.atEnd(async () => done.push('first'));
    at.atEnd(async () => {
      throw new Error('node-2 is not there');
    });
    at.atEnd(async () => {
      throw new Error('node-1 is not there');
    });
    await expect(at.end()).rejects.toThrow('node-1 is not there\nnode-2 is not there');
    await expect(at.end()).rejects.toThrow('node-1 is not there\nnode-2 is not there');
    expect(done).toEqual(['first']);
  });
});

describe('result', () => {
  const PASSED: Result = {
    scenario: 'start',
    description: 'pods start in order',
    passed: true,
    seconds: 8.3,
    tries: 1,
    measured: [],
  };
  const FAILED: Result = {
    scenario: 'drained-node',
    description: 'pods move',
    passed: false,
    seconds: 61,
    tries: 2,
    measured: [],
    why: 'waited 60 s\nfor pods',
  };

  test('each result is a line, and what is wrong stands below it', () => {
    expect(report([PASSED, FAILED])).toBe(
      [
        'passed  start            8 s  pods start in order',
        'FAILED  drained-node    61 s  pods move (second try)',
        '        waited 60 s',
        '        for pods',
      ].join('\n'),
    );
    expect(summary([PASSED, FAILED])).toBe('1 passed, 1 failed');
  });

  test('fails when one has failed, and when nothing ran', () => {
    expect(exitCode([PASSED])).toBe(0);
    expect(exitCode([PASSED, FAILED])).toBe(1);
    expect(exitCode([])).toBe(1);
  });

  test('the versions of the programs that ran stand below the result', () => {
    expect(report([{ ...PASSED, programs: { redis: '8.8.0', nfsd: '6.1.176' } }]).split('\n')).toEqual([
      'passed  start     8 s  pods start in order',
      '        with redis 8.8.0',
      '        with nfsd 6.1.176',
    ]);
  });
});

describe('runner', () => {
  /** A place that remembers who came and went. */
  function place(leave: () => Promise<void> = async () => undefined): Place & { readonly seen: string[] } {
    const seen: string[] = [];
    return {
      seen,
      enter: async ({ name }, attempt, lane, tell) => {
        seen.push(`enter ${name} ${attempt}${lane > 0 ? ` in lane ${lane}` : ''}`);
        return new Context(`${name}-${attempt}`, undefined as any, undefined as any, tell);
      },
      leave: async ({ namespace }, failed) => {
        seen.push(`leave ${namespace}${failed ? ' failed' : ''}`);
        await leave();
      },
    };
  }

  const scenario = (name: string, run: Scenario['run'] = async () => undefined): Scenario => ({
    name,
    description: `${name} holds`,
    run,
  });
  const quiet = () => undefined;

  test('each scenario has a place of its own, and leaves it', async () => {
    const at = place();
    const results = await runAll([scenario('one'), scenario('two')], at, quiet);
    expect(at.seen).toEqual(['enter one 1', 'leave one-1', 'enter two 1', 'leave two-1']);
    expect(results.map(({ scenario: name, passed, tries }) => ({ name, passed, tries }))).toEqual([
      { name: 'one', passed: true, tries: 1 },
      { name: 'two', passed: true, tries: 1 },
    ]);
  });

  test('what has failed is reported, and the others run all the same', async () => {
    const at = place();
    const results = await runAll(
      [
        scenario('wrong', async () => {
          throw new Error('two pods have one name');
        }),
        scenario('right'),
      ],
      at,
      quiet,
    );
    expect(results[0]).toMatchObject({ passed: false, tries: 1, why: 'two pods have one name' });
    expect(results[1]).toMatchObject({ passed: true });
    expect(at.seen).toContain('leave wrong-1 failed');
  });

  test('a start that has failed is tried once more, in another place', async () => {
    const at = place();
    let tries = 0;
    const [result] = await runAll(
      [
        scenario('late', async () => {
          if (++tries === 1) throw new NotStarted('waited 60 s for pods');
        }),
      ],
      at,
      quiet,
    );
    expect(result).toMatchObject({ passed: true, tries: 2 });
    expect(at.seen).toEqual(['enter late 1', 'leave late-1 failed', 'enter late 2', 'leave late-2']);
  });

  test('fails when the second start fails too', async () => {
    let tries = 0;
    const [result] = await runAll(
      [
        scenario('never', async () => {
          throw new NotStarted(`start ${++tries}`);
        }),
      ],
      place(),
      quiet,
    );
    expect(result).toMatchObject({ passed: false, tries: 2, why: 'start 2' });
  });

  test('fails at once, and is never tried again, when an assertion fails', async () => {
    let tries = 0;
    const [result] = await runAll(
      [
        scenario('wrong', async () => {
          tries++;
          throw new Error('no');
        }),
      ],
      place(),
      quiet,
    );
    expect(tries).toBe(1);
    expect(result.passed).toBe(false);
  });

  test('fails when its place cannot be left', async () => {
    const [result] = await runAll(
      [scenario('one')],
      place(async () => {
        throw new Error('waited 120 s for the namespace one to be gone');
      }),
      quiet,
    );
    expect(result).toMatchObject({ passed: false, why: 'waited 120 s for the namespace one to be gone' });
  });

  test('numbers are kept, and one beyond its bound fails', async () => {
    const [result] = await runAll(
      [
        scenario('slow', async (context) => {
          context.measure('seconds to find each other', 0.504, 1);
          context.measure('seconds without a name', 31.2, 1);
        }),
      ],
      place(),
      quiet,
    );
    expect(result).toMatchObject({ passed: false, why: 'seconds without a name: 31.2 s, and not at most 1 s' });
    expect(result.measured).toEqual([
      { what: 'seconds to find each other', seconds: 0.5, most: 1 },
      { what: 'seconds without a name', seconds: 31.2, most: 1 },
    ]);
  });

  test('several run at once, each in a lane of its own, and the results are in the order of the list', async () => {
    const at = place();
    let free: () => void = () => undefined;
    const wait = new Promise<void>((resolve) => {
      free = resolve;
    });
    const results = await runAll(
      [scenario('long', () => wait), scenario('short'), scenario('last', async () => free())],
      at,
      quiet,
      { atOnce: 2 },
    );
    expect(at.seen.slice(0, 4)).toEqual([
      'enter long 1',
      'enter short 1 in lane 1',
      'leave short-1',
      'enter last 1 in lane 1',
    ]);
    expect(results.map(({ scenario: name, passed }) => `${name} ${passed}`)).toEqual([
      'long true',
      'short true',
      'last true',
    ]);
  });

  test('each line says whose it is and how many seconds after its beginning', async () => {
    const lines: string[] = [];
    await runAll(
      [scenario('one', async (context) => context.step('drains node-1')), scenario('twice')],
      place(),
      (line) => lines.push(line),
    );
    expect(lines).toEqual([
      'one      0 s  [1/2] one holds',
      'one      0 s  drains node-1',
      'one      0 s  passed after 0.0 s',
      'twice    0 s  [2/2] twice holds',
      'twice    0 s  passed after 0.0 s',
    ]);
  });

  test('a run that is asked to end begins nothing more, and tries nothing again', async () => {
    const at = place();
    let asked = false;
    const late = scenario('late', async () => {
      asked = true;
      throw new NotStarted('waited 60 s for pods');
    });
    const results = await runAll([late, scenario('next')], at, quiet, { isAsked: () => asked });
    expect(at.seen).toEqual(['enter late 1', 'leave late-1 failed']);
    expect(results.map(({ scenario: name, passed, tries }) => ({ name, passed, tries }))).toEqual([
      { name: 'late', passed: false, tries: 1 },
    ]);
  });
});

describe('scenario images', () => {
  test('an archive has the name of its image, without what is no name of a file', () => {
    expect(archiveName({ name: 'gcr.io/etcd-development/etcd:v3.6.16' })).toBe(
      'gcr.io_etcd-development_etcd_v3.6.16.tar',
    );
  });

  test('whoever needs an image of ours makes it', () => {
    const needing = SCENARIOS.filter(({ ownImages }) => ownImages !== undefined);
    expect(needing.length).toBeGreaterThan(0);
    for (const { images } of needing) expect(images).toBeDefined();
  });
});

describe('schedule', () => {
  const START = of('start');
  const KAFKA = of('kafka', { slow: true });
  const PATCH = of('patch', { alone: 'core-dns' });
  const DENIALS = of('denials', { alone: 'core-dns' });
  const BOUND = of('bound', { alone: 'cluster' });

  /** The name of the next one that may begin; `-` if it has to wait. */
  async function next(schedule: Schedule): Promise<string | undefined> {
    return Promise.race([
      schedule.next().then((found) => found?.name),
      new Promise<string>((resolve) => setImmediate(() => resolve('-'))),
    ]);
  }

  test('those that mind nobody begin in the order of the list, the slow ones first', async () => {
    const schedule = new Schedule([START, of('canary'), KAFKA]);
    expect([await next(schedule), await next(schedule), await next(schedule), await next(schedule)]).toEqual([
      'kafka',
      'start',
      'canary',
      undefined,
    ]);
  });

  test('one that needs the cluster begins before the others, and nobody begins until it has ended', async () => {
    const schedule = new Schedule([START, BOUND]);
    expect(await next(schedule)).toBe('bound');
    const second = schedule.next();
    expect(await Promise.race([second, Promise.resolve('waits')])).toBe('waits');
    schedule.ended(BOUND);
    expect(await second).toBe(START);
  });

  test('of those that need the cluster one runs after the other', async () => {
    const other = of('other bound', { alone: 'cluster' });
    const schedule = new Schedule([BOUND, other]);
    expect(await next(schedule)).toBe('bound');
    const second = schedule.next();
    schedule.ended(BOUND);
    expect(await second).toBe(other);
  });

  test('who changes DNS runs beside others, and beside nobody else who does', async () => {
    const schedule = new Schedule([PATCH, DENIALS, START]);
    expect([await next(schedule), await next(schedule)]).toEqual(['patch', 'start']);
    const third = schedule.next();
    schedule.ended(START);
    expect(await Promise.race([third, Promise.resolve('waits')])).toBe('waits');
    schedule.ended(PATCH);
    expect(await third).toBe(DENIALS);
  });

  test('whoever waits is notified when another one takes the last', async () => {
    const schedule = new Schedule([PATCH, DENIALS]);
    await next(schedule);
    const [one, other] = [schedule.next(), schedule.next()];
    schedule.ended(PATCH);
    expect(await Promise.all([one, other])).toEqual([DENIALS, undefined]);
  });

  test('what needs the cluster is decided from outside where nodes are not of a scenario alone', async () => {
    const drain = of('drain', { disturbs: true });
    const schedule = new Schedule([START, drain], ({ disturbs }) => disturbs === true);
    expect([await next(schedule), await next(schedule)]).toEqual(['drain', '-']);
  });
});
