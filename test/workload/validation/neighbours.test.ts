import { ApiObject, Size } from 'cdk8s';
import { Members, type StatefulWorkloadProps } from '../../../src';
import { db, mistakes, refusal } from '../../support';

type Manifest = ConstructorParameters<typeof ApiObject>[2];

function beside(made: ReturnType<typeof db>, ...objects: Manifest[]): string[] {
  objects.forEach((object, i) => new ApiObject(made.chart, `Other${i}`, object));
  return mistakes(made.workload).map(({ severity, ruleId }) => `${severity} ${ruleId}`);
}

describe('an autoscaler', () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
  const keda = (minReplicaCount?: number, maxReplicaCount?: number, more = {}): Manifest => ({
    apiVersion: 'keda.sh/v1alpha1',
    kind: 'ScaledObject',
    spec: { scaleTargetRef, minReplicaCount, maxReplicaCount, ...more },
  });
  const hpa: Manifest = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    spec: { scaleTargetRef, maxReplicas: 5 },
  };
  const range = (min: number): StatefulWorkloadProps => ({ replicas: undefined, autoscale: { min, max: 5 } });
  const members = Members.quorum({ bootstrapTogether: true });
  const OWNS = 'warning hpa-owns-replicas';

  test.each<[string, StatefulWorkloadProps, Manifest, string[]]>([
    ['KEDA keeps the declared range', range(2), keda(2, 5), []],
    ['KEDA scales to zero as declared', range(0), keda(undefined, 5), []],
    ['KEDA has its default maximum', range(2), keda(2), [OWNS]],
    ['KEDA idles below the range', range(2), keda(2, 5, { idleReplicaCount: 0 }), [OWNS]],
    ['KEDA scales a fixed quorum', { members }, keda(3, 10), [OWNS]],
    ['KEDA scales a quorum down to two', { members }, keda(2, 10), [OWNS, 'warning pdb-quorum']],
    [
      'KEDA targets a Deployment by default',
      range(2),
      keda(2, 5, { scaleTargetRef: { name: 'db' } }),
      ['warning autoscaler-missing'],
    ],
    ['a HorizontalPodAutoscaler never reaches zero', range(0), hpa, [OWNS]],
  ])('gives the right findings if %s', (_, props, scaler, expected) => {
    expect(beside(db(props), scaler)).toEqual(expected);
  });

  test.each([members, Members.primary()])('may not scale members to zero (case %#)', (each) => {
    expect(refusal(db({ ...range(0), members: each }).chart)).toContain('min is 0, but members says');
  });
});

test.each<[string, { untracked?: boolean; client?: boolean; endpoint?: object; spec?: object }, string[]]>([
  ['one Service', { client: false }, []],
  ['two Services', {}, ['the selector matches the Services']],
  [
    'two Services in any namespace',
    { spec: { namespaceSelector: { any: true } } },
    ['the selector matches the Services'],
  ],
  ['another namespace', { spec: { namespaceSelector: { matchNames: ['other'] } } }, []],
  ['two Services, and drops targets', { endpoint: { relabelings: [{ action: 'drop' }] } }, []],
  ['two Services without its port', { endpoint: { port: 'other' } }, []],
  ['only labels of the pods', { untracked: true }, ['the selector matches the pods']],
])(
  'a ServiceMonitor that selects %s is judged in a synth',
  (_, { untracked, client = true, endpoint, spec }, expected) => {
    const made = db({ untracked });
    const { workload, container } = made;
    if (client) workload.addClientService();
    const selector = { matchLabels: workload.matchLabels };
    const endpoints = [{ port: container.ports[0].name, ...endpoint }];
    beside(made, {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'ServiceMonitor',
      spec: { selector, endpoints, ...spec },
    });
    expect(mistakes(workload).map(({ message }) => message.split(' ', 5).join(' '))).toEqual(expected);
  },
);

test.each<[string, string, boolean]>([
  ['', 'prod/logs-db-2', false],
  ['', 'free', false],
  ['', 'missing', true],
  ['manual', 'missing', false],
  ['manual', 'prod/db-logs-2', true],
  ['manual', 'staging/logs-db-2', true],
  ['manual', 'staging/other-2', false],
])('with the class %j and a last volume that is %s, a warning is %s', (storageClassName, last, warns) => {
  const made = db();
  made.workload.claim('logs', { storage: Size.gibibytes(1), storageClassName }).mount(made.container, '/logs');
  const volumes = ['prod/logs-db-0', 'prod/logs-db-1', last]
    .filter((each) => each !== 'missing')
    .map((claim): Manifest => {
      const [namespace, name] = claim.split('/');
      const claimRef = claim === 'free' ? undefined : { namespace, name };
      return {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        spec: { storageClassName, claimRef, capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] },
      };
    });
  expect(beside(made, ...volumes)).toEqual(warns ? ['warning volume-claim-ref'] : []);
});
