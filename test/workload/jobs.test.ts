import { ApiObject, App, Chart, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import {
  FastApp,
  type JobOptions,
  Keep,
  PlatformDefaults,
  ProjectedSource,
  ProjectedVolume,
  type StatefulWorkload,
  type StatefulWorkloadProps,
} from '../../src';
import { type WorkloadUnderTest, chart, db, mistakes, refusal, rendered, set } from '../support';

const SETUP: JobOptions = { command: ['setup'] };

function withJob(options: JobOptions = {}, props: StatefulWorkloadProps = {}, scope = chart()): WorkloadUnderTest {
  const made = db(props, scope);
  made.workload.addJob('setup', { ...SETUP, ...options });
  return made;
}

const jobOf = (scope: Chart) => Testing.synth(scope).find(({ kind }) => kind === 'Job');
const podOf = (scope: Chart) => jobOf(scope).spec.template.spec;

describe('the Job of addJob()', () => {
  test('has the image, user and security settings of the workload, and none of its PVCs, spreading or selector labels', () => {
    const { chart: scope, workload } = withJob();
    const { metadata, spec } = jobOf(scope);
    expect(metadata.name).toMatch(/^db-setup-[0-9a-f]{5}$/);
    expect(metadata.namespace).toBe('prod');
    expect(spec).toEqual({
      activeDeadlineSeconds: 1800,
      backoffLimit: 2147483647,
      template: {
        metadata: { labels: { 'app.kubernetes.io/name': 'db-setup', 'cdk8s-stateful.dev/job-of': 'db' } },
        spec: {
          automountServiceAccountToken: false,
          enableServiceLinks: false,
          restartPolicy: 'OnFailure',
          securityContext: {
            fsGroup: 1000,
            fsGroupChangePolicy: 'OnRootMismatch',
            runAsGroup: 1000,
            runAsNonRoot: true,
            runAsUser: 1000,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          containers: [
            {
              name: 'main',
              image: 'example/db:1',
              command: ['setup'],
              resources: { requests: { cpu: '50m', memory: '64Mi' } },
              securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
            },
          ],
        },
      },
    });
    expect(mistakes(workload)).toEqual([]);
  });

  test('leaves the StatefulSet as it is', () => {
    expect(set(withJob().chart)).toEqual(set(db().chart));
  });

  test('follows a node choice that is declared later, but not an affinity to other pods', () => {
    const scope = chart();
    const dockerRegistryAuth = kplus.Secret.fromSecretName(scope, 'Pull', 'pull');
    const { workload } = withJob({}, { nodeSelector: { pool: 'db' }, dockerRegistryAuth }, scope);
    workload.scheduling.attract(kplus.Node.labeled(kplus.NodeLabelQuery.is('disk', 'ssd')));
    workload.scheduling.tolerate(kplus.Node.tainted(kplus.NodeTaintQuery.exists('db')));
    workload.scheduling.separate(workload);
    const { nodeSelector, affinity, tolerations, imagePullSecrets } = podOf(scope);
    expect([nodeSelector, Object.keys(affinity), tolerations, imagePullSecrets]).toEqual([
      { pool: 'db' },
      ['nodeAffinity'],
      [{ key: 'db', operator: 'Exists' }],
      [{ name: 'pull' }],
    ]);
  });

  test('gets the PlatformDefaults, without those pod labels that the selector has', () => {
    const scope = chart();
    PlatformDefaults.of(scope).add({
      labels: { team: 'a' },
      podLabels: { 'team': 'a', 'app.kubernetes.io/instance': 'db' },
      podAnnotations: { note: 'b' },
      helperPriorityClassName: 'low',
      helperResources: { memory: { request: Size.mebibytes(32), limit: Size.mebibytes(48) } },
      readOnlyRootFilesystem: true,
      imageDigests: { 'example/db:1': `sha256:${'a'.repeat(64)}` },
    });
    const { metadata, spec } = jobOf(withJob({}, {}, scope).chart);
    expect(metadata.labels.team).toBe('a');
    expect(spec.template.metadata).toEqual({
      annotations: { note: 'b' },
      labels: { 'team': 'a', 'app.kubernetes.io/name': 'db-setup', 'cdk8s-stateful.dev/job-of': 'db' },
    });
    expect(spec.template.spec).toMatchObject({
      priorityClassName: 'low',
      containers: [
        {
          image: `example/db:1@sha256:${'a'.repeat(64)}`,
          resources: { limits: { memory: '48Mi' }, requests: { cpu: '50m', memory: '32Mi' } },
          securityContext: { readOnlyRootFilesystem: true },
          volumeMounts: [{ name: 'tmp-main', mountPath: '/tmp' }],
        },
      ],
    });
  });

  test('runs its init containers in order, each with the same defaults', () => {
    const { chart: scope } = withJob({
      deadline: Duration.millis(90_500),
      initContainers: [
        { args: ['one'] },
        { image: 'tool:2', securityContext: { capabilities: { add: [kplus.Capability.NET_BIND_SERVICE] } } },
      ],
    });
    expect(jobOf(scope).spec.activeDeadlineSeconds).toBe(91);
    expect(podOf(scope).initContainers).toMatchObject([
      { name: 'step-1', image: 'example/db:1', args: ['one'] },
      {
        name: 'step-2',
        image: 'tool:2',
        securityContext: { capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] } },
      },
    ]);
  });

  test('gets a token if it has a ServiceAccount of its own', () => {
    const scope = chart();
    const serviceAccount = new kplus.ServiceAccount(scope, 'Account', { metadata: { name: 'setup' } });
    expect(podOf(withJob({ serviceAccount }, {}, scope).chart)).toMatchObject({
      serviceAccountName: 'setup',
      automountServiceAccountToken: true,
    });
  });
});

test.each([
  ['App', App],
  ['FastApp', FastApp],
])('with an %s, the Job is listed after the ConfigMaps and Secrets that it reads', (_, AppClass) => {
  const app = new AppClass();
  const { workload, chart: scope } = db({}, new Chart(app, 'test', { namespace: 'prod' }));
  const config = new kplus.ConfigMap(scope, 'Config', { data: { a: '1' } });
  const secret = new kplus.Secret(scope, 'Secret', { stringData: { b: '2' } });
  workload.addJob('setup', { ...SETUP, envFrom: [kplus.Env.fromConfigMap(config), kplus.Env.fromSecret(secret)] });
  expect(app.synthYaml().match(/(?<=^kind: )(ConfigMap|Secret|Job)$/gm)).toEqual(['ConfigMap', 'Secret', 'Job']);
});

describe.each([
  ['App', App],
  ['FastApp', FastApp],
])('with an %s, a ConfigMap that the Job reads', (_, AppClass) => {
  type Depend = (config: kplus.ConfigMap, workload: StatefulWorkload, job: ApiObject) => void;

  function synthesize(depend: Depend) {
    const app = new AppClass();
    const { workload, chart: scope } = db({}, new Chart(app, 'test', { namespace: 'prod' }));
    const config = new kplus.ConfigMap(new Construct(scope, 'Group'), 'Config', { data: { a: '1' } });
    depend(config, workload, workload.addJob('setup', { ...SETUP, envFrom: [kplus.Env.fromConfigMap(config)] }));
    const order = app.synthYaml().match(/(?<=^kind: )(ConfigMap|Job)$/gm);
    return { order, warnings: mistakes(workload).map(({ ruleId }) => ruleId) };
  }

  test.each<[string, Depend]>([
    ['it depends on the workload', (config, workload) => config.node.addDependency(workload)],
    ['it depends on the Job', (config, _workload, job) => config.node.addDependency(job)],
    ['its scope depends on the workload', (config, workload) => config.node.scope!.node.addDependency(workload)],
    [
      'it depends on the workload through another object',
      (config, workload) => {
        const account = new kplus.ServiceAccount(Chart.of(workload), 'Between');
        account.node.addDependency(workload);
        config.node.addDependency(account);
      },
    ],
  ])('stays after the Job, with a warning, if %s', (_case, depend) => {
    expect(synthesize(depend)).toEqual({ order: ['Job', 'ConfigMap'], warnings: ['job-before-source'] });
  });

  test('comes before the Job if it depends only on the StatefulSet', () => {
    expect(synthesize((config, workload) => config.node.addDependency(workload.statefulSet))).toEqual({
      order: ['ConfigMap', 'Job'],
      warnings: [],
    });
  });
});

describe('the name of the Job', () => {
  const nameOf = (made: WorkloadUnderTest) => jobOf(made.chart).metadata.name;
  const mounted = (volume: kplus.Volume): JobOptions => ({ volumeMounts: [{ path: '/setup', volume }] });

  test('changes with the command and with a patch, but not with the replicas or the deadline', () => {
    const patched = db();
    patched.workload.addJob('setup', SETUP).addJsonPatch(JsonPatch.add('/spec/template/spec/hostname', 'other'));
    const names = [withJob(), withJob({ command: ['other'] }), patched].map(nameOf);
    expect(new Set(names).size).toBe(3);
    expect(nameOf(withJob({ deadline: Duration.hours(1) }, { replicas: 5 }))).toBe(names[0]);
  });

  test.each<[string, (scope: Chart, map: kplus.IConfigMap) => JobOptions]>([
    ['a volume', (scope, map) => mounted(kplus.Volume.fromConfigMap(scope, 'Volume', map))],
    [
      'a projected volume',
      (scope, map) =>
        mounted(ProjectedVolume.fromSources(scope, 'Volume', 'all', { sources: [ProjectedSource.fromConfigMap(map)] })),
    ],
    ['envFrom', (_, map) => ({ envFrom: [kplus.Env.fromConfigMap(map)] })],
    ['a variable', (_, map) => ({ envVariables: { A: kplus.EnvValue.fromConfigMap(map, 'a') } })],
    ['an init container', (_, map) => ({ initContainers: [{ args: ['a'], envFrom: [kplus.Env.fromConfigMap(map)] }] })],
  ])('changes with a ConfigMap that is declared later and read through %s', (_, use) => {
    const nameWith = (data: object) => {
      const scope = chart();
      const made = withJob(use(scope, kplus.ConfigMap.fromConfigMapName(scope, 'Named', 'script')), {}, scope);
      new ApiObject(scope, 'Script', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'script' }, data });
      return nameOf(made);
    };
    expect(nameWith({ a: '1', b: '2' })).toBe(nameWith({ b: '2', a: '1' }));
    expect(nameWith({ a: '1' })).not.toBe(nameWith({ a: '2' }));
  });

  test('does not depend on a Secret, whose value could be guessed from it', () => {
    const nameWith = (password: string) => {
      const scope = chart();
      const secret = new kplus.Secret(scope, 'Secret', { metadata: { name: 'login' }, stringData: { password } });
      return nameOf(withJob(mounted(kplus.Volume.fromSecret(scope, 'Volume', secret)), {}, scope));
    };
    expect(nameWith('one')).toBe(nameWith('two'));
  });
});

describe('the NetworkPolicies of a workload with a Job', () => {
  const JOBS = { matchLabels: { 'cdk8s-stateful.dev/job-of': 'db' } };

  test.each(['before', 'after'])('admit the Job and let it reach the members if they are added %s it', (order) => {
    const { workload, chart: scope } = db();
    if (order === 'before') workload.addNetworkPolicy({ restrictEgress: true });
    workload.addJob('setup', SETUP);
    workload.addJob('users', SETUP);
    if (order === 'after') workload.addNetworkPolicy({ restrictEgress: true });
    const { 'NetworkPolicy/db': ofMembers, 'NetworkPolicy/db-jobs': ofJobs } = rendered(scope);
    expect(ofMembers.spec.ingress.slice(1)).toEqual([{ from: [{ podSelector: JOBS }] }]);
    expect(ofJobs.spec).toEqual({ podSelector: JOBS, policyTypes: ['Egress'], egress: ofMembers.spec.egress });
    expect(mistakes(workload)).toEqual([]);
  });

  test('do not limit the Job if they do not limit the members', () => {
    const { workload, chart: scope } = withJob();
    workload.addNetworkPolicy();
    expect(Object.keys(rendered(scope)).filter((key) => key.startsWith('NetworkPolicy'))).toEqual(['NetworkPolicy/db']);
  });
});

describe('a mistake in addJob()', () => {
  const empty = (it: WorkloadUnderTest, id: string) => kplus.Volume.fromEmptyDir(it.chart, id, 'scratch');

  test.each<[string, string, (it: WorkloadUnderTest) => JobOptions]>([
    ['Setup', 'the name is not a DNS label', () => SETUP],
    ['a'.repeat(55), 'choose a name of at most 54 characters', () => SETUP],
    ['setup', 'container main has no command', () => ({})],
    ['setup', 'the deadline is 0', () => ({ ...SETUP, deadline: Duration.seconds(0) })],
    ['setup', 'mounts the volume claim template "data"', (it) => ({ ...SETUP, volumeMounts: it.container.mounts })],
    ['setup', "of the workload's selector", (it) => ({ ...SETUP, podLabels: it.workload.matchLabels })],
    ['setup', 'uses POD_NAME', (it) => ({ command: ['join', it.workload.self('{fqdn}')] })],
    ['setup', 'uses POD_NAME', (it) => ({ command: ['sh', '-c', it.workload.selfShell('join {ordinal}')] })],
    [
      'setup',
      'two volumes are called "scratch"',
      (it) => ({ ...SETUP, volumeMounts: ['a', 'b'].map((id) => ({ path: `/${id}`, volume: empty(it, id) })) }),
    ],
  ])('fails the synth of the Job %s with: %s', (name, message, options) => {
    const made = db();
    made.workload.addJob(name, options(made));
    expect(refusal(made.chart)).toContain(message);
  });

  test('is a warning if a file is mounted inside a Secret', () => {
    const { workload, chart: scope } = db();
    const volume = kplus.Volume.fromSecret(scope, 'Volume', kplus.Secret.fromSecretName(scope, 'Secret', 'tls'));
    const volumeMounts = [
      { path: '/tls', volume },
      { path: '/tls/ca.pem', volume, subPath: 'ca.crt' },
    ];
    workload.addJob('setup', { ...SETUP, volumeMounts });
    expect(mistakes(workload)).toMatchObject([{ ruleId: 'file-mount-nested', severity: 'warning', kind: 'Job' }]);
  });

  test('fails the synth if two Jobs have one name', () => {
    const made = withJob();
    made.workload.addJob('setup', SETUP);
    expect(refusal(made.chart)).toContain('the workload already has a Job with this name');
  });

  test.each(['for POD_NAME in a b; do echo ${POD_NAME}; done', 'echo ${POD_NAMESPACE}'])(
    'is not seen in the script %s',
    (script) => {
      expect(mistakes(withJob({ command: ['sh', '-c', script] }).workload)).toEqual([]);
    },
  );
});

describe('a Job that mounts a PVC', () => {
  const { READ_WRITE_ONCE, READ_WRITE_MANY, READ_WRITE_ONCE_POD } = kplus.PersistentVolumeAccessMode;
  const POD_NAME = 'statefulset.kubernetes.io/pod-name';

  function mounting({ chart: scope, workload }: WorkloadUnderTest, name: string): Chart {
    const claim = kplus.PersistentVolumeClaim.fromClaimName(scope, 'Mounted', name);
    const volume = kplus.Volume.fromPersistentVolumeClaim(scope, 'MountedVolume', claim);
    workload.addJob('setup', { ...SETUP, volumeMounts: [{ path: '/files', volume }] });
    return scope;
  }

  /** The member whose node the Job asks for. */
  function memberOf(scope: Chart): string | undefined {
    const [term] = podOf(scope).affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    return term?.labelSelector.matchExpressions[0].values[0];
  }

  test("of a member requires that member's node, by a term that its own pod matches too", () => {
    const { metadata, spec } = jobOf(mounting(db(), 'data-db-1')).spec.template;
    const labelSelector = { matchExpressions: [{ key: POD_NAME, operator: 'In', values: ['db-1', 'db-1-job'] }] };
    expect(spec.affinity).toEqual({
      podAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'kubernetes.io/hostname' }],
      },
    });
    expect(metadata.labels[POD_NAME]).toBe('db-1-job');
  });

  test('of a member has one name for every number of replicas', () => {
    const names = [0, 1, 3].map((replicas) => jobOf(mounting(db({ replicas }), 'data-db-1')).metadata.name);
    expect(new Set(names).size).toBe(1);
  });

  test('of a member gets no finding', () => {
    const made = db();
    mounting(made, 'data-db-1');
    expect(mistakes(made.workload)).toEqual([]);
  });

  test('gets its earlier name back if patches remove the affinity and the label', () => {
    const made = db();
    const scope = mounting(made, 'data-db-1');
    (made.workload.node.findChild('Job-setup') as ApiObject).addJsonPatch(
      JsonPatch.remove('/spec/template/spec/affinity'),
      JsonPatch.remove('/spec/template/metadata/labels/statefulset.kubernetes.io~1pod-name'),
    );
    expect(jobOf(scope).metadata.name).toBe('db-setup-c1eaf');
  });

  test.each(['backups', 'data-other-0', 'logs-db-0'])('that no member has, such as %s, runs anywhere', (name) => {
    expect(memberOf(mounting(db(), name))).toBeUndefined();
  });

  test.each([
    [READ_WRITE_ONCE, 'db-0'],
    [READ_WRITE_MANY, undefined],
    [READ_WRITE_ONCE_POD, undefined],
  ])('of a template with the mode %s follows the member %s', (mode, member) => {
    const made = db();
    made.workload.claim('logs', { storage: Size.gibibytes(1), accessModes: [mode] }).mount(made.container, '/logs');
    expect(memberOf(mounting(made, 'logs-db-0'))).toBe(member);
  });

  test.each([
    [READ_WRITE_ONCE, true, 'db-5'],
    [READ_WRITE_ONCE, false, undefined],
    [READ_WRITE_MANY, true, undefined],
  ])('of the app with the mode %s, which the members mount: %s, follows the member %s', (mode, isMounted, member) => {
    const made = db({ replicas: 1, ordinalsStart: 5 });
    const scope = mounting(made, 'files');
    const props = {
      metadata: { name: 'files', annotations: Keep.annotations() },
      storage: Size.gibibytes(1),
      accessModes: [mode],
    };
    const claim = new kplus.PersistentVolumeClaim(scope, 'Claim', props);
    if (isMounted) made.container.mount('/files', kplus.Volume.fromPersistentVolumeClaim(scope, 'Volume', claim));
    expect(memberOf(scope)).toBe(member);
  });
});
