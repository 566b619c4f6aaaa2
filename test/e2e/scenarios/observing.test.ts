import { pause, waitFor } from '../../../e2e/harness/process/wait';
import { Context, NotStarted } from '../../../e2e/scenarios/runner/context';
import { parseMembers, Writer } from '../../../e2e/scenarios/servers/etcd/etcd';
import { votersIn } from '../../../e2e/scenarios/servers/kafka/kafka';
import { parseInfo } from '../../../e2e/scenarios/servers/redis/redis';
import { Ledger } from '../../../e2e/scenarios/support/ledger';
import { LiveSet } from '../../../e2e/scenarios/support/live-set';
import { addresses, everyServer } from '../../../e2e/scenarios/support/lookup';
import { memberSet } from '../../../e2e/scenarios/support/member-set';
import { PodHistory, replacedInOrder } from '../../../e2e/scenarios/support/pod-history';
import { Prober } from '../../../e2e/scenarios/support/prober';

describe('observing etcd in the scenarios', () => {
  test('the output of etcdctl member list is parsed, and the ids are kept as text', () => {
    expect(
      parseMembers(
        [
          '8e9e05c52164694d, started, etcd-0, http://etcd-0.etcd:2380, http://etcd-0.etcd:2379, false',
          'fd422379fda50e48, unstarted, , http://etcd-3.etcd:2380, , true',
        ].join('\n'),
      ),
    ).toEqual([
      { id: '8e9e05c52164694d', name: 'etcd-0', peerUrl: 'http://etcd-0.etcd:2380', learner: false },
      { id: 'fd422379fda50e48', name: '', peerUrl: 'http://etcd-3.etcd:2380', learner: true },
    ]);
  });

  test('the longest pause is measured between two acknowledged writes, ignoring failed writes between them', () => {
    const attempts = [
      [1000, 'wrote 1'],
      [1400, 'wrote 2'],
      [2000, 'failed 3'],
      [4600, 'wrote 4'],
      [5000, 'wrote 5'],
    ].map(([at, text]) => ({ at, text }));
    const writer = new Writer(undefined as any, 'k', { attempts } as any);
    expect(writer.longestPause).toBe(3.2);
    expect(writer.acknowledged).toEqual(['1', '2', '4', '5']);
    expect(writer.failed).toBe(1);
  });
});

describe('observing Kafka in the scenarios', () => {
  test('the voters of the quorum are parsed and sorted by id', () => {
    expect(
      votersIn(`ClusterId:              x78PdSyER7GUQdi_jhFMAQ
LeaderId:               1
CurrentVoters:          [{"id": 1, "directoryId": "F5c9584xSE-stX2rL9A02w", "endpoints": ["CONTROLLER://kafka-1.kafka:9093"]}, {"id": 0, "directoryId": "Eyl2VHcQTnalBNGsmAwoOQ", "endpoints": ["CONTROLLER://kafka-0.kafka:9093"]}]
CurrentObservers:       []`),
    ).toEqual([
      { id: 0, directoryId: 'Eyl2VHcQTnalBNGsmAwoOQ' },
      { id: 1, directoryId: 'F5c9584xSE-stX2rL9A02w' },
    ]);
  });
});

describe('the check that all members have the written data', () => {
  /** A ledger of two members, the second of which answers with these words. Nothing is tried twice. */
  function ledgerWith(second: readonly string[]): Ledger {
    const context = { eventually: (_: string, attempt: () => Promise<unknown>) => attempt() };
    const set = { pods: async () => [{ name: 'db-0' }, { name: 'db-1' }] };
    return new Ledger(context as any, set as any, {
      add: async () => undefined,
      read: async (pod) => (pod === 'db-0' ? ['one', 'two'] : second),
    });
  }

  test('passes if every member has every write, in any order', async () => {
    const ledger = ledgerWith(['two', 'one']);
    await ledger.write('one');
    await expect(ledger.replicate('two')).resolves.toBeUndefined();
  });

  test.each([
    ['has lost an earlier write', ['two']],
    ['has a value that was never written', ['one', 'two', 'three']],
  ])('fails if one member %s', async (_, words) => {
    const ledger = ledgerWith(words);
    await ledger.write('one');
    await expect(ledger.replicate('two')).rejects.toMatchObject({ expected: ['one', 'two'] });
  });
});

describe('waiting for a StatefulSet in a scenario', () => {
  /** A cluster in which no pod comes up. */
  const client = {
    apply: async () => undefined,
    get: async (path: string) =>
      path.endsWith('/pods') ? { items: [] } : { metadata: { generation: 1 }, status: { observedGeneration: 1 } },
  };
  const context = new Context('shop', client as any, undefined as any, () => undefined);
  const apply = () =>
    LiveSet.apply(
      context,
      context.synth((chart) => memberSet(chart)),
    );
  const errorOf = (wait: Promise<unknown>) =>
    wait.then(
      () => undefined,
      (error: Error) => error,
    );

  // Minutes of polling by a fake clock take seconds on a busy machine.
  jest.setTimeout(60_000);
  beforeAll(() => jest.useFakeTimers({ doNotFake: ['setImmediate'] }));
  afterAll(() => jest.useRealTimers());

  /** Lets the clock run until the wait is over. */
  async function later(wait: Promise<unknown>): Promise<Error | undefined> {
    const error = errorOf(wait);
    await jest.advanceTimersByTimeAsync(370_000);
    return error;
  }

  test('throws a startup error, which is retried once, if the first pods never become ready', async () => {
    const error = await later((await apply()).whenStarted());
    expect(error).toBeInstanceOf(NotStarted);
    expect(error!.message).toBe('waited 360 s for 3 pods of member to be ready');
  });

  test('throws an ordinary error, which is not retried, if pods do not come back later', async () => {
    const set = await apply();
    const pod = { name: 'member-0', ordinal: 0, uid: 'u' } as any;
    const complete = await later(set.whenComplete());
    const replaced = await later(set.whenReplaced(pod));
    expect([complete, replaced].map((error) => error!.message)).toEqual([
      'waited 360 s for 3 pods of member to be ready',
      'waited 120 s for member-0 to be ready again',
    ]);
    for (const error of [complete, replaced]) expect(error).not.toBeInstanceOf(NotStarted);
  });
});

describe('DNS lookups in the scenarios', () => {
  const ANSWER =
    'Server:\t\t198.18.0.2\nAddress:\t198.18.0.2:53\n\nName:\tmember-0.member\nAddress: 198.18.1.7\nName:\tmember-0.member\nAddress: 198.18.1.8\n\n';

  /** A cluster with these DNS servers, which answer in this way. */
  function cluster(servers: readonly string[], answers: readonly string[]) {
    const commands: string[][] = [];
    return {
      commands,
      client: { get: async () => ({ items: servers.map((podIP) => ({ status: { podIP } })) }) },
      exec: async (_: string, command: string[]) => {
        commands.push(command);
        return answers.map((answer) => `${answer}--\n`).join('');
      },
      until: async (_what: string, _seconds: number, probe: () => Promise<unknown>) => probe(),
    };
  }

  test("do not take the DNS server's own address for part of the answer", () => {
    expect(addresses(ANSWER)).toEqual(['198.18.1.7', '198.18.1.8']);
    expect(addresses("** server can't find member-0.member: NXDOMAIN\n")).toEqual([]);
  });

  test('query each DNS server of the cluster directly', async () => {
    const context = cluster(['198.18.0.2', '198.18.0.3'], [ANSWER, ANSWER]);
    expect(await everyServer(context as any, 'client', 'a', 'member-0.member', () => true)).toBe(ANSWER);
    const [[, , script, , ...servers]] = context.commands;
    expect([script.includes('nslookup -type=a member-0.member. $server'), servers]).toEqual([
      true,
      ['198.18.0.2', '198.18.0.3'],
    ]);
  });

  test('do not succeed if one server gives a wrong answer or none, or if there is no server', async () => {
    const ask = (servers: readonly string[], answers: readonly string[]) =>
      everyServer(cluster(servers, answers) as any, 'client', 'a', 'member-0.member', (answer) => answer === ANSWER);
    expect(await ask(['a', 'b'], [ANSWER, 'NXDOMAIN'])).toBe(false);
    expect(await ask(['a', 'b'], [ANSWER])).toBe(false);
    await expect(ask([], [])).rejects.toThrow('the cluster has no DNS server with the label k8s-app=kube-dns');
  });
});

describe('the recorder of pod events', () => {
  function pod(ordinal: number, ready: boolean, uid = `u${ordinal}`, owner = 'member') {
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `${owner}-${ordinal}`, uid, ownerReferences: [{ kind: 'StatefulSet', name: owner }] },
      spec: {},
      status: { conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
    };
  }

  /** A history of what was there, and a way to go on. */
  async function history(
    items: object[],
    atEnd: (step: () => Promise<unknown>) => void = () => undefined,
    endings?: boolean,
  ): Promise<PodHistory> {
    const client = {
      get: async () => ({ kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '1' }, items }),
      open: () => new Promise(() => undefined),
    };
    return PodHistory.start({ client: client as any, path: () => '/pods', atEnd }, 'member', endings);
  }

  test('records no event for a pod that already existed', async () => {
    const recorded = await history([pod(0, true)]);
    expect(recorded.stop()).toEqual([]);
  });

  test('records that a pod is created, becomes ready and is deleted, once each and in order', async () => {
    const recorded = await history([]);
    recorded.see(pod(1, false), 'ADDED');
    recorded.see(pod(1, true), 'MODIFIED');
    recorded.see(pod(1, true), 'MODIFIED');
    recorded.see(pod(1, true), 'DELETED');
    recorded.see(pod(1, false, 'again'), 'ADDED');
    recorded.see(pod(1, true, 'again'), 'MODIFIED');
    expect(recorded.events).toEqual(['created 1', 'ready 1', 'deleted 1', 'created 1', 'ready 1']);
  });

  test('ignores the pods of other StatefulSets', async () => {
    const recorded = await history([]);
    recorded.see(pod(0, true, 'u', 'other'), 'ADDED');
    expect(recorded.events).toEqual([]);
  });

  test('waits for events that arrive late', async () => {
    const recorded = await history([]);
    const events = recorded.whenRecorded(2, 5);
    recorded.see(pod(0, false), 'ADDED');
    setTimeout(() => recorded.see(pod(0, true), 'MODIFIED'), 60);
    expect(await events).toEqual(['created 0', 'ready 0']);
  });

  test('times out with the events so far if too few arrive', async () => {
    const recorded = await history([]);
    recorded.see(pod(0, false), 'ADDED');
    await expect(recorded.whenRecorded(2, 0)).rejects.toThrow(
      'waited 0 s for the watch to tell of 2 events; last answer: created 0',
    );
  });

  test('stops watching when its scenario ends, even if the scenario failed', async () => {
    const steps: (() => Promise<unknown>)[] = [];
    let asked = 0;
    // A server that has gone: the watch is asked for again and again.
    const client = {
      get: async () => ({ kind: 'PodList', metadata: {}, items: [] }),
      open: async () => {
        asked++;
        throw new Error('gone');
      },
    };
    await PodHistory.start({ client: client as any, path: () => '/pods', atEnd: (step) => steps.push(step) }, 'member');
    await waitFor('the watch to be asked for again', 5, () => asked > 1);
    for (const step of steps) await step();
    const before = asked;
    await pause(500);
    expect(asked).toBe(before);
  });

  test('records once that a pod is terminating, if that is requested', async () => {
    const asked = {
      ...pod(1, true),
      metadata: { ...pod(1, true).metadata, deletionTimestamp: '2026-01-01T00:00:00Z' },
    };
    const events = async (endings?: boolean) => {
      const recorded = await history([], undefined, endings);
      recorded.see(pod(1, true), 'ADDED');
      recorded.see(asked, 'MODIFIED');
      recorded.see(asked, 'MODIFIED');
      recorded.see(asked, 'DELETED');
      return recorded.events;
    };
    expect(await events()).toEqual(['created 1', 'ready 1', 'deleted 1']);
    expect(await events(true)).toEqual(['created 1', 'ready 1', 'ending 1', 'deleted 1']);
  });

  test('expects each pod of a rolling update to be deleted, created and ready before the next one', () => {
    expect(replacedInOrder([1, 0])).toEqual(['deleted 1', 'created 1', 'ready 1', 'deleted 0', 'created 0', 'ready 0']);
  });
});

describe('a probe that an e2e scenario repeats until the answer is stable', () => {
  /** A prober whose attempts have come to this, one millisecond after the other. */
  async function attempts(...texts: readonly string[]): Promise<Prober> {
    const kubectl = {
      follow: (_: unknown, onLine: (line: string) => void) => {
        texts.forEach(onLine);
        return { stop: () => undefined };
      },
    };
    const prober = await Prober.start(
      new Context('shop', undefined as any, kubectl as any, () => undefined),
      'client',
      'true',
    );
    prober.attempts.forEach((each, at) => prober.attempts.splice(at, 1, { ...each, at }));
    return prober;
  }

  const times = (count: number, text: string) => Array<string>(count).fill(text);
  const isNew = (text: string) => text === 'new';

  test('finds the first and the last attempt that match a condition', async () => {
    const prober = await attempts('old', 'new', 'old', 'new');
    expect((await prober.first('new', 0, isNew)).at).toBe(1);
    expect(prober.last((text) => text === 'old')!.at).toBe(2);
  });

  test('dates the stable answer from the first of twenty right answers in a row', async () => {
    const prober = await attempts('old', 'new', 'old', ...times(20, 'new'));
    expect((await prober.settled('new', 0, isNew)).at).toBe(3);
  });

  test('dates the stable answer from the first attempt if no answer was wrong', async () => {
    expect((await (await attempts(...times(21, 'new'))).settled('new', 0, isNew)).at).toBe(0);
  });

  test('does not accept nineteen right answers as stable, since it needs twenty in a row', async () => {
    const prober = await attempts('old', ...times(19, 'new'));
    await expect(prober.settled('the new address', 0, isNew)).rejects.toThrow('waited 0 s for the new address');
  });
});

describe('observing Redis in the scenarios', () => {
  test('the output of INFO is parsed into fields, also with CRLF line endings', () => {
    expect(
      parseInfo('# Replication\r\nrole:slave\r\nmaster_host:test-redis-pod-0.x\r\nslave0:ip=a,port=6379\nempty:\r\n'),
    ).toEqual({
      role: 'slave',
      master_host: 'test-redis-pod-0.x',
      slave0: 'ip=a,port=6379',
      empty: '',
    });
  });
});
