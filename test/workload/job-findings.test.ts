import { ApiObject, type Chart, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { type JobOptions, Keep, PlatformDefaults, StatefulWorkload } from '../../src';
import { type WorkloadUnderTest, chart, db, mistakes, refusal } from '../support';

const SETUP: JobOptions = { command: ['setup'] };
const ruleIdsOf = (workload: StatefulWorkload) => mistakes(workload).map(({ ruleId }) => ruleId);

function restricted(scope: Chart): JobOptions {
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  new kplus.Namespace(scope, 'Namespace', { metadata: { name: 'prod', labels, annotations: Keep.annotations() } });
  return { securityContext: { user: 0, ensureNonRoot: false } };
}

function missingKey(scope: Chart): JobOptions {
  const config = new kplus.ConfigMap(scope, 'Config', { data: { a: '1' } });
  return { envVariables: { A: kplus.EnvValue.fromConfigMap(config, 'b') } };
}

function mounted(scope: Chart, name: string, subPath?: string): JobOptions {
  return { volumeMounts: [{ path: '/a', subPath, volume: kplus.Volume.fromEmptyDir(scope, 'Volume', name) }] };
}

describe('the rules about pods', () => {
  const tooMuch = { memory: { request: Size.gibibytes(2), limit: Size.gibibytes(1) } };

  test.each<[string, string, (scope: Chart) => JobOptions]>([
    ['run-as-non-root', 'error', () => ({ securityContext: { user: 0 } })],
    ['run-as-non-root', 'error', () => ({ initContainers: [{ ...SETUP, securityContext: { user: 0 } }] })],
    ['psa-restricted', 'error', restricted],
    ['quantity-valid', 'error', () => ({ resources: tooMuch })],
    ['template-labels-valid', 'error', () => ({ podLabels: { 'a b': 'c' } })],
    ['annotation-keys-valid', 'error', () => ({ podAnnotations: { 'a b': 'c' } })],
    ['volume-valid', 'error', (scope) => mounted(scope, 'Bad_Name')],
    ['mount-subpath-relative', 'error', (scope) => mounted(scope, 'scratch', '../x')],
    ['referenced-objects-exist', 'warning', missingKey],
  ])('report %s for a Job, with the severity %s (case %#)', (ruleId, severity, options) => {
    const { workload, chart: scope } = db();
    workload.addJob('setup', { ...SETUP, ...options(scope) });
    const found = mistakes(workload);
    expect(found).toMatchObject([{ ruleId, severity, kind: 'Job' }]);
    expect(`${found[0].message} ${found[0].fix}`).not.toContain('StatefulSet');
  });

  test('fail the synth, and name the option of addJob()', () => {
    const { workload, chart: scope } = db();
    workload.addJob('setup', { ...SETUP, resources: tooMuch });
    expect(refusal(scope)).toContain('in your code: resources of addJob()');
  });

  test('report a mistake that the Job inherits only for the StatefulSet', () => {
    const { workload } = db({ nodeSelector: { 'a b': 'c' } });
    workload.addJob('setup', SETUP);
    expect(mistakes(workload).map(({ kind }) => kind)).toEqual(['StatefulSet']);
  });

  test('respect an acknowledgement of the workload', () => {
    const { workload, chart: scope } = db();
    workload.addJob('setup', { ...SETUP, ...missingKey(scope) });
    workload.acknowledge('referenced-objects-exist', 'an operator adds the key');
    expect(ruleIdsOf(workload)).toEqual([]);
  });
});

describe('a Job with ttlSecondsAfterFinished', () => {
  test.each([
    [60, {}, ['setup-job-kept']],
    [0, {}, ['setup-job-kept']],
    [60, { 'argocd.argoproj.io/hook': 'PostSync' }, []],
    [60, { 'helm.sh/hook': 'post-install' }, []],
  ])('of %i and the annotations %j gets the warnings %j', (seconds, annotations, expected) => {
    const { workload } = db();
    const job = workload.addJob('setup', SETUP);
    job.addJsonPatch(JsonPatch.add('/spec/ttlSecondsAfterFinished', seconds));
    for (const [key, value] of Object.entries(annotations)) job.metadata.addAnnotation(key, value);
    expect(ruleIdsOf(workload)).toEqual(expected);
  });
});

describe('a Job whose command names no host', () => {
  test.each([
    ['argocd.argoproj.io/sync-wave', '1', ['sync-wave-order']],
    ['argocd.argoproj.io/hook', 'PreSync', ['sync-wave-order']],
    ['argocd.argoproj.io/sync-wave', '3', []],
    ['argocd.argoproj.io/sync-wave', '4', []],
  ])('with %s: %s, beside a StatefulSet in wave 3, gets the warnings %j', (key, value, expected) => {
    const { workload } = db({ metadata: { annotations: { 'argocd.argoproj.io/sync-wave': '3' } } });
    workload.addJob('setup', SETUP).metadata.addAnnotation(key, value);
    expect(ruleIdsOf(workload)).toEqual(expected);
  });
});

describe.each([
  ['labels', 'podLabels', 'sidecar.istio.io/inject', 'false'],
  ['annotations', 'podAnnotations', 'sidecar.istio.io/inject', 'false'],
  ['labels', 'podLabels', 'kuma.io/sidecar-injection', 'disabled'],
  ['annotations', 'podAnnotations', 'linkerd.io/inject', 'disabled'],
  ['annotations', 'podAnnotations', 'consul.hashicorp.com/connect-inject', 'false'],
])('if the %s of the members keep them out of a mesh, a Job (%s, %s)', (field, option, key, value) => {
  function warningsOf(ofMembers: string, ofJob: object): string[] {
    const { workload } = db({ podMetadata: { [field]: { [key]: ofMembers } } });
    workload.addJob('setup', { ...SETUP, [option]: ofJob });
    return ruleIdsOf(workload);
  }

  test('gets a warning only if it lacks that key', () => {
    expect(warningsOf(value, {})).toEqual(['setup-job-outside-mesh']);
    expect(warningsOf(value, { [key]: value })).toEqual([]);
    expect(warningsOf(value, { [key]: 'enabled' })).toEqual([]);
    expect(warningsOf('enabled', {})).toEqual([]);
  });
});

describe('a Job of a workload without runAs', () => {
  function userWarnings(options: JobOptions): string[] {
    const workload = new StatefulWorkload(chart(), 'es', { replicas: 3 });
    workload.addContainer({ image: 'docker.elastic.co/elasticsearch/elasticsearch:8.15.0' });
    workload.addJob('setup', { ...SETUP, ...options });
    return mistakes(workload).flatMap(({ ruleId, fix }) => (ruleId === 'run-as-user-known' ? fix : []));
  }

  test.each([
    ['busybox:1.37.0', 'securityContext: { user } beside that image'],
    ['postgres:17', 'securityContext: { user: 999 } in addJob()'],
    ['example/tool:1', 'securityContext: { user } beside that image'],
  ])('gets a warning with the image %s, unless it has a user', (image, fix) => {
    expect(userWarnings({ image })).toEqual([expect.stringContaining(fix)]);
    expect(userWarnings({ image, securityContext: { user: 1000 } })).toEqual([]);
  });

  test('gets no warning with the image of the members, which sets a user', () => {
    expect(userWarnings({})).toEqual([]);
  });
});

describe('a NetworkPolicy that does not know the Job', () => {
  type Declare = (made: WorkloadUnderTest) => void;
  const policy = (scope: Chart, spec: object) =>
    new ApiObject(scope, 'Policy', { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', spec });
  const denyAll: Declare = (it) => policy(it.chart, { podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
  const admitOnly = (it: WorkloadUnderTest, matchLabels: object) =>
    policy(it.chart, {
      podSelector: { matchLabels: it.workload.matchLabels },
      ingress: [{ from: [{ podSelector: { matchLabels } }], ports: [{ port: 5432 }] }],
    });

  function warnings(...steps: Declare[]): string[] {
    const made = db();
    made.workload.addJob('setup', SETUP);
    for (const step of steps) step(made);
    return mistakes(made.workload).flatMap(({ ruleId, message }) =>
      ruleId === 'network-policy-admits-helpers' ? message : [],
    );
  }

  test.each<[string, string, Declare[]]>([
    ['allowFrom()', 'reach StatefulSet "db"', [({ workload }) => workload.connections.allowFrom(workload)]],
    ['a policy for the members', 'reach StatefulSet "db"', [(it) => admitOnly(it, it.workload.matchLabels)]],
    ['a default-deny policy', 'reach DNS or StatefulSet "db"', [denyAll, (it) => it.workload.addNetworkPolicy()]],
  ])('is reported for %s', (_, message, steps) => {
    expect(warnings(...steps)).toEqual([expect.stringContaining(message)]);
  });

  test('is accepted after either of the fixes', () => {
    expect(warnings((it) => admitOnly(it, { 'cdk8s-stateful.dev/job-of': 'db' }))).toEqual([]);
    expect(warnings(denyAll, (it) => it.workload.addNetworkPolicy({ restrictEgress: true }))).toEqual([]);
  });
});

describe('the sync wave of a Job', () => {
  const WAVE = 'argocd.argoproj.io/sync-wave';

  test.each<[string | undefined, { defaults?: string; set?: string; job?: string }]>([
    [undefined, {}],
    ['-1', { set: '-1' }],
    ['3', { defaults: '3' }],
    ['-1', { defaults: '3', set: '-1' }],
    ['2', { set: '-1', job: '2' }],
  ])('is %s with the waves %j', (expected, waves) => {
    const scope = chart();
    if (waves.defaults) PlatformDefaults.of(scope).add({ annotations: { [WAVE]: waves.defaults } });
    const { workload } = db({}, scope);
    const job = workload.addJob('setup', SETUP);
    if (waves.set) workload.metadata.addAnnotation(WAVE, waves.set);
    if (waves.job) job.metadata.addAnnotation(WAVE, waves.job);
    expect(Testing.synth(scope).find(({ kind }) => kind === 'Job').metadata.annotations[WAVE]).toBe(expected);
  });
});
