import { spawnSync } from 'child_process';
import {
  HEADLESS,
  type PodParts,
  type SetParts,
  cluster,
  event,
  livePod,
  object,
  planOf,
  statefulSet,
  withPods,
} from './fixtures';
import { ObjectSet } from '../../src/model/objects/object-set';
import type { Json } from '../../src/model/values/json';
import { type DeadEnd, DeadEndTimer, deadEndsIn } from '../../src/rehearse/checks/dead-ends';
import type { Problem } from '../../src/rehearse/checks/live';
import { PodHistory } from '../../src/rehearse/checks/order';
import { type Effect, outcomeOf, restartsIn } from '../../src/rehearse/checks/outcome';
import { pendingIn } from '../../src/rehearse/checks/pending';
import { ReadBack } from '../../src/rehearse/checks/read-back';
import {
  answerOf,
  ephemeralContainer,
  faultOfCommand,
  shellCommand,
  wordOf,
  writeLoop,
} from '../../src/rehearse/checks/words';
import { longestPause, secondsBetweenWrites } from '../../src/rehearse/checks/write-pace';

const NAMES = ['db-0', 'db-1', 'db-2'];
const EMPTY = new ObjectSet([]);

const versionOf = (parts?: SetParts, others: Json[] = [HEADLESS]) =>
  planOf([statefulSet(parts), ...others], { jobs: ['setup'], deployments: ['proxy'] }).versions[0];
const sentences = (problems: readonly Problem[]) => problems.map((each) => `${each.object.name} ${each.message}`);
/** Three ready pods, of which the named ones differ. */
const pods = (changed: Record<string, PodParts> = {}) => NAMES.map((name) => livePod(name, changed[name]));

describe('a step waits', () => {
  test('for nothing if all pods are ready, up to date and in their Services', () => {
    expect(pendingIn(versionOf(), cluster(pods()))).toEqual([]);
  });

  const slice = (endpoints: Json[]) =>
    object('EndpointSlice', 'db', { metadata: { labels: { 'kubernetes.io/service-name': 'db' } }, endpoints });
  const unread = object('StatefulSet', 'db', {
    metadata: { generation: 3 },
    status: { observedGeneration: 2, updateRevision: 'current' },
  });
  test.each<[string, ObjectSet]>([
    ['db-1 is running, but not ready', cluster(pods({ 'db-1': { ready: false } }).slice(0, 2))],
    ['db-0 is stopping', cluster(pods({ 'db-0': { stopping: true } }))],
    ['db-2 has not been created', cluster(pods().slice(0, 2))],
    ['db-1 has not been replaced', cluster(pods({ 'db-1': { revision: 'old' } }))],
    ['db has a change that its controller has not seen yet', cluster(pods(), [unread])],
    ['db-3 has not stopped', cluster([...pods(), livePod('db-3')])],
    [
      'db-0 is not a ready endpoint of the Service db',
      cluster(pods(), [slice([{ targetRef: { uid: 'earlier db-0' } }])]),
    ],
    [
      'db-0 is not a ready endpoint of the Service db',
      cluster(pods(), [slice([{ targetRef: { uid: 'db-0' }, conditions: { ready: false } }])]),
    ],
  ])('while %s', (sentence, live) => {
    expect(sentences(pendingIn(versionOf(), live))[0]).toBe(sentence);
  });

  test('for no pod below a partition to be replaced', () => {
    const version = versionOf({ spec: { updateStrategy: { rollingUpdate: { partition: 1 } } } });
    expect(pendingIn(version, cluster(pods({ 'db-0': { revision: 'old' } })))).toEqual([]);
  });

  test('for a Deployment that the user has named to be available', () => {
    const version = versionOf({}, [HEADLESS, withPods('Deployment', 'proxy')]);
    const withAvailable = (availableReplicas?: number) => {
      const status = { observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas };
      return cluster(pods(), [
        object('Deployment', 'proxy', { metadata: { generation: 1 }, spec: { replicas: 1 }, status }),
      ]);
    };
    expect(sentences(pendingIn(version, withAvailable()))).toEqual(['proxy does not have all its pods available']);
    expect(pendingIn(version, withAvailable(1))).toEqual([]);
  });

  test('for a Job to complete', () => {
    const version = versionOf({}, [HEADLESS, withPods('Job', 'setup')]);
    const complete = object('Job', 'setup', { status: { conditions: [{ type: 'Complete', status: 'True' }] } });
    expect(sentences(pendingIn(version, cluster(pods(), [object('Job', 'setup')])))).toEqual([
      'setup has not completed',
    ]);
    expect(pendingIn(version, cluster(pods(), [complete]))).toEqual([]);
  });
});

describe('waiting cannot help', () => {
  const waiting = (reason: string, restartCount = 0): PodParts => ({
    ready: false,
    container: { restartCount, state: { waiting: { reason } }, lastState: { terminated: { exitCode: 3 } } },
  });
  const unschedulable: PodParts = {
    status: { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] },
  };
  const found = (live: ObjectSet, version = versionOf(), before = EMPTY) =>
    deadEndsIn(version, live, before).map((each) => `${sentences([each])} after ${each.graceSeconds} s`);
  const first = (parts: PodParts, others?: Json[]) => cluster([livePod('db-0', parts)], others);

  test.each<[string, ObjectSet]>([
    ['db-0 has a container server that cannot pull its image after 0 s', first(waiting('InvalidImageName'))],
    ['db-0 has a container server that cannot pull its image after 30 s', first(waiting('ImagePullBackOff'))],
    ['db-0 has a container server that cannot be created after 15 s', first(waiting('CreateContainerConfigError'))],
    [
      'db-0 has a container server that ends again and again, the last time with exit code 3 after 0 s',
      first(waiting('CrashLoopBackOff', 4)),
    ],
    ['db-0 fits on no node after 30 s', first(unschedulable)],
    ['db cannot create a pod, because the API server rejects it after 10 s', first({}, [event('db', 'FailedCreate')])],
  ])('if %s', (sentence, live) => {
    expect(found(live)).toEqual([sentence]);
  });

  const provisioning = object('PersistentVolumeClaim', 'data-db-0', {
    metadata: { annotations: { 'volume.kubernetes.io/storage-provisioner': 'csi' } },
    status: { phase: 'Pending' },
  });
  test.each<[string, ObjectSet]>([
    ['a container has crashed only three times', first(waiting('CrashLoopBackOff', 3))],
    [
      'a peer of a crashing pod is still starting',
      cluster([
        livePod('db-0', waiting('CrashLoopBackOff', 9)),
        livePod('db-1', { ready: false, status: { phase: 'Pending' } }),
      ]),
    ],
    ['an autoscaler adds a node', first(unschedulable, [event('db-0', 'TriggeredScaleUp')])],
    ['a volume is being created', first(unschedulable, [provisioning])],
    [
      'a pod was rejected once, and the next one waits for its turn',
      first({ ready: false }, [event('db', 'FailedCreate')]),
    ],
  ])('unless %s', (_, live) => {
    expect(found(live)).toEqual([]);
  });

  test('unless the controller cannot create a pod because its PVC is being deleted', () => {
    expect(found(cluster(pods().slice(1), [event('db', 'FailedCreate')]), versionOf(), cluster(pods()))).toEqual([]);
  });

  test('unless the restarts belong to an earlier step', () => {
    expect(found(first(waiting('CrashLoopBackOff', 5)), versionOf(), first(waiting('CrashLoopBackOff', 2)))).toEqual(
      [],
    );
  });

  test('if a Job has failed, or the headless Service selects other pods', () => {
    const failed = object('Job', 'setup', { status: { conditions: [{ type: 'Failed', status: 'True' }] } });
    const stray = object('Service', 'db', { spec: { selector: { app: 'bd' } } });
    expect(found(cluster(pods(), [failed]), versionOf({}, [stray, withPods('Job', 'setup')]))).toEqual([
      'db-0 can never be in its Service db, whose selector does not match its labels after 0 s',
      'setup has failed after 0 s',
    ]);
  });

  test('if a Deployment keeps crashing although the servers are ready', () => {
    const version = versionOf({}, [HEADLESS, withPods('Deployment', 'proxy')]);
    const crashing = livePod('proxy-1', waiting('CrashLoopBackOff', 4));
    crashing.metadata.ownerReferences = [{ kind: 'ReplicaSet', name: 'proxy-abc' }];
    const others = [crashing, object('Deployment', 'proxy', { spec: { selector: { matchLabels: { app: 'proxy' } } } })];
    expect(found(cluster(pods(), others), version)).toEqual([
      expect.stringMatching(/^proxy-1 .* ends again and again/),
    ]);
    expect(found(cluster(pods().slice(0, 2), others), version)).toEqual([]);
  });

  test('once a state has lasted without a break', () => {
    const timer = new DeadEndTimer();
    const state = [{ key: 'a', graceSeconds: 10 } as DeadEnd];
    const seen: Array<[DeadEnd[], number]> = [
      [state, 0],
      [[], 9],
      [state, 10],
      [state, 19],
      [state, 20],
    ];
    expect(seen.map(([deadEnds, now]) => timer.firstLasting(deadEnds, now)?.key)).toEqual([
      undefined,
      undefined,
      undefined,
      undefined,
      'a',
    ]);
  });
});

describe('after a step', () => {
  const NEW = Object.fromEntries(NAMES.map((name) => [name, { uid: `new ${name}` }]));

  /** Turns `-2 +2 !2` into the changes in which db-2 stops, is created, and becomes ready. With `x2`, it is gone. */
  function historyOf(changes: string): PodHistory {
    const history = new PodHistory();
    for (const [sign, ordinal] of changes.split(' ').filter(Boolean)) {
      const name = `db-${ordinal}`;
      const parts = '-x'.includes(sign) ? { stopping: true } : { ...NEW[name], ready: sign === '!' };
      history.add({ type: { '+': 'ADDED', 'x': 'DELETED' }[sign] ?? 'MODIFIED', object: livePod(name, parts) });
    }
    return history;
  }

  function outcome(order: Effect['order'], changes: string, after = cluster(pods(NEW)), spec: Json = {}) {
    const [set] = versionOf({ spec }).sets;
    const mayReplace = order === 'update' ? set.updatedPods : set.pods;
    const { problems, notes } = outcomeOf(
      set,
      { mayReplace, order },
      { before: cluster(pods()), after, history: historyOf(changes) },
    );
    return [...sentences(problems), ...notes];
  }

  const RECREATE = { updateStrategy: { type: 'Recreate' } };

  test.each<[Effect['order'], string, Json, string[]]>([
    ['start', '+0 !0 +1 !1 +2 !2', {}, []],
    ['start', '+0 !0 +1 +2 !1 !2', {}, ['db-2 was created before db-1 was ready']],
    ['start', '+0 +1 +2 !2 !1 !0', { podManagementPolicy: 'Parallel' }, []],
    ['update', '-2 +2 !2 -1 +1 !1 -0 +0 !0', {}, []],
    [
      'update',
      '-2 +2 -1 !2 +1 !1 -0 +0 !0',
      { podManagementPolicy: 'Parallel' },
      ['db-1 was stopped before the new db-2 was ready'],
    ],
    ['update', '-2 -1 +2 +1 !2 !1 -0 +0 !0', { updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } }, []],
    [
      'update',
      '-2 +2 !2 -1 +1 !1 -0 +0 !0',
      { updateStrategy: { rollingUpdate: { partition: 1 } } },
      ['db-0 was replaced, although this step should have left it running'],
    ],
    ['update', '-0 -1 -2 x1 x0 x2 +0 !0 +1 !1 +2 !2', RECREATE, []],
    ['update', '-0 -1 -2 x1 x0 x2 +2 +0 +1 !2 !0 !1', { ...RECREATE, podManagementPolicy: 'Parallel' }, []],
    ['update', '-0 -1 -2 x1 x0 +0 x2 !0 +1 !1 +2 !2', RECREATE, ['db-0 was created before the old db-2 was gone']],
    ['update', '-0 -1 -2 x1 x0 x2 +0 +1 !0 !1 +2 !2', RECREATE, ['db-1 was created before db-0 was ready']],
    ['start', '+0 !0', {}, ['The order of the pods of StatefulSet prod/db could not be observed.']],
  ])('the %s %s of a StatefulSet with %j gives %j', (order, changes, spec, expected) => {
    expect(outcome(order, changes, undefined, spec)).toEqual(expected);
  });

  test('a pod must have the PVC that it had before', () => {
    const another = object('PersistentVolumeClaim', 'data-db-1', { metadata: { uid: 'another' } });
    expect(outcome(undefined, '', cluster(pods(), [another]))).toEqual([
      'db-1 has a new PVC data-db-1 in place of the one with its data',
    ]);
  });

  test('the report says which new pods have their old IP address', () => {
    const after = cluster(pods({ 'db-0': { uid: 'new', status: { podIP: 'address of db-0' } } }));
    expect(outcome(undefined, '', after)).toEqual([
      'db-0 kept its IP address, so this step does not show that the server copes with new ones.',
    ]);
  });

  test('the restarts of this step are counted, also those of pods that are gone', () => {
    const restarted = (name: string, restartCount: number, uid = name) =>
      livePod(name, { uid, container: { restartCount } });
    const before = cluster([restarted('db-0', 2), restarted('db-1', 1)]);
    const seen = [restarted('db-0', 3), restarted('db-0', 2, 'new'), restarted('db-1', 1)];
    expect(restartsIn(seen, before)).toEqual([{ namespace: 'prod', pod: 'db-0', container: 'server', count: 3 }]);
  });
});

describe('the words', () => {
  const POD = { kind: 'Pod', namespace: 'prod', name: 'db-0' };
  const [OLD, NEW] = ['alphaalphaaa', 'bravobravooo'];
  function problemsWith(stdout: string, exitCode = 0): Problem[] {
    const expected = {
      older: [{ word: OLD, step: 'first start' }],
      during: [],
      after: [{ word: NEW, step: 'update' }],
    };
    const readBack = new ReadBack([POD], expected, new Set([OLD, NEW]));
    readBack.add(POD, { stdout, stderr: `${OLD} ${NEW}`, exitCode, hasStarted: true }, 0);
    return readBack.problems;
  }

  test('consist of lower-case letters', () => {
    expect(wordOf(Uint8Array.from([0, 25, 26, 255]))).toBe('azav');
  });

  test('are given only to the writing command', () => {
    expect(shellCommand('put $WORD', 'alpha')[2]).toBe(
      "{ echo 'rehearse: the shell has started'; export WORD=alpha; put $WORD\n}",
    );
    expect(shellCommand('list')[2]).toBe("{ echo 'rehearse: the shell has started'; list\n}");
  });

  test('count only on the standard output, whatever the exit code is', () => {
    expect(problemsWith(`["${NEW}","${OLD}"]`, 1)).toEqual([]);
    expect(problemsWith(`key${NEW}${OLD}s`)).toEqual([]);
    expect(problemsWith(NEW)[0]).toMatchObject({
      message: 'does not print 1 of 2 words that the server had accepted: alphaalphaaa (first start)',
      fix: 'the pod has lost data, so check that the server keeps all its data on a PVC',
    });
  });

  test.each([
    ['absent-client put $WORD', 'does not have a program that the command of --write calls'],
    ['absent-client put $WORD | grep -x 1', 'does not have a program that the command of --write calls'],
    ['echo "$WORD', 'has a shell that cannot parse the command of --write'],
    ['true\nif echo $WORD', 'has a shell that cannot parse the command of --write'],
    ['echo "table $WORD: not found" >&2; exit 2 # a comment', undefined],
  ])('are not written again if a real shell shows that the command %j can never work', (command, message) => {
    const [shell, ...args] = shellCommand(command, 'alpha');
    const { status, stdout, stderr } = spawnSync(shell, args, { encoding: 'utf8' });
    expect(faultOfCommand('--write', answerOf({ exitCode: status!, stdout, stderr }))?.message).toBe(message);
  });

  test.each([
    ['error: connection reset by peer', true],
    ['client: connection reset by peer\ncommand terminated with exit code 1', undefined],
  ])('do not count as lost if the read only prints %j', (stderr, isOfSetup) => {
    const readBack = new ReadBack([POD], { older: [{ word: OLD, step: '' }], during: [], after: [] }, new Set([OLD]));
    readBack.add(POD, { stdout: '', stderr, exitCode: 1, hasStarted: true }, 0);
    expect([readBack.missingWords.lost, readBack.problems[0].isOfSetup]).toEqual([undefined, isOfSetup]);
  });

  test('are acknowledged one by one by a real shell, whatever the command reads, prints or exits with', () => {
    const [shell, ...args] = writeLoop(`cat; echo "$WORD 0"; [ "$WORD" = 'good' ] || exit 3 # a comment`);
    const { stdout } = spawnSync(shell, args, { encoding: 'utf8', input: 'bad\ngood\n' });
    expect(stdout).toBe('rehearse: the shell has started\nbad 3\ngood 0\n');
  });

  test('are written more and more slowly in a long step, and the accepting pods share that pace', () => {
    expect([0, 249, 250, 1000].map((words) => secondsBetweenWrites(words, 1))).toEqual([0.2, 0.2, 0.4, 3.2]);
    expect([1, 3].map((accepting) => secondsBetweenWrites(0, accepting))).toEqual([0.2, 0.6]);
    expect(longestPause([1, 1.2, 8.44, 9])).toBe(7.2);
  });

  test('come from a shell that has said that it started', () => {
    const ended = (stdout: string) => answerOf({ stdout, stderr: '', exitCode: 1 });
    expect(ended('rehearse: the shell has started\nalpha')).toMatchObject({ hasStarted: true, stdout: 'alpha' });
    expect(ended('OCI runtime exec failed').hasStarted).toBe(false);
  });

  test("can be written by an ephemeral container with the server's variables, mounts and restrictions", () => {
    const securityContext = { allowPrivilegeEscalation: false };
    const server = {
      name: 'server',
      env: [
        { name: 'A', value: '1' },
        { name: 'CPUS', valueFrom: { resourceFieldRef: {} } },
      ],
      volumeMounts: [{ name: 'tls' }, { name: 'file', subPath: 'a' }],
      securityContext,
    };
    const pod = (ofPod: Json) => ({ spec: { containers: [{ name: 'proxy' }, server], securityContext: ofPod } });
    const { env, volumeMounts, ...rest } = ephemeralContainer(
      pod({ runAsNonRoot: true, runAsUser: 7 }),
      'server',
      'curl:8',
    );
    expect([env, volumeMounts, rest.securityContext]).toEqual([
      [{ name: 'A', value: '1' }],
      [{ name: 'tls' }],
      securityContext,
    ]);
    expect(ephemeralContainer(pod({ runAsNonRoot: true }), 'server', 'curl:8').securityContext.runAsUser).toBe(65534);
  });
});
