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
  const pausedAt = (replicas: string): Manifest => {
    const object = keda(2, 5);
    return {
      ...object,
      metadata: { ...object.metadata, annotations: { 'autoscaling.keda.sh/paused-replicas': replicas } },
    };
  };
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
    ['KEDA is paused within the range', range(2), pausedAt('5'), []],
    ['KEDA is paused at zero', range(2), pausedAt('0'), []],
    ['KEDA is paused above the range', range(2), pausedAt('6'), [OWNS]],
    ['KEDA has its default maximum', range(2), keda(2), [OWNS]],
    ['KEDA idles below the range', range(2), keda(2, 5, { idleReplicaCount: 0 }), [OWNS]],
    ['KEDA scales a fixed quorum', { members }, keda(3, 10), [OWNS]],
    ['KEDA scales a quorum down to one', { members }, keda(1, 10), [OWNS]],
    ['KEDA scales a quorum down to two', { members }, keda(2, 10), [OWNS, 'warning pdb-quorum']],
    [
      'KEDA targets a Deployment by default',
      range(2),
      keda(2, 5, { scaleTargetRef: { name: 'db' } }),
      ['error autoscaler-missing'],
    ],
    ['a HorizontalPodAutoscaler never reaches zero', range(0), hpa, [OWNS]],
  ])('gives the right findings if %s', (_, props, scaler, expected) => {
    expect(beside(db(props), scaler)).toEqual(expected);
  });

  test('gets a warning if there is a second one', () => {
    const horizontal = { ...hpa, spec: { ...hpa.spec, minReplicas: 2 } };
    expect(beside(db(range(2)), horizontal, keda(2, 5))).toEqual([OWNS]);
  });

  test('that scales a quorum to zero is not met with the advice to declare that', () => {
    const made = db({ ...range(3), members });
    beside(made, keda(0, 5));
    expect(mistakes(made.workload).map(({ fix }) => fix)).toEqual(['keep the autoscaler within the range']);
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
  [
    'two Services, and drops the label service',
    { endpoint: { relabelings: [{ action: 'labeldrop', regex: 'job|service' }] } },
    [],
  ],
  [
    'two Services, and drops another label',
    { endpoint: { relabelings: [{ action: 'labeldrop', regex: 'container' }] } },
    ['the selector matches the Services'],
  ],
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

test.each<[string | undefined, string, string[]]>([
  ['', 'logs-db-0 logs-db-1 logs-db-2', []],
  ['manual', 'logs-db-0 logs-db-1 logs-db-2 logs-db-3', []],
  [undefined, 'files-web-0 files-web-1', []],
  ['', 'logs-db-0 logs-db-1', ['warning volume-claim-ref']],
  ['manual', 'logs-db-1 logs-db-2 logs-db-3', ['warning volume-claim-ref']],
  ['manual', 'logs-db-0 logs-db-0 logs-db-0', ['warning volume-claim-ref']],
  ['manual', 'storage-db-0 storage-db-1 storage-db-2', ['warning volume-claim-ref']],
  [undefined, 'db-logs-0 db-logs-1 db-logs-2', ['warning volume-claim-ref']],
])('PVCs of the class %j and volumes of the class manual for %s give %j', (storageClassName, claims, expected) => {
  const made = db();
  made.workload.claim('logs', { storage: Size.gibibytes(1), storageClassName }).mount(made.container, '/logs');
  const common = { storageClassName: 'manual', capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] };
  const volumes = claims.split(' ').map((name): Manifest => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    spec: { ...common, claimRef: { namespace: 'prod', name } },
  }));
  expect(beside(made, ...volumes)).toEqual(expected);
});
