import type { Terminal } from '../../../src/cli/process/output';
import { type RehearseOptions, runRehearse } from '../../../src/cli/rehearse/run';
import type { Json } from '../../../src/model/values/json';
import type { Report } from '../../../src/rehearse/report/report';
import { reportText } from '../../../src/rehearse/report/text';
import { HEADLESS, object, statefulSet, withPods } from '../../rehearse/fixtures';
import { ScriptedKubectl, type ScriptedProcess } from '../../rehearse/scripted-kubectl';
import { sampledTest } from '../../sample';

let kubectl: ScriptedKubectl;

jest.mock('../../../src/cli/process/child-programs', () => ({
  ENDING_SIGNALS: ['SIGINT'],
  startProgram: (_file: string, args: string[], _env: unknown, input?: string) => kubectl.start(args, input),
  stopProgram: (child: ScriptedProcess) => child.end(null),
}));
// Each path is the JSON of its objects, because reading a file would take real time.
jest.mock('../../../src/cli/files/read-objects', () => ({
  readObjects: async ([path]: string[]) => ({ objects: JSON.parse(path), findings: [] }),
}));

beforeEach(() => {
  kubectl = new ScriptedKubectl();
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] });
});
afterEach(() => jest.useRealTimers());

const APP = [statefulSet(), HEADLESS];
const DATA = { write: 'put $WORD', read: 'list' };
const HARD = { ...DATA, hard: true };
const LENIENT = { ...HARD, allowLostWrites: true };
const ONLY_START = ['delete-first-pod', 'rolling-restart', 'stop-and-start', 'lost-disk'];
const only = (...steps: string[]) => ({ skip: ONLY_START.filter((step) => !steps.includes(step)) });
const NO_CONNECTION = 'Unable to connect to the server: net/http: TLS handshake timeout';

async function rehearse(options: Partial<RehearseOptions> = {}, app = APP, next?: Json[]) {
  let [out, err, hasEnded] = ['', '', false];
  const terminal = { out: (text) => void (out += text), err: (text) => void (err += text) } as Terminal;
  const paths = (next ? [app, next] : [app]).map((objects) => JSON.stringify(objects));
  const usual = { context: 'test', timeout: '20', format: 'json', hideValues: false };
  const running = runRehearse(paths, { ...usual, ...options }, terminal).finally(() => (hasEnded = true));
  const runClock = async () => {
    while (!hasEnded) {
      await new Promise(setImmediate);
      jest.advanceTimersToNextTimer();
    }
  };
  const [status] = await Promise.all([running, runClock()]);
  expect(kubectl.processes.filter((each) => !each.hasEnded)).toEqual([]);
  const report: Report = JSON.parse(out);
  return { ...report, status, err, text: reportText(report) };
}

const namespaces = () => kubectl.cluster.ofKind('Namespace').map(({ metadata }) => metadata.name);
const isStopping = (pod: Json) => pod.metadata.deletionTimestamp !== undefined;

function forgetWordsWith(kind: string): void {
  kubectl.cluster.onGone = (gone) => {
    if (gone.kind === kind) kubectl.words = [];
  };
}

describe('a rehearsal without --hard', () => {
  test('writes one word after each of its four steps, and says first what a word is', async () => {
    const { status, steps, err } = await rehearse(DATA);
    expect(steps.map(({ step, words, writes }) => [step, words, writes])).toEqual([
      ['start', 1, undefined],
      ['delete-first-pod', 2, undefined],
      ['rolling-restart', 3, undefined],
      ['stop-and-start', 4, undefined],
    ]);
    expect([status, kubectl.words.length]).toEqual([0, 4]);
    expect(/.*word.*/.exec(err)![0]).toMatch(/^A word is a random text/);
  });

  test('fails a server that has forgotten a word', async () => {
    forgetWordsWith('Pod');
    const { status, failure } = await rehearse(DATA);
    expect([status, failure!.step, namespaces()]).toEqual([1, 'delete-first-pod', ['payments']]);
    expect(failure!.message).toMatch(/^does not print 1 of 2 words/);
  });

  test('reads the words from every pod', async () => {
    kubectl.read = (pod) => (pod === 'db-2' ? [] : kubectl.words);
    expect((await rehearse(DATA)).failure).toMatchObject({ step: 'start', object: { name: 'db-2' } });
  });

  test('fails a pod whose PVC is being deleted', async () => {
    kubectl.cluster.onPod = () => kubectl.cluster.delete(kubectl.cluster.find('PersistentVolumeClaim', 'data-db-1'));
    expect((await rehearse()).failure?.message).toBe('has the PVC data-db-1, which is being deleted');
  });

  test('deletes its own namespace, but not that of another team or of another rehearsal', async () => {
    kubectl.cluster.put({
      kind: 'Namespace',
      metadata: { name: 'other', labels: { 'cdk8s-stateful.dev/rehearsal': 'x' } },
    });
    await rehearse(only());
    expect(namespaces()).toEqual(['payments', 'other']);
    expect(kubectl.calls.filter((call) => call.includes('--all'))).toEqual([
      'delete pods --all --namespace=prod --grace-period=1 --wait=false',
    ]);
  });

  test('warns about the bound volumes of others before it creates anything', async () => {
    kubectl.cluster.put(
      object('PersistentVolume', 'pv', {
        spec: { claimRef: { namespace: 'payments', uid: '1' } },
        status: { phase: 'Bound' },
      }),
    );
    expect((await rehearse(only())).err).toMatch(
      /^warning: --context test: the cluster has bound volumes in other namespaces \(payments\)/,
    );
  });

  test('shows the beginning of a long log and the logs of the other members within two screens', async () => {
    const letters = (n: number) => String(n).replace(/\d/g, (digit) => 'klmnopqrst'[Number(digit)]);
    const noise = Array.from({ length: 100 }, (_, i) => `loaded ${letters(i)}\n10:${i} waiting for WAL`);
    kubectl.log = (pod) => [`${pod} has started`, ...noise].join('\n');
    kubectl.read = () => [];
    const { text } = await rehearse(DATA);
    expect(text).toMatch(
      /db-0 has started[^]*\(last of 100 similar\) 10:99 waiting for WAL[^]*db-1 has started[^]*db-2 has started/,
    );
    expect(text.split('\n').length).toBeLessThan(70);
  });
});

describe('a rehearsal with --hard', () => {
  const loseWhileStopping = (pod: Json, word: string) => (isStopping(pod) ? 0 : kubectl.store(word));

  test('writes during every step after the first start, and loses a disk after the stop of all pods', async () => {
    const { status, steps } = await rehearse(HARD, APP, [statefulSet({ container: { image: 'db:2' } }), HEADLESS]);
    expect(steps.map(({ step, writes }) => [step, writes && writes.acknowledged > 10, writes?.lost])).toEqual([
      ['start', undefined, undefined],
      ['delete-first-pod', true, 0],
      ['rolling-restart', true, 0],
      ['stop-and-start', true, 0],
      ['lost-disk', true, 0],
      ['update', true, 0],
      ['stop-after-update', true, 0],
    ]);
    expect([status, steps.at(-1)!.words]).toEqual([0, kubectl.words.length]);
  });

  test('fails a server that loses what a stopping pod has acknowledged', async () => {
    kubectl.write = loseWhileStopping;
    const { status, failure, text } = await rehearse(HARD);
    expect([status, failure!.step]).toEqual([1, 'delete-first-pod']);
    expect(failure!.message).toContain('(deleted first pod, by db-0)');
    expect(failure!.fix).toMatch(/pass --allow-lost-writes$/);
    expect(text).toMatch(
      /Acknowledged +Lost +Longest pause[^]*deleted first pod +failed +20 s +\d+ writes +3 +0\.\d s/,
    );
  });

  test('only reports that loss with --allow-lost-writes, and does not expect those words later', async () => {
    kubectl.write = loseWhileStopping;
    const { status, text } = await rehearse({ ...LENIENT, ...only('delete-first-pod', 'lost-disk') });
    expect(status).toBe(0);
    expect(text).toContain('The server lost 3 writes that db-0 had acknowledged.');
    expect(text).toContain('It lost 6 acknowledged writes, which --allow-lost-writes permits.');
  });

  test('fails a server that loses older words with its disk, even with --allow-lost-writes', async () => {
    forgetWordsWith('PersistentVolumeClaim');
    const { status, failure, steps } = await rehearse({ ...LENIENT, ...only('lost-disk') });
    expect([status, failure!.step, steps[4].writes!.lostOlder]).toEqual([1, 'lost-disk', 1]);
    expect(failure!.fix).toMatch(/more than one copy.*--skip lost-disk$/);
    expect(kubectl.calls.filter((call) => call.startsWith('delete P')).map((call) => call.split(' --')[0])).toEqual([
      'delete PersistentVolumeClaim/data-db-0',
      'delete Pod/db-0',
    ]);
  });

  test('writes five words a second to the primary while one pod hangs and another refuses them', async () => {
    kubectl.write = ({ metadata: { name } }, word) =>
      name === 'db-1' ? kubectl.store(word) : { 'db-0': 1 }[name as string];
    const { status, steps } = await rehearse({ ...HARD, ...only('delete-first-pod') });
    expect([status, steps[1].writes]).toEqual([
      0,
      { acknowledged: 21, lost: 0, lostOlder: 0, longestPauseSeconds: 0.2 },
    ]);
  });

  test('gives a pod its next word ever later while its writes hang, so that they do not pile up in it', async () => {
    const tries: number[] = [];
    kubectl.write = ({ metadata }, word) => {
      if (metadata.name !== 'db-2') return kubectl.store(word);
      tries.push(performance.now() / 1000);
      // The step lasts until its time limit if a pod is not ready.
      kubectl.cluster.find('Pod', 'db-2').status.conditions = [];
      return undefined;
    };
    const { notChecked } = await rehearse({ ...HARD, ...only('delete-first-pod'), timeout: '140' });
    expect(tries.map((moment) => Math.round(moment - tries[0]))).toEqual([0, 11, 42, 133]);
    expect(notChecked).toContain(
      'db-2 got fewer words during the step "deleted first pod", because a write never returned. Give the command of --write a time limit.',
    );
  });

  sampledTest.each<[string, Json, string]>([
    ['db-0', { podManagementPolicy: 'Parallel' }, '-1 -2 -0 +1 +2 +0'],
    ['db-1', { podManagementPolicy: 'Parallel' }, '-0 -2 -1 +0 +1 +2'],
    ['db-5', { podManagementPolicy: 'Parallel', ordinals: { start: 5 } }, '-6 -7 -5 +6 +7 +5'],
    ['db-0', {}, '-1 -2 -0 +0 +1 +2'],
    ['db-0', { updateStrategy: { rollingUpdate: { partition: 1 } } }, '-0 -1 -2 +0 +1 +2'],
  ])('stops and starts the primary %s of a StatefulSet with %j in the order %s', async (primary, spec, order) => {
    const changes: string[] = [];
    // The primary refuses its first word of the step.
    let tries = 0;
    kubectl.write = ({ metadata }, word) => (metadata.name === primary && ++tries !== 2 ? kubectl.store(word) : 1);
    kubectl.cluster.onPod = ({ metadata }) => changes.push(metadata.name.replace('db-', '+'));
    kubectl.cluster.onGone = ({ metadata }) => changes.push(metadata.name.replace('db-', '-'));
    const { status } = await rehearse({ ...HARD, ...only('stop-and-start'), keep: true }, [statefulSet({ spec })]);
    expect([status, changes.slice(3).join(' ')]).toEqual([0, order]);
  });

  test('says so if no write fell into a step', async () => {
    kubectl.write = (_, word) => (kubectl.calls.at(-1)!.includes(word) ? kubectl.store(word) : 1);
    const { text, notChecked } = await rehearse({ ...HARD, ...only('delete-first-pod') });
    expect(notChecked).toContain('No write succeeded during the step "deleted first pod".');
    expect(text).toMatch(/deleted first pod +passed +4 s +no write +0 +4\.0 s/);
  });

  test('gives exit code 2 if it cannot open a shell for its writes', async () => {
    kubectl.complaintAbout = (call) => call.includes('--stdin') && NO_CONNECTION;
    expect((await rehearse(HARD)).status).toBe(2);
  });

  sampledTest.each<[string, (words: string[]) => string[]]>([
    ['oldest', (words) => words.slice(0, 10)],
    ['newest', (words) => words.slice(-10)],
    ['oldest and newest', (words) => [...words.slice(0, 5), ...words.slice(-5)]],
  ])('does not take a page of the %s words for an allowed loss', async (_, pageOf) => {
    kubectl.read = () => pageOf(kubectl.words);
    expect((await rehearse(LENIENT)).failure!.fix).toMatch(/^every pod prints exactly 10 words.*only one page/);
  });

  sampledTest.each([
    [{ replicas: 1 }, 'it has no second pod that could keep the data'],
    [{ volumeClaimTemplates: [] }, 'it has no volume claim templates'],
  ])('skips the lost disk of a StatefulSet with %j', async (spec, reason) => {
    const { steps } = await rehearse({ ...HARD, ...only('lost-disk') }, [statefulSet({ spec })]);
    expect(steps[4]).toMatchObject({
      result: 'skipped',
      notes: [`StatefulSet prod/db lost no disk, because ${reason}.`],
    });
  });

  test('says first which step --skip has left out', async () => {
    forgetWordsWith('PersistentVolumeClaim');
    const { status, text } = await rehearse({ ...HARD, skip: ['lost disk'] });
    expect([status, text.split('\n')[0]]).toEqual([0, 'The step "lost disk" was left out with --skip.']);
  });
});

describe('the stop of all pods', () => {
  const PARALLEL = { podManagementPolicy: 'Parallel' };
  const stop = (options: Partial<RehearseOptions>, spec: Json = PARALLEL) =>
    rehearse({ ...options, ...only('stop-and-start'), keep: true }, [statefulSet({ spec })]);

  /** Returns a function that prints each stop and start of a pod, with its seconds since the first stop. */
  function followPods(changeFirstPod?: (pod: Json) => unknown): () => string {
    const changes: string[] = [];
    let firstStop: number | undefined;
    const note = (sign: string, { metadata }: Json) =>
      changes.push(`${metadata.name.replace('db-', sign)}@${Math.round((performance.now() - firstStop!) / 1000)}`);
    kubectl.cluster.onGone = (pod) => {
      firstStop ??= performance.now();
      note('-', pod);
    };
    kubectl.cluster.onPod = (pod) => {
      if (firstStop === undefined) return;
      note('+', pod);
      if (pod.metadata.name === 'db-0') changeFirstPod?.(pod);
      else if (changeFirstPod) kubectl.cluster.find('Pod', 'db-0').status = pod.status;
    };
    return () => changes.join(' ');
  }

  function letFirstPodFoundCluster(): void {
    let onFirstPod: string[] = [];
    kubectl.cluster.onGone = ({ metadata }) => metadata.name === 'db-0' && (onFirstPod = [...kubectl.words]);
    kubectl.cluster.onPod = ({ metadata }) => metadata.name === 'db-0' && (kubectl.words = onFirstPod);
  }

  sampledTest.each<[Json, string]>([
    [PARALLEL, '-0@0 -1@4 -2@4 +0@4 +1@4 +2@4'],
    [{ ...PARALLEL, ordinals: { start: 5 } }, '-5@0 -6@4 -7@4 +5@4 +6@4 +7@4'],
    [{}, '-0@0 -1@4 -2@4 +0@4 +1@4 +2@4'],
    [{ ...PARALLEL, updateStrategy: { rollingUpdate: { partition: 1 } } }, '-0@0 -1@0 -2@0 +0@0 +1@0 +2@0'],
  ])('stops and starts several writers with %j at the seconds %s', async (spec, moments) => {
    const changes = followPods();
    expect([(await stop(HARD, spec)).status, changes()]).toEqual([0, moments]);
  });

  test.each([
    ['waits for its peers', 0, '-0@0 -1@4 -2@4 +0@4 +1@34 +2@34'],
    ['exits without its peers', 1, '-0@0 -1@4 -2@4 +0@4 +1@4 +2@4'],
  ])(
    'ends the head start of a first pod that %s, and passes it within a short time limit',
    async (_, restarts, moments) => {
      const changes = followPods(({ status }) => {
        status.conditions.pop();
        status.containerStatuses[0].restartCount = restarts;
      });
      expect([(await stop(HARD)).status, changes()]).toEqual([0, moments]);
    },
  );

  test('only notes that the other pods accept no write without the first', async () => {
    kubectl.write = (_, word) => (kubectl.cluster.find('Pod', 'db-0') ? kubectl.store(word) : 1);
    const { status, steps } = await stop(HARD);
    expect([status, steps[3].notes[1]]).toEqual([
      0,
      'The other pods acknowledged no write within 30 seconds, so db-0 may not have missed any.',
    ]);
  });

  test('fails a first pod that founds the cluster with stale data, and does not suggest allowing that', async () => {
    letFirstPodFoundCluster();
    const { status, failure, text } = await stop(HARD);
    expect(status).toBe(1);
    expect(failure!.message).toMatch(/db-0 lacks (\d\d), db-1 lacks \1 and db-2 lacks \1; \1 words are on no pod$/);
    expect(failure!.fix).toContain('a stale first pod is the likely cause');
    expect(text).not.toContain('--allow-lost-writes');
  });

  test.each([true, false])(
    'names the first pod for a peer that stays unready only if it is stale: %s',
    async (isStale) => {
      if (isStale) letFirstPodFoundCluster();
      const { onPod } = kubectl.cluster;
      kubectl.cluster.onPod = (pod) => {
        onPod?.(pod);
        if (pod.metadata.name === 'db-1' && kubectl.words.length > 0) pod.status.conditions.pop();
      };
      const { message, fix = '' } = (await stop({ ...HARD, timeout: '60' })).failure!;
      expect([message, fix.includes('a stale first pod')]).toEqual(['is running, but not ready', isStale]);
    },
  );

  test('finds a stale first pod although each other pod has refused its first word', async () => {
    letFirstPodFoundCluster();
    const refusing = new Set(['db-1', 'db-2']);
    kubectl.write = ({ metadata }, word) => (refusing.delete(metadata.name) ? 1 : kubectl.store(word));
    expect((await stop(HARD)).failure?.fix).toContain('a stale first pod is the likely cause');
  });

  test('names the stale first pod in a note if --allow-lost-writes excuses the loss', async () => {
    letFirstPodFoundCluster();
    const { status, text } = await stop(LENIENT);
    expect(status).toBe(0);
    expect(text).toMatch(/The server lost \d+ writes that db-1 and db-2 had acknowledged.*a stale first pod/);
  });

  test.each<[string, Partial<RehearseOptions>, string[]]>([
    ['together', DATA, ['db-0']],
    ['before their primary', HARD, ['db-1']],
    ['after the first pod', HARD, ['db-0', 'db-1', 'db-2']],
  ])(
    'keeps the PVCs of pods with whenScaled: Delete that stop %s, and restores that policy',
    async (_, options, writers) => {
      kubectl.write = ({ metadata }, word) => (writers.includes(metadata.name) ? kubectl.store(word) : 1);
      const gone: string[] = [];
      kubectl.cluster.onGone = ({ kind }) => gone.push(kind);
      const { status } = await stop(options, {
        ...PARALLEL,
        persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' },
      });
      const { whenScaled } = kubectl.cluster.find('StatefulSet', 'db').spec.persistentVolumeClaimRetentionPolicy;
      expect([status, gone, whenScaled]).toEqual([0, ['Pod', 'Pod', 'Pod'], 'Delete']);
    },
  );
});

describe('pods that hold different words', () => {
  const withoutSecondWord = () => kubectl.words.filter((_, i) => i !== 1);

  test.each([HARD, LENIENT])('fail at the time limit with %j, and get no advice to allow that', async (options) => {
    kubectl.read = (pod) => (pod === 'db-1' ? withoutSecondWord() : kubectl.words);
    const { status, failure, text } = await rehearse({ ...options, timeout: '60' });
    expect([status, failure!.step, failure!.timedOut]).toEqual([1, 'delete-first-pod', true]);
    expect(failure!.message).toMatch(
      /; db-0 lacks none, db-1 lacks 1 and db-2 lacks none; every word is on at least one pod$/,
    );
    expect(text).not.toContain('--allow-lost-writes');
  });

  test('pass with --allow-lost-writes once the last of them has dropped the word too', async () => {
    kubectl.read = (pod) => (pod === 'db-1' ? kubectl.words : withoutSecondWord());
    setTimeout(() => (kubectl.read = withoutSecondWord), 50_000);
    const { status, steps } = await rehearse({ ...LENIENT, ...only('delete-first-pod'), timeout: '100' });
    expect([status, steps[1].writes!.lost]).toEqual([0, 1]);
  });
});

describe('a pod that catches up late', () => {
  test.each([
    [20, []],
    [45, ['db-1 was ready, but needed 45 seconds to catch up with the accepted words.']],
  ])('passes after %d seconds with the notes %j', async (seconds, notes) => {
    let firstRead: number | undefined;
    kubectl.read = (pod) => {
      if (pod !== 'db-1') return kubectl.words;
      firstRead ??= Date.now();
      return Date.now() - firstRead < seconds * 1000 ? [] : kubectl.words;
    };
    const { status, steps } = await rehearse({ ...DATA, ...only(), timeout: '100' });
    expect([status, steps[0].notes.filter((note) => note.includes('catch up'))]).toEqual([0, notes]);
  });
});

describe('a write that used to work and now fails on every pod', () => {
  const CHECK_PVC = 'check that the server keeps all its data on a PVC';

  function breakWithFirstPod(read: typeof kubectl.read): void {
    kubectl.cluster.onGone = () => {
      kubectl.write = () => 32;
      kubectl.read = read;
    };
  }

  test.each<[string, typeof kubectl.read, string | undefined]>([
    ['are gone', () => [], `the words from before this step are gone from db-0, db-1 and db-2, so ${CHECK_PVC}`],
    [
      'are gone from one pod',
      (pod) => (pod === 'db-0' ? [] : kubectl.words),
      `the words from before this step are gone from db-0, so ${CHECK_PVC}`,
    ],
    [
      'cannot be read',
      () => 32,
      `--read fails on db-0, db-1 and db-2 too, and prints no word from before this step; if the table or other place of the words is gone, ${CHECK_PVC}`,
    ],
    ['are still there', () => kubectl.words, undefined],
  ])('gets the advice that fits if the old words %s', async (_, read, fix) => {
    breakWithFirstPod(read);
    const { status, failure } = await rehearse(DATA);
    expect([status, failure!.message, failure!.fix]).toEqual([
      1,
      'fails the command of --write, and so does every other pod',
      fix,
    ]);
  });

  test('has the lost words counted', async () => {
    breakWithFirstPod(() => []);
    expect((await rehearse(HARD)).steps[1].writes!.lostOlder).toBe(1);
  });
});

describe('a pod that stays unready', () => {
  const app = [...APP, object('Secret', 'login', { stringData: { key: 'tulip' } })];

  beforeEach(() => {
    kubectl.log = (pod) => `${pod} has refused tulip`;
    kubectl.cluster.onPod = ({ metadata: { name, uid }, status }) => {
      if (name !== 'db-1') return;
      status.conditions.pop();
      for (const [i, output] of ['connection refused', 'access denied for tulip\ncheck failed'].entries()) {
        const message = `Readiness probe failed: ${output}\n`;
        const failure = { reason: 'Unhealthy', involvedObject: { uid }, lastTimestamp: `${i}`, message };
        kubectl.cluster.put(object('Event', `probe-${i}`, failure));
      }
    };
  });

  test.each([
    [false, 'Readiness probe failed: access denied for [hidden] check failed'],
    [true, '[hidden]'],
  ])("has its probe's last failure in the progress once, with hideValues: %s", async (hideValues, shown) => {
    const { err } = await rehearse({ timeout: '90', hideValues }, app);
    expect(err.match(/\d+ s .*probe.*/g)).toEqual([
      `20 s  Pod prod/db-1 keeps failing a probe; the last failure was: ${shown}`,
    ]);
  });

  test('has its running init container named in the progress', async () => {
    kubectl.cluster.onPod = ({ status }) => {
      status.conditions.pop();
      status.phase = 'Pending';
      status.initContainerStatuses = [{ name: 'wait', restartCount: 0, state: { running: {} } }];
    };
    expect((await rehearse()).err).toContain('Pod prod/db-0 is starting, and waits for its init container wait\n');
  });

  test('has its events and its log printed after Ctrl-C, before the clean-up', async () => {
    setTimeout(() => process.listeners('SIGINT').at(-1)!('SIGINT'), 5200);
    const { status, err, failure } = await rehearse({}, app);
    expect([status, failure!.message, namespaces()]).toEqual([130, 'the rehearsal was interrupted', ['payments']]);
    expect(err).toMatch(
      /interrupted after 5 s.\n.*db-1 is running, but not ready[^]*access denied[^]*db-1 has refused \[hidden\][^]*Deleting what/,
    );
  });
});

describe('a Service', () => {
  const client = (labels: Json, ports: Json[] = []) =>
    object('Service', 'client', { spec: { selector: { app: 'db', ...labels }, ports } });
  const proxy = object('Deployment', 'proxy', {
    spec: {
      template: {
        metadata: { labels: { app: 'db', role: 'proxy' } },
        spec: { containers: [{ ports: [{ name: 'of-proxy' }] }] },
      },
    },
  });
  const WRONG_PORT = [
    { name: 'sql', port: 1 },
    { name: 'web', port: 2, targetPort: 'absent' },
  ];

  test('fails if one of its ports has no endpoint', async () => {
    const { failure } = await rehearse({ timeout: '300' }, [...APP, proxy, client({}, WRONG_PORT)]);
    expect(failure).toMatchObject({ message: 'has no ready endpoint for its port web', timedOut: false });
  });

  test('fails if no pod has its role after an update', async () => {
    const roles = ['master'];
    kubectl.cluster.onPod = (pod) => (pod.metadata.labels.role = roles.pop());
    const withImage = (image: string) => [statefulSet({ container: { image } }), client({ role: 'master' })];
    const { failure } = await rehearse(only(), withImage('db:1'), withImage('db:2'));
    expect(failure).toMatchObject({ step: 'stop-after-update', object: { name: 'client' } });
  });

  test('fails after the last step if no pod has ever had its role', async () => {
    kubectl.cluster.onPod = (pod) => (pod.metadata.labels.role = 'primary');
    const { status, failure } = await rehearse({}, [...APP, client({ role: 'master' })]);
    expect([status, failure!.step, failure!.object!.name]).toEqual([1, 'stop-and-start', 'client']);
    expect(failure!.excerpts[0].lines.slice(-2)).toEqual(['db-2 has role=primary', 'the selector has role=master']);
  });

  sampledTest.each<[string, Json[]]>([
    ['it had one after an earlier step', [...APP, client({ role: 'founder' })]],
    ['a single pod cannot have every role', [statefulSet({ spec: { replicas: 1 } }), client({ role: 'replica' })]],
    ['it selects the pods of Deployment prod/proxy', [...APP, proxy, client({ role: 'proxy' })]],
    [
      'it selects the pods of Deployment prod/proxy',
      [...APP, proxy, client({}, [{ port: 2, targetPort: 'of-proxy' }])],
    ],
    ['it selects a pod that does not exist yet', [...APP, client({ 'statefulset.kubernetes.io/pod-name': 'db-3' })]],
    ['it selects a pod that does not exist yet', [...APP, client({ 'apps.kubernetes.io/pod-index': '3' })]],
  ])('without an endpoint gets only a note if %s', async (reason, app) => {
    const roles = ['founder'];
    kubectl.cluster.onPod = (pod) => (pod.metadata.labels.role = roles.pop());
    const { status, steps } = await rehearse(only('delete-first-pod'), app);
    expect([status, steps[1].notes]).toEqual([
      0,
      [expect.stringContaining(`That is not a failure, because ${reason}.`)],
    ]);
  });
});

describe('a liveness probe', () => {
  const probed = [statefulSet({ container: { livenessProbe: { initialDelaySeconds: 30 } } }), HEADLESS];
  const after = (seconds: number, change: (pod: Json) => unknown) =>
    setTimeout(() => change(kubectl.cluster.find('Pod', 'db-1')), seconds * 1000);
  const restart = (pod: Json) => pod.status.containerStatuses[0].restartCount++;
  const kill = ({ metadata: { uid } }: Json) =>
    kubectl.cluster.put(
      object('Event', 'kill', { reason: 'Killing', involvedObject: { uid, fieldPath: 'spec.containers{server}' } }),
    );

  test('is outlasted once', async () => {
    const { status, steps } = await rehearse({ timeout: '300' }, probed);
    expect([status, steps.map(({ seconds }) => seconds! > 60)]).toEqual([0, [true, false, false, false]]);
  });

  sampledTest.each<[string, Json[], Json[] | undefined]>([
    ['start', probed, undefined],
    ['stop-after-update', APP, probed],
  ])('that kills the server after a minute fails the step %s', async (step, app, next) => {
    after(60, kill);
    const { failure } = await rehearse({ timeout: '300', ...only() }, app, next);
    expect(failure).toMatchObject({ step, message: 'has a container server that its liveness probe has killed' });
  });

  test('fails by its second restart if its events are missing', async () => {
    for (const seconds of [60, 120]) after(seconds, restart);
    expect((await rehearse({ timeout: '300' }, probed)).failure!.message).toBe(
      'has a container server that keeps restarting',
    );
  });

  test('has the words read again if a container restarts meanwhile', async () => {
    after(5, restart);
    after(5, () => (kubectl.words = []));
    expect((await rehearse({ ...DATA, ...only(), timeout: '70' }, probed)).failure!.fix).toMatch(
      /^the pod has lost data/,
    );
  });

  test('that needs longer than the time limit is named as not checked', async () => {
    const { status, notChecked } = await rehearse(DATA, probed);
    expect([status, notChecked]).toEqual([
      0,
      [
        'The liveness probe of the container server in StatefulSet prod/db was not checked, because it can take 1 min 4 s to fail. Pass --timeout 180 to check it.',
      ],
    ]);
  });
});

describe('a fault of the test cluster', () => {
  sampledTest.each([
    'get namespaces,',
    'apply',
    'patch',
    'get statefulsets',
    'exec',
    'get namespaces --selector',
    'delete namespaces',
  ])('does no harm if "%s" loses its connection once', async (start) => {
    let tries = 0;
    kubectl.complaintAbout = (call) => call.startsWith(start) && ++tries === 1 && NO_CONNECTION;
    const { status } = await rehearse({ ...DATA, ...only('stop-and-start') });
    expect([status, namespaces(), tries > 1]).toEqual([0, ['payments'], true]);
  });

  sampledTest.each([/^apply/, /^exec/, /put \$WORD/, /; list/, /^delete namespaces/])(
    'gives exit code 2 if %s never gets through',
    async (pattern) => {
      kubectl.complaintAbout = (call) => pattern.test(call) && NO_CONNECTION;
      expect((await rehearse({ ...DATA, ...only() })).status).toBe(2);
    },
  );

  sampledTest.each([
    ['delete Pod/', NO_CONNECTION, 2],
    ['apply', 'The StatefulSet "db" is invalid', 1],
  ])('does not make "%s" run twice after "%s"', async (start, complaint, status) => {
    kubectl.complaintAbout = (call) => call.startsWith(start) && complaint;
    expect((await rehearse()).status).toBe(status);
    expect(kubectl.calls.filter((call) => call.startsWith(start))).toHaveLength(1);
  });

  sampledTest.each(['10', '300'])(
    'gives exit code 2 if a pod fits on no node, with a time limit of %s seconds',
    async (timeout) => {
      kubectl.cluster.onPod = (pod) =>
        (pod.status = { conditions: [{ type: 'PodScheduled', reason: 'Unschedulable' }] });
      const { status, failure } = await rehearse({ timeout });
      expect([status, failure!.message]).toEqual([2, 'fits on no node']);
    },
  );
});

describe('a Secret that a named Job may create', () => {
  const app = [statefulSet({ container: { envFrom: [{ secretRef: { name: 'login' } }] } }), withPods('Job', 'setup')];

  test('is awaited, and its values are hidden in the report', async () => {
    setTimeout(() => kubectl.cluster.put(object('Secret', 'login', { data: { key: btoa('tulip') } })), 5000);
    kubectl.log = () => 'logged in with tulip';
    forgetWordsWith('Pod');
    const { steps, text } = await rehearse({ ...DATA, job: ['setup'] }, app);
    expect(steps[0]).toMatchObject({ result: 'passed', seconds: 7 });
    expect(text).toContain('logged in with [hidden]');
  });

  test('gives exit code 2 and the advice to supply it if the Job completes without it', async () => {
    const { status, failure } = await rehearse({ job: ['setup'] }, app);
    expect([status, failure!.timedOut]).toEqual([2, false]);
    expect(failure!.fix).toMatch(/^pass --with test-login.yaml/);
  });
});

describe('a step that reaches its time limit', () => {
  /** Lets each pod of the rolling restart need so many seconds until it is ready. */
  function restartTakes(secondsOf: (pod: string) => number, restartCount = 0): void {
    const started = new Set<string>();
    kubectl.cluster.updatesOnlyWhileReady = true;
    kubectl.cluster.onPod = ({ metadata: { name }, status }) => {
      if (!started.has(name)) return void started.add(name);
      const [ready, container] = [status.conditions.at(-1), status.containerStatuses[0]];
      Object.assign(container, { ready: false, restartCount });
      ready.status = 'False';
      setTimeout(() => ([ready.status, container.ready] = ['True', true]), secondsOf(name) * 1000);
    };
  }
  const restart = (timeout: string) => rehearse({ ...only('rolling-restart'), timeout });

  test.each([
    ['the pods need 70 seconds each', 70, '60', 1],
    ['the first pod has just been created', 35, '20', 2],
    ['the last pod is younger than the others were', 70, '200', 2],
  ])('when %s gives the exit code that fits what is known', async (_, seconds, timeout, status) => {
    restartTakes(() => seconds);
    expect((await restart(timeout)).status).toBe(status);
  });

  test('says that it has only run out of time, and names no pod', async () => {
    restartTakes(() => 35);
    const { result, failure, text } = await restart('100');
    expect([result, failure!.timedOut, failure!.object, failure!.excerpts]).toEqual([
      'not-finished',
      true,
      undefined,
      [],
    ]);
    expect(text).toContain(
      'At the time limit of the step "rolling restart", the step had only run out of time, and no pod had taken unusually long.\n' +
        '  Advice: run the rehearsal again with a higher --timeout.',
    );
  });

  test('still has time to read the words back if the pods were ready only just before it', async () => {
    let isCatchingUp = false;
    const { read } = kubectl;
    kubectl.cluster.onPod = ({ status }) => {
      const ready = status.conditions.pop();
      setTimeout(() => status.conditions.push(ready), 14_000);
      isCatchingUp = true;
      setTimeout(() => (isCatchingUp = false), 24_000);
    };
    kubectl.read = (...args) => (isCatchingUp ? [] : read(...args));
    expect((await rehearse({ ...DATA, ...only() })).status).toBe(0);
  });

  test('still blames a pod that takes much longer than the others', async () => {
    restartTakes((pod) => (pod === 'db-0' ? 1000 : 35));
    const { status, failure } = await restart('200');
    expect([status, failure!.object!.name, failure!.message]).toEqual([1, 'db-0', 'is running, but not ready']);
  });

  test('still blames a young pod whose container has crashed', async () => {
    restartTakes(() => 35, 1);
    const { status, failure } = await restart('20');
    expect([status, failure!.message]).toEqual([1, 'is not ready, and has restarted its container server']);
  });
});

test('a scale-up fails in the step "update" if the new members crash', async () => {
  kubectl.cluster.onPod = ({ metadata, status }) => {
    if (!['db-3', 'db-4'].includes(metadata.name)) return;
    status.conditions.pop();
    const lastState = { terminated: { exitCode: 255 } };
    const state = { waiting: { reason: 'CrashLoopBackOff' } };
    status.containerStatuses = [{ name: 'server', ready: false, restartCount: 4, state, lastState }];
  };
  const { status, failure } = await rehearse(only(), APP, [statefulSet({ spec: { replicas: 5 } }), HEADLESS]);
  expect([status, failure!.step, failure!.object!.name, failure!.message]).toEqual([
    1,
    'update',
    'db-3',
    'has a container server that ends again and again, the last time with exit code 255',
  ]);
});
