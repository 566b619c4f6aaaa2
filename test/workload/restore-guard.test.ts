import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as library from '../../src';
import {
  ClaimRetention,
  ClusterContext,
  Credentials,
  ImageList,
  PlatformDefaults,
  Postgres,
  StatefulWorkloadProps,
} from '../../src';
import { testOnLinux } from '../on-linux';
import { SCALED_ELSEWHERE, chart, db, mistakes, pod, refusal, set } from '../support';

const FIRST = { snapshot: 'snap-{ordinal}', ordinals: [0] };
const DIGEST = `sha256:${'a'.repeat(64)}`;
const SERVER = { storage: Size.gibibytes(1), credentials: Credentials.fromSecretName('password') };

function restored(props: StatefulWorkloadProps = {}, scope = chart(), options: library.RestoreClaimsOptions = FIRST) {
  const made = db(props, scope);
  made.workload.restoreClaims('data', options);
  return made;
}

const guardIn = (scope: Chart): any => pod(scope).initContainers[0];

describe('the guard of restoreClaims()', () => {
  test('is not in a complete snapshot, so that the stored ones still match', () => {
    const lines = library.IdentitySnapshot.complete(restored().chart).text.split('\n');
    const mounts = lines.map((line) => line.trim()).filter((line) => line.startsWith('mounted at'));
    expect(mounts).toEqual(['mounted at /data in main']);
  });

  test('is the first init container, and reads the volume without privileges', () => {
    const { workload, chart: scope } = restored();
    workload.addInitContainer({ name: 'prepare', image: 'example/db:1' });
    expect(pod(scope).initContainers.map(({ name }: any) => name)).toEqual(['check-restore', 'prepare']);
    expect(guardIn(scope)).toMatchObject({
      image: 'docker.io/library/busybox:1.38.0',
      volumeMounts: [{ name: 'data', mountPath: '/restored/data', readOnly: true }],
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        readOnlyRootFilesystem: true,
      },
    });
    expect(mistakes(workload)).toEqual([]);
  });

  testOnLinux.each<[string, string[], number]>([
    ['db-0', [], 1],
    ['db-0', ['lost+found'], 1],
    ['db-0', ['lost+found', '.snapshot'], 1],
    ['db-0', ['lost+found', 'pgdata'], 0],
    ['db-0', ['.hidden'], 0],
    ['db-1', [], 0],
    ['db-2', [], 1],
  ])('of the pods 0 and 2 ends in the pod %s with the entries %j with the code %d', (name, entries, code) => {
    const root = mkdtempSync(join(tmpdir(), 'guard-'));
    for (const entry of ['', ...entries]) mkdirSync(join(root, 'data', entry));
    const [shell, flag, script, ...args] = guardIn(restored({}, chart(), { ...FIRST, ordinals: [0, 2] }).chart).command;
    const env = { PATH: process.env.PATH, POD_NAME: name };
    const { status, stdout } = spawnSync(shell, [flag, script.replace('/restored/', './'), ...args], {
      cwd: root,
      env,
      encoding: 'utf8',
    });
    rmSync(root, { recursive: true });
    expect([status, stdout.includes(`The PVC data-${name} is empty`)]).toEqual([code, code === 1]);
  });

  test("is neither hit nor replaced by JSON patches of the user's init containers", () => {
    const { workload, chart: scope } = restored();
    const own = { name: 'prepare', image: 'example/db:1', securityContext: pod(scope).containers[0].securityContext };
    workload.statefulSet.addJsonPatch(
      JsonPatch.add('/spec/template/spec/initContainers', [own]),
      JsonPatch.add('/spec/template/spec/initContainers/0/workingDir', '/tmp'),
      JsonPatch.add('/spec/template/spec/volumes', [{ name: 'scratch', emptyDir: {} }]),
    );
    expect(pod(scope).initContainers.map(({ name, workingDir }: any) => [name, workingDir])).toEqual([
      ['check-restore', undefined],
      ['prepare', '/tmp'],
    ]);
    expect(pod(scope).volumes).toEqual([{ name: 'scratch', emptyDir: {} }]);
  });

  test.each<[string, number | undefined, string | undefined, number | undefined]>([
    ['a user', 1000, undefined, undefined],
    ['only the user of their image', undefined, undefined, 65534],
    ['a user from OpenShift', undefined, 'openshift', undefined],
  ])('states a user only if it needs one, when the pods have %s', (_, runAs, platform, runAsUser) => {
    const scope = chart();
    if (platform) scope.node.setContext(ClusterContext.PLATFORM, platform);
    const securityContext = runAs || platform ? undefined : { fsGroup: 1000 };
    restored({ runAs, securityContext, acknowledge: { 'run-as-user-known': 'the image has one' } }, scope);
    expect(guardIn(scope).securityContext.runAsUser).toBe(runAsUser);
  });

  test('is left out for a block device', () => {
    const { workload, container, chart: scope } = db();
    workload
      .claim('raw', { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK })
      .attach(container, '/dev/raw');
    workload.restoreClaims('raw', FIRST);
    expect(pod(scope).initContainers).toBeUndefined();
  });

  test('takes the mirror and the digest of PlatformDefaults, and is in the list of images', () => {
    const scope = chart();
    PlatformDefaults.of(scope).add({
      registry: 'mirror.example.com',
      imageDigests: { 'docker.io/library/busybox:1.38.0': DIGEST },
    });
    restored({}, scope);
    expect(guardIn(scope).image).toBe(`mirror.example.com/library/busybox:1.38.0@${DIGEST}`);
    expect(ImageList.of(scope).map(({ source }) => source)).toContain('docker.io/library/busybox:1.38.0');
  });

  test.each([
    [undefined, 'mirror.example.com'],
    ['own.example.com', 'own.example.com'],
  ])('of a server with the registry %s is pulled from %s', (registry, expected) => {
    const scope = chart();
    PlatformDefaults.of(scope).add({ registry: 'mirror.example.com' });
    new Postgres(scope, 'db', { ...SERVER, version: '17.10-trixie', registry }).workload.restoreClaims('data', FIRST);
    expect(guardIn(scope).image).toBe(`${expected}/library/busybox:1.38.0`);
  });
});

describe('startPods: false', () => {
  const held = (ordinals: number[]) => ({ ...FIRST, ordinals, startPods: false });

  test.each<[StatefulWorkloadProps, number[], number]>([
    [{}, [0], 0],
    [{}, [2, 1], 1],
    [{ ordinalsStart: 5 }, [7], 2],
  ])('with the props %j and the ordinals %j leaves %d replicas', (props, ordinals, replicas) => {
    expect(set(restored(props, chart(), held(ordinals)).chart).spec.replicas).toBe(replicas);
  });

  test('holds back the first pod of any call', () => {
    const { workload, chart: scope } = restored({}, chart(), held([1]));
    workload.restoreClaims('data', held([2]));
    expect(set(scope).spec.replicas).toBe(1);
  });

  test.each<[string, StatefulWorkloadProps]>([
    [
      'with whenScaled: DELETE Kubernetes would delete the PVCs of the stopped pods',
      { claimRetention: { whenScaled: ClaimRetention.DELETE }, acknowledge: { 'pvc-when-scaled-delete': 'a cache' } },
    ],
    [
      'the autoscaler would start the pods anyway',
      { replicas: undefined, autoscale: { min: 2, max: 4 }, acknowledge: SCALED_ELSEWHERE },
    ],
  ])('is refused if %s', (reason, props) => {
    expect(refusal(restored(props, chart(), held([0])).chart)).toContain(reason);
  });

  const SERVERS = [
    ['Postgres', '17.10-trixie'],
    ['Redis', '8.10.2'],
    ['MariaDb', '11.8.3'],
    ['MySql', '8.4.6'],
    ['Etcd', '3.6.4'],
    ['Kafka', '4.1.0'],
    ['Nats', '2.12.0'],
    ['ZooKeeper', '3.9.4'],
  ] as const;

  describe.each(SERVERS)('of a %s', (name, version) => {
    test.each([1, 3])('with %d replicas adds no finding, and its removal is no hazard', (replicas) => {
      const [plain, first, second] = [undefined, false, true].map((startPods) => {
        const props = { ...SERVER, version, replicas: name === 'MariaDb' ? 1 : replicas };
        const { workload } = new (library[name] as any)(chart(), 'db', props);
        if (startPods !== undefined) workload.restoreClaims('data', { ...FIRST, startPods });
        return workload as library.StatefulWorkload;
      });
      const idsOf = (workload: library.StatefulWorkload): string[] => mistakes(workload).map(({ ruleId }) => ruleId);
      expect(idsOf(plain)).toEqual(expect.arrayContaining([...idsOf(first), ...idsOf(second)]));
      const [before, after] = [first, second].map(({ statefulSet }) => [statefulSet.toJson()]);
      const { changes } = new library.ManifestDiff().compareObjects(before, after);
      expect(changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')).toEqual([]);
    });
  });

  test.each([
    ['a quorum', library.Members.quorum({ bootstrapTogether: true })],
    ['shards', library.Members.sharded({ copies: 2 })],
  ])('adds no finding for %s', (_, members) => {
    const idsOf = (startPods: boolean): string[] =>
      mistakes(restored({ members }, chart(), { ...FIRST, startPods }).workload).map(({ ruleId }) => ruleId);
    expect(idsOf(true)).toEqual(expect.arrayContaining(idsOf(false)));
  });
});
