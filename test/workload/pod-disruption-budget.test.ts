import { ApiObject, JsonPatch, Testing } from 'cdk8s';
import { Disruption, Members, PodDisruptionBudget, UnhealthyPodEviction } from '../../src';
import { chart, refusal } from '../support';

const spec = (props: object) => {
  const scope = chart();
  new PodDisruptionBudget(scope, 'pdb', { metadata: { name: 'web' }, replicas: 3, selector: { app: 'web' }, ...props });
  return Testing.synth(scope)[0];
};

test('the PodDisruptionBudget construct renders a budget for a workload that is declared elsewhere', () => {
  expect(spec({})).toEqual({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'web', namespace: 'prod' },
    spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow', selector: { matchLabels: { app: 'web' } } },
  });
});

test('the PodDisruptionBudget construct supports keepMajority(), quorums and unhealthyPodEviction', () => {
  expect(spec({ replicas: 5, disruption: Disruption.keepMajority(), members: Members.quorum() }).spec).toMatchObject({
    minAvailable: 3,
    unhealthyPodEvictionPolicy: 'IfHealthyBudget',
  });
  expect(
    spec({ members: Members.quorum(), unhealthyPodEviction: UnhealthyPodEviction.ALWAYS_ALLOW }).spec
      .unhealthyPodEvictionPolicy,
  ).toBe('AlwaysAllow');
});

test('the PodDisruptionBudget construct is an ApiObject that accepts JSON patches', () => {
  const scope = chart();
  const budget = new PodDisruptionBudget(scope, 'pdb', {
    metadata: { name: 'web' },
    replicas: 3,
    selector: { app: 'web' },
  });
  budget.addJsonPatch(JsonPatch.replace('/spec/maxUnavailable', 2));
  expect(ApiObject.isApiObject(budget)).toBe(true);
  expect(Testing.synth(scope)[0].spec.maxUnavailable).toBe(2);
});

const refused = (props: object, id = 'web') => {
  const scope = chart();
  new PodDisruptionBudget(scope, id, { replicas: 3, selector: { app: 'web' }, ...props });
  return refusal(scope)
    .split('\n')
    .slice(1)
    .map((line) => /\] (.*)/.exec(line)![1]);
};

test('a PodDisruptionBudget for one replica lets a drain evict it, unless the user blocks drains', () => {
  expect(spec({ replicas: 1, disruption: Disruption.allowOutage('a cache') }).spec.maxUnavailable).toBe(1);
  expect(spec({ replicas: 1, disruption: Disruption.blockDrains('moved by hand') }).spec.minAvailable).toBe(1);
  expect(
    spec({
      replicas: 1,
      metadata: { name: 'web', annotations: { 'cdk8s-stateful.dev/ignore': 'pdb-single-replica: a cache' } },
    }).spec.maxUnavailable,
  ).toBe(1);
});

test('a PodDisruptionBudget with an empty selector is rejected, because it would select every pod in the namespace', () => {
  expect(refused({ selector: {} })).toEqual([
    'pdb-selector-empty: PodDisruptionBudget prod/web selector: the selector is empty: it selects every pod in the namespace, so evictions of unrelated pods wait for each other; write the labels of one workload',
  ]);
});

test.each(['Web', 'web_1', 'web-', 'a..b', 'x'.repeat(254)])(
  'a PodDisruptionBudget with the invalid name %s is rejected',
  (name) => {
    expect(refused({ metadata: { name } })).toEqual([
      expect.stringMatching(
        /^declaration: PodDisruptionBudget prod\/\S+ metadata\.name: ".*" is not a DNS name of at most 253 characters: the API server rejects the PodDisruptionBudget; /,
      ),
    ]);
  },
);

test.each(['web', '9web', 'web.eu', 'x'.repeat(253)])('a PodDisruptionBudget with the name %s is accepted', (name) => {
  expect(spec({ metadata: { name } }).metadata.name).toBe(name);
});

test('a PodDisruptionBudget with Disruption.none() is rejected', () => {
  expect(refused({ disruption: Disruption.none('x') })).toEqual([
    expect.stringContaining(
      'pdb-some-field: PodDisruptionBudget prod/web disruption: Disruption.none() gives no limit',
    ),
  ]);
});

test('the PodDisruptionBudget construct reports an invalid name, selector and number of replicas all at once', () => {
  expect(refused({ replicas: 1.5, selector: {} }, 'Web_1').map((line) => line.split(':')[0])).toEqual([
    'declaration',
    'pdb-selector-empty',
    'declaration',
  ]);
});

test('a PodDisruptionBudget that blocks every drain or endangers a quorum is rejected, unless blockDrains() or allowOutage() gives a reason', () => {
  const ids = (props: object) => refused(props).map((line) => line.split(':')[0]);
  expect(ids({ disruption: Disruption.keepAtLeast(3) })).toEqual(['pdb-never-evictable']);
  expect(ids({ replicas: 2, members: Members.quorum() })).toEqual(['pdb-quorum']);
  expect(ids({ replicas: 0 })).toEqual(['declaration']);
  const chosen = spec({ replicas: 2, members: Members.quorum(), disruption: Disruption.allowOutage('a test cluster') });
  expect(chosen.metadata.annotations['cdk8s-stateful.dev/ignore'].split('\n')[1]).toBe('pdb-quorum: a test cluster');
  expect(spec({ disruption: Disruption.blockDrains('moved by hand') }).spec.minAvailable).toBe(3);
});

test.each([
  ['WebBudget', 'web-budget'],
  ['web.v2', 'web.v2'],
])('a PodDisruptionBudget with the id %s is called %s', (id, name) => {
  const budget = new PodDisruptionBudget(chart(), id, { selector: { app: 'web' }, replicas: 3 });
  expect(budget.chart.toJson()[0].metadata.name).toBe(name);
});
