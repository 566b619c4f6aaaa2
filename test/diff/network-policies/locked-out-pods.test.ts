import { object, outcome, policy } from '../other-objects';
import { rendering } from '../short-set';

const among = (key: string, values: string[], matchLabels: object = {}) => ({
  podSelector: { matchLabels, matchExpressions: [{ key, operator: 'In', values }] },
});
const NAME = 'statefulset.kubernetes.io/pod-name';
const INDEX = 'apps.kubernetes.io/pod-index';
const byName = (...ordinals: number[]) =>
  among(
    NAME,
    ordinals.map((each) => `db-${each}`),
  );
const ALL = { podSelector: { matchLabels: { app: 'db' } } };
const STORE = { matchLabels: { app: 'store' } };
const store = (namespace = 'prod') => {
  const template = { metadata: { labels: { app: 'store' } }, spec: { containers: [{ name: 'a', image: 'a:1' }] } };
  return object('apps/v1', 'Deployment', 'store', { selector: STORE, template }, { namespace });
};
const admitting = (from: object[], port?: number, name = 'store') =>
  policy(name, { podSelector: STORE, ingress: [{ from, ...(port && { ports: [{ port }] }) }] });
const inOtherNamespace = (peer: object) => [
  store('other'),
  { ...admitting([peer]), metadata: { name: 'store', namespace: 'other' } },
];

function hazardsOf(others: object[], from = 3, newOthers = others): string[] {
  return outcome([...rendering({ replicas: from }), ...others], [...rendering({ replicas: 4 }), ...newOthers]).hazards;
}

describe("a scale-up from 3 to 4 pods, and another workload's NetworkPolicy", () => {
  test.each<[string, object[]]>([
    ['lists the names of the old pods', [store(), admitting([byName(0, 1, 2)])]],
    ['lists their indexes', [store(), admitting([among(INDEX, ['0', '1', '2'], { app: 'db' })], 80)]],
    [
      'has a peer for each',
      [store(), admitting([0, 1, 2].map((i) => ({ podSelector: { matchLabels: { [NAME]: `db-${i}` } } })))],
    ],
    ['is one of three, each for one pod', [store(), ...[0, 1, 2].map((i) => admitting([byName(i)], 80, `from-${i}`))]],
    ['belongs to a workload that is not in the manifests', [admitting([byName(0, 1, 2)])]],
    ['is in another namespace', inOtherNamespace({ ...byName(0, 1, 2), namespaceSelector: {} })],
    [
      'lets all pods in on another port only',
      [store(), admitting([byName(0, 1, 2)], 80), admitting([ALL], 9100, 'metrics')],
    ],
    [
      'restricts egress',
      [store(), policy('out', { podSelector: STORE, policyTypes: ['Egress'], egress: [{ to: [byName(0, 1, 2)] }] })],
    ],
  ])('is a hazard if the policy %s', (_, others) => {
    expect(hazardsOf(others)).toEqual(['diff-replicas-up']);
  });

  test.each<[string, object[]]>([
    ['already names the new pod', [store(), admitting([byName(0, 1, 2, 3)])]],
    ['names only the first pod', [store(), admitting([byName(0)])]],
    ['selects the labels that the pods share', [store(), admitting([ALL])]],
    ['has a twin that admits all pods', [store(), admitting([byName(0, 1, 2)], 80), admitting([ALL], 80, 'all')]],
    ['names the pods of another StatefulSet', [store(), admitting([among(INDEX, ['0', '1', '2'], { app: 'x' })])]],
    ['names pods of its own namespace, which is another one', inOtherNamespace(byName(0, 1, 2))],
    [
      'names the indexes of its own StatefulSet',
      [...rendering({ name: 'store' }), admitting([among(INDEX, ['0', '1', '2'])])],
    ],
  ])('passes if the policy %s', (_, others) => {
    expect(hazardsOf(others)).toEqual([]);
  });

  test('passes if the same change adds the pod to the policy', () => {
    expect(hazardsOf([admitting([byName(0, 1, 2)])], 3, [admitting([byName(0, 1, 2, 3)])])).toEqual([]);
  });
});

test("a higher maximum of an autoscaler is a hazard if another workload's policy names the pods", () => {
  const withMaximum = (maxReplicas: number) => [
    ...rendering({ spec: { replicas: undefined } }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'db', {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' },
      maxReplicas,
    }),
    admitting([byName(0, 1, 2)]),
  ];
  expect(outcome(withMaximum(3), withMaximum(5)).hazards).toEqual(['diff-replicas-up']);
});

test('a scale-up from one pod is only listed for review if a policy admits that pod by its name', () => {
  const others = [store(), admitting([byName(0)])];
  const { hazards, reviews } = outcome(
    [...rendering({ replicas: 1 }), ...others],
    [...rendering({ replicas: 2 }), ...others],
  );
  expect({ hazards, reviews }).toEqual({ hazards: [], reviews: expect.arrayContaining(['spec.replicas']) });
});
