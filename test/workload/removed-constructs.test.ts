import { ApiObject, App, Chart, Cron, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct, Node } from 'constructs';
import {
  CoreDnsPatch,
  Credentials,
  CurrentCorefile,
  Disruption,
  DnsPlatform,
  FastApp,
  IdentitySnapshot,
  Memcached,
  PlatformDefaults,
  Postgres,
  type StatefulWorkload,
} from '../../src';
import { chart, db, mistakes, refusal, rendered, ruleIds } from '../support';

let printed: jest.SpyInstance;
beforeEach(() => (printed = jest.spyOn(process.stderr, 'write').mockReturnValue(true)));
afterEach(() => printed.mockRestore());

function ownBudget(scope: Construct, { matchLabels }: StatefulWorkload, limit: object = { maxUnavailable: 1 }): void {
  const spec = { ...limit, selector: { matchLabels }, unhealthyPodEvictionPolicy: 'AlwaysAllow' };
  new ApiObject(scope, 'mine', {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'mine' },
    spec,
  });
}

describe('the rules', () => {
  test.each(['chart', 'workload'] as const)(
    'accept a PodDisruptionBudget in the %s in place of the removed one',
    (place) => {
      const declared = db();
      declared.workload.node.tryRemoveChild('PodDisruptionBudget');
      ownBudget(declared[place], declared.workload);
      expect(Object.keys(rendered(declared.chart))).toEqual([
        'Service/db',
        'StatefulSet/db',
        'PodDisruptionBudget/mine',
      ]);
      expect(mistakes(declared.workload)).toEqual([]);
    },
  );

  test('do not ask what the removed PodDisruptionBudget of a single pod should do', () => {
    const { workload } = db({ replicas: 1 });
    workload.node.tryRemoveChild('PodDisruptionBudget');
    expect(ruleIds(workload)).toEqual([]);
  });

  test.each([App, FastApp])('accept a workload in place of a removed and broken one in %p', (Root) => {
    const app = new Root();
    const scope = new Chart(app, 'test', { namespace: 'prod' });
    db({ replicas: -1 }, scope);
    scope.node.tryRemoveChild('db');
    db({ replicas: 5 }, scope);
    expect(app.synthYaml()).toContain('replicas: 5');
    expect(printed).not.toHaveBeenCalled();
  });

  test('accept a server in place of a removed one', () => {
    const scope = chart();
    new Memcached(scope, 'cache', { version: '1.6.39', replicas: 2 });
    scope.node.tryRemoveChild('cache');
    new Memcached(scope, 'cache', { version: '1.6.39', replicas: 3 }).workload.addNetworkPolicy();
    expect(rendered(scope)['StatefulSet/cache'].spec.replicas).toBe(3);
  });

  test.each([1, 3])('warn about the removed headless Service of %d pods, even after an earlier synth', (replicas) => {
    const { workload, chart: scope } = db({ replicas, disruption: Disruption.allowOutage('a test') });
    Testing.synth(scope);
    workload.node.tryRemoveChild('Service');
    expect(mistakes(workload)).toMatchObject([{ severity: 'warning', path: 'spec.serviceName' }]);
    expect(Object.keys(rendered(scope))).toEqual(['StatefulSet/db', 'PodDisruptionBudget/db']);
  });

  test('forget a removed Job', () => {
    const { workload } = db();
    workload.addJob('Not_valid', { command: ['true'], securityContext: { user: 0, ensureNonRoot: false } });
    expect(ruleIds(workload)).not.toEqual([]);
    workload.node.tryRemoveChild('Job-Not_valid');
    expect(mistakes(workload)).toEqual([]);
  });

  test('report a mistake in the object that replaces a removed one', () => {
    const { workload } = db();
    workload.node.tryRemoveChild('PodDisruptionBudget');
    ownBudget(workload, workload, { maxUnavailable: 0 });
    expect(mistakes(workload)).toMatchObject([{ severity: 'error', ruleId: 'pdb-never-evictable' }]);
  });

  test('still refuse a mistake in a workload that replaces another', () => {
    const { chart: scope } = db();
    scope.node.tryRemoveChild('db');
    db({}, scope).workload.addContainer({ name: 'Not_valid', image: 'example/log:1' });
    expect(refusal(scope)).toContain('container-name-valid');
  });
});

test('a snapshot leaves out removed workloads and objects', () => {
  const { chart: scope, workload } = db();
  db({}, scope, 'old');
  expect(IdentitySnapshot.complete(scope).text).toMatch(/maxUnavailable[^]*old-0/);
  scope.node.tryRemoveChild('old');
  workload.node.tryRemoveChild('PodDisruptionBudget');
  expect(IdentitySnapshot.complete(scope).text).not.toMatch(/maxUnavailable|old-0/);
});

describe('CoreDnsPatch', () => {
  const COREFILE = '.:53 {\n  kubernetes cluster.local {\n    ttl 30\n  }\n  cache 30\n  reload\n}\n';
  const patchIn = (scope: Chart, workloads?: StatefulWorkload[]): CoreDnsPatch =>
    new CoreDnsPatch(new Chart(App.of(scope), 'dns'), 'coredns', {
      platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
      current: CurrentCorefile.fromText(COREFILE),
      ownsConfiguration: true,
      workloads,
    });

  test.each([false, true])('forgets a removed workload, if it was listed (%s)', (isListed) => {
    const scope = chart();
    const workloads = ['db', 'old'].map((id) => db({}, scope, id).workload);
    const patch = patchIn(scope, isListed ? workloads : undefined);
    expect(patch.corefile).toContain('old.prod');
    scope.node.tryRemoveChild('old');
    expect(patch.corefile).not.toContain('old.prod');
    expect(CoreDnsPatch.servicesOf(scope)).toBe('db.prod\n');
  });

  test('does not collide with a removed patch', () => {
    const { chart: scope } = db();
    patchIn(scope);
    App.of(scope).node.tryRemoveChild('dns');
    patchIn(scope);
    expect(App.of(scope).synthYaml()).toContain('disable denial db.prod');
  });

  test('fails the synth if no workload remains', () => {
    const { chart: scope } = db();
    patchIn(scope);
    scope.node.tryRemoveChild('db');
    expect(() => App.of(scope).synthYaml()).toThrow('no-service: services: there is no headless Service');
  });
});

test.each([{ min: 3, max: 9 }, undefined])(
  'an autoscaler in another chart counts until it is removed (autoscale: %j)',
  (autoscale) => {
    const errors = (isRemoved: boolean): string[] => {
      const { chart: scope, workload } = db({
        replicas: undefined,
        autoscale,
        disruption: Disruption.allowOutage('a test'),
      });
      const other = new Chart(App.of(scope), 'other', { namespace: 'prod' });
      new kplus.HorizontalPodAutoscaler(other, 'hpa', { target: workload, minReplicas: 3, maxReplicas: 9 });
      if (isRemoved) other.node.tryRemoveChild('hpa');
      return ruleIds(workload);
    };
    expect([errors(false), errors(true)]).toEqual([[], ['autoscaler-missing']]);
  },
);

test('in an app with thousands of constructs, each workload is judged by its own autoscaler', () => {
  const props = { replicas: undefined, disruption: Disruption.allowOutage('a test') };
  const scope = chart();
  const filler = new Construct(scope, 'filler');
  for (let i = 0; i < 10000; i++) new Construct(filler, `${i}`);
  const workloads = ['removed', 'marked', 'nested', 'kept'].map((id) => db(props, scope, id).workload);
  const [removed, marked, nested, kept] = workloads;
  const range = { minReplicas: 3, maxReplicas: 9 };
  marked.markHasAutoscaler();
  new kplus.HorizontalPodAutoscaler(scope, 'hpa', { target: removed, ...range });
  new kplus.HorizontalPodAutoscaler(new Construct(scope, 'group'), 'hpa', { target: nested, ...range });
  new kplus.HorizontalPodAutoscaler(new Chart(App.of(scope), 'other', { namespace: 'prod' }), 'hpa', {
    target: kept,
    ...range,
  });
  expect(['hpa', 'group', 'absent'].map((id) => scope.node.tryRemoveChild(id))).toEqual([true, true, false]);
  expect(workloads.map((each) => ruleIds(each).includes('autoscaler-missing'))).toEqual([true, true, true, false]);
});

describe('PlatformDefaults that are added after a removal', () => {
  test.each(['chart', 'app'])('to the %s reach the next workload', (place) => {
    const scope = chart();
    PlatformDefaults.of(scope).add({ priorityClassName: 'high' });
    db({}, scope);
    scope.node.tryRemoveChild('db');
    PlatformDefaults.of(place === 'app' ? App.of(scope) : scope).add({ storageClassName: 'fast' });
    expect(mistakes(db({}, scope).workload)).toEqual([]);
    const { volumeClaimTemplates, template } = rendered(scope)['StatefulSet/db'].spec;
    expect([volumeClaimTemplates[0].spec.storageClassName, template.spec.priorityClassName]).toEqual(['fast', 'high']);
  });

  test('apply without a warning if they are the first ones', () => {
    const { chart: scope } = db();
    scope.node.tryRemoveChild('db');
    PlatformDefaults.of(scope).add({ storageClassName: 'fast' });
    expect(mistakes(db({}, scope).workload)).toEqual([]);
    expect(JSON.stringify(rendered(scope))).toContain('fast');
  });
});

test.each(['before', 'after'])(
  'a Job that is added %s the policy of isolate is replaced gets only the new policy',
  (when) => {
    const { chart: scope, workload } = db({ isolate: true });
    if (when === 'before') workload.addJob('setup', { command: ['true'] });
    workload.node.tryRemoveChild('NetworkPolicy');
    workload.addNetworkPolicy({
      restrictEgress: true,
      upstreams: [kplus.NetworkPolicyIpBlock.ipv4(scope, 'store', '192.0.2.0/24')],
    });
    if (when === 'after') workload.addJob('setup', { command: ['true'] });
    const policies = Testing.synth(scope).filter(({ metadata }) => metadata.name === 'db-jobs');
    expect(policies.map((policy) => JSON.stringify(policy))).toEqual([expect.stringContaining('192.0.2.0')]);
  },
);

describe.each(['before', 'after'])('a Job that is added %s the policy of isolate is removed', (when) => {
  test.each([
    ['nothing replaces the policy', undefined, undefined],
    ['the new policy restricts only ingress', {}, undefined],
    ['the new policy restricts egress too', { restrictEgress: true }, undefined],
    ['the user removes the first of two policies for Jobs', { restrictEgress: true }, 'JobNetworkPolicy'],
    ['the user removes the second of two policies for Jobs', { restrictEgress: true }, 'JobNetworkPolicy2'],
  ])('keeps one policy for its egress if %s', (_, replacement, removed) => {
    for (const Root of [App, FastApp]) {
      const app = new Root();
      const { workload } = db({ isolate: true }, new Chart(app, 'test', { namespace: 'prod' }));
      if (when === 'before') workload.addJob('setup', { command: ['true'] });
      workload.node.tryRemoveChild('NetworkPolicy');
      if (replacement) workload.addNetworkPolicy(replacement);
      if (when === 'after') workload.addJob('setup', { command: ['true'] });
      if (removed) expect(workload.node.tryRemoveChild(removed)).toBe(true);
      expect(app.synthYaml().match(/name: db-jobs$/gm)).toHaveLength(1);
    }
    expect(printed.mock.calls).toEqual([]);
  });
});

describe('a removed object that pods need', () => {
  test.each(['Scripts', 'DatabaseScripts', 'BackupClaim'])('gets a warning if it is the child %s of a server', (id) => {
    const storage = Size.gibibytes(20);
    const server = new Postgres(chart(), 'pg', {
      version: '17.11-trixie',
      storage,
      credentials: Credentials.fromSecretName('pg'),
      backup: { schedule: Cron.daily(), storage },
    });
    server.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
    server.node.tryRemoveChild(id);
    expect(mistakes(server.workload).filter(({ ruleId }) => ruleId === 'referenced-objects-exist')).toMatchObject([
      { severity: 'warning', path: `tryRemoveChild("${id}")` },
    ]);
  });

  test.each(['replaced', 'no longer used'])('gets a warning until it is %s', (cure) => {
    const { chart: scope, workload } = db();
    workload.addPodFile('/etc/db.conf', '{fqdn}');
    const files = (workload.node.findChild('PodFiles') as ApiObject).toJson();
    workload.node.tryRemoveChild('PodFiles');
    expect(ruleIds(workload, 'warning')).toEqual(['referenced-objects-exist']);

    if (cure === 'replaced') new ApiObject(scope, 'mine', files);
    else workload.statefulSet.addJsonPatch(JsonPatch.replace('/spec/template/spec/volumes/0/configMap/name', 'other'));
    expect(mistakes(workload)).toEqual([]);
  });
});

test('an autoscaler replaces no method of the package constructs', () => {
  const { tryRemoveChild } = Node.prototype;
  const scope = chart();
  const { workload } = db({ replicas: undefined }, scope);
  new kplus.HorizontalPodAutoscaler(scope, 'hpa', { target: workload, minReplicas: 3, maxReplicas: 9 });
  expect(Node.prototype.tryRemoveChild).toBe(tryRemoveChild);
  expect(tryRemoveChild.name).toBe('tryRemoveChild');
});
