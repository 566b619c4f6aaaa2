import { SCENARIOS } from '../../../e2e/scenarios/core';
import { choose } from '../../../e2e/scenarios/runner/choice';
import { Context, NotStarted } from '../../../e2e/scenarios/runner/context';
import { exitCode, report, Result, summary } from '../../../e2e/scenarios/runner/result';
import { Place, runAll } from '../../../e2e/scenarios/runner/runner';
import { Scenario } from '../../../e2e/scenarios/runner/scenario';
import { archiveName, unneededNames } from '../../../e2e/scenarios/runner/scenario-images';
import { Schedule } from '../../../e2e/scenarios/runner/schedule';
import { memberSet } from '../../../e2e/scenarios/support/member-set';

const of = (name: string, more: Partial<Scenario> = {}): Scenario => ({
  name,
  description: name,
  run: async () => undefined,
  ...more,
});

describe('choosing the e2e scenarios to run', () => {
  const ALL = [of('start'), of('drain', { disturbs: true }), of('kafka', { slow: true })];
  const names = ({ scenarios }: ReturnType<typeof choose>) => scenarios.map(({ name }) => name);

  test('picks all but the slow ones by default, and says why those are skipped', () => {
    const chosen = choose(ALL, {}, true);
    expect(names(chosen)).toEqual(['start', 'drain']);
    expect(chosen.left).toEqual([{ scenario: 'kafka', why: 'it is slow; --all runs it' }]);
  });

  test('picks a slow scenario if it is named or --all is given', () => {
    expect(names(choose(ALL, { only: 'kaf' }, true))).toEqual(['kafka']);
    expect(names(choose(ALL, { all: true }, true))).toEqual(['start', 'drain', 'kafka']);
  });

  test("skips disruptive scenarios on a user's cluster unless --all is given", () => {
    expect(names(choose(ALL, {}, false))).toEqual(['start']);
    expect(names(choose(ALL, { only: 'drain' }, false))).toEqual([]);
    expect(names(choose(ALL, { all: true }, false))).toEqual(['start', 'drain', 'kafka']);
  });

  test('picks the scenarios whose names contain any of the given words', () => {
    expect(names(choose(ALL, { only: 'dra,sta' }, true))).toEqual(['start', 'drain']);
  });

  test('fails for each word that matches no scenario, even if another word matches', () => {
    expect(() => choose(ALL, { only: 'drain,mysql,ceph' }, true)).toThrow(
      'no scenario has "mysql" or "ceph" in its name',
    );
  });

  test("picks a scenario that stops a node only on the project's own cluster, and says why it is skipped elsewhere", () => {
    const lost = [of('start'), of('lost', { disturbs: true, ours: true })];
    expect(names(choose(lost, {}, true))).toEqual(['start', 'lost']);
    expect(choose(lost, { all: true }, false).left).toEqual([
      { scenario: 'lost', why: 'it stops or changes a node, which is done on our own cluster alone' },
    ]);
  });

  test('lists the existing names if a word matches no scenario', () => {
    expect(() => choose(ALL, { only: 'mysql' }, true)).toThrow(
      'no scenario has "mysql" in its name; there are start, drain, kafka',
    );
  });

  test('fails if there are no scenarios at all', () => {
    expect(() => choose([], {}, true)).toThrow('there are none');
  });

  test('every scenario has a one-sentence description, and a unique name that is valid for a namespace', () => {
    expect(new Set(SCENARIOS.map(({ name }) => name)).size).toBe(SCENARIOS.length);
    for (const { name, description } of SCENARIOS) {
      expect(name).toMatch(/^[a-z][a-z0-9-]{2,40}$/);
      // One sentence, in which only a version may have dots.
      expect(description).toMatch(/^([^.]|\.(?=\d)){20,}$/);
    }
  });
});

describe('the context of a scenario', () => {
  const context = new Context('shop', undefined as any, undefined as any, () => undefined);

  test.each([
    ['pods', '/api/v1/namespaces/shop/pods'],
    ['pods/etcd-0', '/api/v1/namespaces/shop/pods/etcd-0'],
    ['pods/etcd-0/eviction', '/api/v1/namespaces/shop/pods/etcd-0/eviction'],
    ['apps/v1/statefulsets/etcd/scale', '/apis/apps/v1/namespaces/shop/statefulsets/etcd/scale'],
    ['discovery.k8s.io/v1/endpointslices', '/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices'],
  ])('resolves the resource %s in its namespace to the path %s', (resource, path) => {
    expect(context.path(resource)).toBe(path);
  });

  test("synthesizes objects into the scenario's namespace", () => {
    const { declared, objects } = context.synth((chart) => memberSet(chart));
    expect(objects.map(({ kind, metadata: { name, namespace } }) => `${kind} ${namespace}/${name}`)).toEqual([
      'Service shop/member',
      'StatefulSet shop/member',
      'PodDisruptionBudget shop/member',
    ]);
    expect(declared.fqdn(2)).toBe('member-2.member.shop.svc.cluster.local');
  });

  test('says on a timeout what it waited for, and throws NotStarted only if it was waiting for pods to start', async () => {
    await expect(context.started('three pods', 0, () => false)).rejects.toThrow(
      new NotStarted('waited 0 s for three pods'),
    );
    await expect(context.until('the order 2, 1, 0', 0, () => false)).rejects.not.toBeInstanceOf(NotStarted);
  });

  test('runs the cleanup steps in reverse order', async () => {
    const done: string[] = [];
    context.atEnd(async () => done.push('first'));
    context.atEnd(async () => done.push('second'));
    await context.end();
    expect(done).toEqual(['second', 'first']);
  });

  test('runs every cleanup step once even if some fail, and reports all failures', async () => {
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

describe('the report of the e2e scenarios', () => {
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

  test('has one line for each scenario, with the reason below a failure', () => {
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

  test('gives exit code 1 if a scenario failed or none ran', () => {
    expect(exitCode([PASSED])).toBe(0);
    expect(exitCode([PASSED, FAILED])).toBe(1);
    expect(exitCode([])).toBe(1);
  });

  test('lists the versions of the programs that ran below the result', () => {
    expect(report([{ ...PASSED, programs: { redis: '8.8.0', nfsd: '6.1.176' } }]).split('\n')).toEqual([
      'passed  start     8 s  pods start in order',
      '        with redis 8.8.0',
      '        with nfsd 6.1.176',
    ]);
  });
});

describe('the scenario runner', () => {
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

  test('gives each scenario its own namespace, and cleans it up afterwards', async () => {
    const at = place();
    const results = await runAll([scenario('one'), scenario('two')], at, quiet);
    expect(at.seen).toEqual(['enter one 1', 'leave one-1', 'enter two 1', 'leave two-1']);
    expect(results.map(({ scenario: name, passed, tries }) => ({ name, passed, tries }))).toEqual([
      { name: 'one', passed: true, tries: 1 },
      { name: 'two', passed: true, tries: 1 },
    ]);
  });

  test('reports a failed scenario, and still runs the others', async () => {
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

  test('retries a scenario once, in a new namespace, if its pods did not start', async () => {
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

  test('fails a scenario if its pods do not start the second time either', async () => {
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

  test('does not retry a scenario whose assertion fails', async () => {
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

  test('fails a scenario whose namespace cannot be removed', async () => {
    const [result] = await runAll(
      [scenario('one')],
      place(async () => {
        throw new Error('waited 120 s for the namespace one to be gone');
      }),
      quiet,
    );
    expect(result).toMatchObject({ passed: false, why: 'waited 120 s for the namespace one to be gone' });
  });

  test('records measurements, and fails a scenario if one exceeds its limit', async () => {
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

  test('runs several scenarios in parallel, and returns the results in the order of the list', async () => {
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

  test('prefixes each log line with the scenario and the seconds since its start', async () => {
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

  test('passes on each result at once, and starts nothing after the given time', async () => {
    const until = new Date(Date.now() + 60_000);
    const seen: string[] = [];
    const last = scenario('last', async () => void until.setTime(0));
    const onResult = async ({ scenario: name }: { scenario: string }) => void seen.push(name);
    await runAll([scenario('first'), last, scenario('too-late')], place(), quiet, { until, onResult });
    expect(seen).toEqual(['first', 'last']);
  });

  test('starts and retries nothing more once it is asked to stop', async () => {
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

describe('the images of the scenarios', () => {
  test('an archive is named after its image, with characters replaced that a file name cannot contain', () => {
    expect(archiveName({ name: 'gcr.io/etcd-development/etcd:v3.6.16' })).toBe(
      'gcr.io_etcd-development_etcd_v3.6.16.tar',
    );
  });

  test('a node that is short of space gives up every name of the images that are not needed', () => {
    const present = [
      'docker.io/library/postgres:17 sha256:new',
      'docker.io/library/redis:8 sha256:redis',
      'sha256:id-of-postgres sha256:new',
      'sha256:id-of-redis sha256:redis',
      'sha256:id-of-replaced-postgres sha256:old',
    ];
    expect(unneededNames(present, ['docker.io/library/postgres:17 sha256:new'])).toEqual([
      'docker.io/library/redis:8',
      'sha256:id-of-redis',
      'sha256:id-of-replaced-postgres',
    ]);
  });

  test('every scenario that needs a locally built image also says how to build it', () => {
    const needing = SCENARIOS.filter(({ ownImages }) => ownImages !== undefined);
    expect(needing.length).toBeGreaterThan(0);
    for (const { images } of needing) expect(images).toBeDefined();
  });
});

describe('the scenario scheduler', () => {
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

  test('starts independent scenarios in the order of the list, with the slow ones first', async () => {
    const schedule = new Schedule([START, of('canary'), KAFKA]);
    expect([await next(schedule), await next(schedule), await next(schedule), await next(schedule)]).toEqual([
      'kafka',
      'start',
      'canary',
      undefined,
    ]);
  });

  test('starts a scenario that needs the whole cluster first, and no other until it has ended', async () => {
    const schedule = new Schedule([START, BOUND]);
    expect(await next(schedule)).toBe('bound');
    const second = schedule.next();
    expect(await Promise.race([second, Promise.resolve('waits')])).toBe('waits');
    schedule.ended(BOUND);
    expect(await second).toBe(START);
  });

  test('runs scenarios that need the whole cluster one after the other', async () => {
    const other = of('other bound', { alone: 'cluster' });
    const schedule = new Schedule([BOUND, other]);
    expect(await next(schedule)).toBe('bound');
    const second = schedule.next();
    schedule.ended(BOUND);
    expect(await second).toBe(other);
  });

  test('runs a scenario that changes DNS alongside others, but not alongside another one that changes DNS', async () => {
    const schedule = new Schedule([PATCH, DENIALS, START]);
    expect([await next(schedule), await next(schedule)]).toEqual(['patch', 'start']);
    const third = schedule.next();
    schedule.ended(START);
    expect(await Promise.race([third, Promise.resolve('waits')])).toBe('waits');
    schedule.ended(PATCH);
    expect(await third).toBe(DENIALS);
  });

  test('tells a waiting worker that nothing is left when another worker takes the last scenario', async () => {
    const schedule = new Schedule([PATCH, DENIALS]);
    await next(schedule);
    const [one, other] = [schedule.next(), schedule.next()];
    schedule.ended(PATCH);
    expect(await Promise.all([one, other])).toEqual([DENIALS, undefined]);
  });

  test('lets the caller decide which scenarios need the whole cluster', async () => {
    const drain = of('drain', { disturbs: true });
    const schedule = new Schedule([START, drain], ({ disturbs }) => disturbs === true);
    expect([await next(schedule), await next(schedule)]).toEqual(['drain', '-']);
  });
});
