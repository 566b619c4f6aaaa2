import { DEFAULT_SETTINGS } from '../../../src/check/engine';
import { compareTexts } from '../../../src/diff/pipeline/compare-texts';
import { object, outcome, policy, service, withPort } from '../other-objects';
import { asDeployment } from '../short-deployment';

const LOCKED_OUT = ['diff-client-locked-out'];
const ORDERS = { podSelector: { matchLabels: { role: 'orders' } } };
const SERVER = [...withPort('sql', { replicas: 1 }), service('sql')];
const variable = (name: string, value: string) => ({ env: [{ name, value }] });
const URL = variable('DATABASE_URL', 'postgres://shop@client:5432/shop');

function client(container: object = URL, role = 'orders', more: object = {}, namespace = 'prod'): object {
  const pod = { containers: [{ name: 'orders', image: 'example.org/orders:1', ...container }] };
  const template = { metadata: { labels: { app: 'orders', role } }, spec: pod };
  const spec = { selector: { matchLabels: { app: 'orders' } }, template, ...more };
  return object('apps/v1', 'Deployment', 'orders', spec, { namespace });
}
const admitting = (...ingress: object[]) => policy('db', { podSelector: { matchLabels: { app: 'db' } }, ingress });
const CLOSED = admitting();
const hazardsOf = (old: object[], next: object[], server: object[] = SERVER): string[] =>
  outcome([...server, ...old], [...server, ...next]).hazards;

describe('a first NetworkPolicy that admits nobody', () => {
  const stored = (kind: string, field: string) => ({
    ...object('v1', kind, 'settings'),
    spec: undefined,
    [field]: { DB_HOST: 'client', LEVEL: 'info' },
  });
  const jobTemplate = { spec: { template: { spec: { containers: [{ name: 'a', image: 'a:1', ...URL }] } } } };
  const reading = (key: string) => [
    client({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'settings', key } } }] }),
    stored('Secret', 'stringData'),
  ];
  const job = (more: object, annotations = {}) =>
    object('batch/v1', 'Job', 'migrate', { ...jobTemplate.spec, ...more }, { annotations });

  test.each<[string, object[]]>([
    ['has the Service in a URL', [client()]],
    ['has only the host', [client(variable('PGHOST', 'client'))]],
    ['has it in an argument', [client({ args: ['--store=client.prod.svc.cluster.local:5432'] })]],
    [
      'reads it from a ConfigMap',
      [client({ envFrom: [{ configMapRef: { name: 'settings' } }] }), stored('ConfigMap', 'data')],
    ],
    [
      'reads it from a Secret',
      [client({ envFrom: [{ secretRef: { name: 'settings' } }] }), stored('Secret', 'stringData')],
    ],
    ['is in another namespace', [client(variable('PGHOST', 'client.prod'), 'orders', {}, 'web')]],
    ['reads the one key with the host', reading('DB_HOST')],
    ['has the Service behind a password', [client(variable('DATABASE_URL', 'postgres://shop:$(PW)@client/shop'))]],
    ['is a hook of Argo CD', [job({}, { 'argocd.argoproj.io/hook': 'PreSync' })]],
    ['is a Job that is deleted and created again', [job({ ttlSecondsAfterFinished: 60 })]],
    ['is a CronJob', [object('batch/v1', 'CronJob', 'report', { schedule: '@daily', jobTemplate })]],
  ])('is a hazard for a client that %s', (_, clients) => {
    expect(hazardsOf(clients, [...clients, CLOSED])).toEqual(LOCKED_OUT);
  });

  test.each<[string, object[]]>([
    ['names another host', [client(variable('PGHOST', 'other'))]],
    ['has the name in a word that is no host', [client(variable('MODE', 'client'))]],
    ['names a Service of its own namespace, which is another one', [client(URL, 'orders', {}, 'web')]],
    ['has the name as the scheme of a URL', [client(variable('CACHE_URL', 'client://other/0'))]],
    ['has the name as the user of a URL', [client(variable('DATABASE_URL', 'postgres://client:$(PW)@other/shop'))]],
    ['has the name as the path of a URL', [client(variable('DATABASE_URL', 'postgres://other:5432/client'))]],
    ['reads only another key of the Secret with the host', reading('LEVEL')],
    ['is a Job that has already run', [job({})]],
    ['has no pods', [client(URL, 'orders', { replicas: 0 })]],
    ['may be admitted by Cilium', [client(), object('cilium.io/v2', 'CiliumNetworkPolicy', 'db')]],
  ])('is no hazard for a workload that %s', (_, clients) => {
    expect(hazardsOf(clients, [...clients, CLOSED])).toEqual([]);
  });

  test('is no hazard for a workload without a namespace that only has a file with the name of the Service', () => {
    const all = [...SERVER, client({ args: ['--settings', 'client.conf'] }), CLOSED];
    const bare = JSON.parse(JSON.stringify(all).replaceAll(',"namespace":"prod"', ''));
    expect(outcome(bare.slice(0, -1), bare).hazards).toEqual([]);
  });

  test('is a hazard for the client of a Service that leads to one pod', () => {
    const selector = { 'app': 'db', 'statefulset.kubernetes.io/pod-name': 'db-0' };
    const server = [...withPort('sql'), object('v1', 'Service', 'client', { selector, ports: [{ port: 5432 }] })];
    expect(hazardsOf([client()], [client(), CLOSED], server)).toEqual(LOCKED_OUT);
  });

  test('is a hazard for the client of a database in a Deployment', () => {
    const server = [...asDeployment({ strategy: { type: 'Recreate' } }), service(5432)];
    expect(hazardsOf([client()], [client(), CLOSED], server)).toEqual(LOCKED_OUT);
  });
});

describe('a client that a NetworkPolicy admits', () => {
  const OPEN = admitting({ from: [ORDERS], ports: [{ port: 5432 }] });

  test.each<[string, string[], object[]]>([
    ['loses the admitted label', LOCKED_OUT, [client(URL, 'other'), OPEN]],
    ['is admitted on another port', LOCKED_OUT, [client(), admitting({ from: [ORDERS], ports: [{ port: 5433 }] })]],
    ['loses its egress', LOCKED_OUT, [client(), OPEN, policy('out', { ...ORDERS, policyTypes: ['Egress'] })]],
    ['is admitted by the name of the port', [], [client(), admitting({ from: [ORDERS], ports: [{ port: 'sql' }] })]],
    ['no longer names the Service', [], [client({}), CLOSED]],
    ['is removed with its rule', [], [CLOSED]],
  ])('and that then %s gives %j', (_, expected, next) => {
    expect(hazardsOf([client(), OPEN], next)).toEqual(expected);
  });

  test('needs the target port of the Service, and an open port for metrics does not help it', () => {
    const ports = [
      { name: 'sql', port: 80, targetPort: 5432 },
      { name: 'metrics', port: 9187 },
    ];
    const server = [
      ...withPort('sql', { replicas: 1 }),
      object('v1', 'Service', 'client', { selector: { app: 'db' }, ports }),
    ];
    const orders = client(variable('PGHOST', 'client'));
    const withOpen = (port: number) => hazardsOf([orders], [orders, admitting({ ports: [{ port }] })], server);
    expect([5432, 80, 9187].map(withOpen)).toEqual([[], LOCKED_OUT, LOCKED_OUT]);
  });
});

describe('a StatefulSet that names a headless Service without a port', () => {
  const headless = object('v1', 'Service', 'seeds', {
    clusterIP: 'None',
    selector: { app: 'db' },
    ports: [{ port: 9200 }],
  });
  const joining = { ...client(variable('SEED_HOSTS', 'seeds')), kind: 'StatefulSet' };
  const DECLARED = {
    ports: [
      { name: 'transport', containerPort: 7000 },
      { name: 'metrics', containerPort: 9187 },
    ],
  };

  test.each<[string, object, number, string[]]>([
    ['a port that only the container declares', DECLARED, 7000, []],
    ["the known port of the server's peers", { image: 'elasticsearch:8.15.0' }, 9300, []],
    ['the port of the metrics', DECLARED, 9187, LOCKED_OUT],
    ['a port that the pods do not have', DECLARED, 9300, LOCKED_OUT],
  ])('is judged by whether it may use %s', (_, container, port, expected) => {
    const server = [...withPort('sql', { replicas: 1, container }), headless];
    expect(hazardsOf([joining], [joining, admitting({ from: [ORDERS], ports: [{ port }] })], server)).toEqual(expected);
  });
});

test('a client that never had access stops nothing', () => {
  expect(hazardsOf([client(), CLOSED], [client(URL, 'other'), CLOSED])).toEqual([]);
  expect(hazardsOf([CLOSED], [client(), CLOSED])).toEqual([]);
});

test.each([
  [false, 'its pods name a Service of StatefulSet db, but the NetworkPolicies no longer let them connect; allow'],
  [true, 'the NetworkPolicies no longer let a client connect to a server whose Service it names'],
])('the hazard names the client and the cause with hideValues: %s', (hideValues, message) => {
  const [old, next] = [[], [CLOSED]].map((more) => ({ loaded: [], bare: [...SERVER, client(), ...more] }));
  const { changes } = compareTexts(old, next, 37, { ...DEFAULT_SETTINGS, hideValues });
  expect(changes.filter(({ effect }) => effect === 'hazard')).toMatchObject([
    { kind: 'Deployment', name: 'orders', message: expect.stringContaining(message) },
  ]);
});
