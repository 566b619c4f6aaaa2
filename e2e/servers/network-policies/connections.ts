// The tests of this part. run.ts starts them in a network namespace of their own.
import { deepStrictEqual } from 'assert';
import { after, before, describe, test } from 'node:test';
import { App, Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Connections, NAMESPACE, OUTSIDE, SOURCE, Site, TRUSTED } from './site';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  Metrics,
  Postgres,
  Redis,
  RestoreSource,
  ServiceMesh,
  StatefulServer,
  StatefulWorkload,
  WhenEmpty,
} from '../../../src';
import { ServerName, declaredServer } from '../../../test/servers/every-class';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

type Name = ServerName | 'Redis.cache';

interface Case {
  readonly props?: object;
  readonly clientPorts: readonly number[];
  /** Absent if the class has no prop `metrics`. */
  readonly metricsPort?: number;
  /** What a member reaches besides DNS and the other members. */
  readonly members?: readonly string[];
  /** What each other pod of the server reaches besides DNS. */
  readonly helpers?: Connections;
}

const credentials = Credentials.fromSecretName('login');
const bucket = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3') });
const DNS = ['DNS', 'DNS of Gardener', 'DNS of OpenShift', 'coredns:8053', 'openshift-dns:5353'];
const onMembers = (...ports: readonly number[]) => ports.flatMap((port) => [`db-0:${port}`, `db-1:${port}`]).sort();

function withBackups(port: number, metricsPort: number, props: object = {}): Case {
  return {
    props: {
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket, whenEmpty: WhenEmpty.restoreNewest() },
      restoreFrom: RestoreSource.fromServer({ host: 'source.legacy.svc', port: SOURCE.port, credentials }),
      ...props,
    },
    clientPorts: [port],
    metricsPort,
    members: ['bucket:443', 'db-restore'],
    helpers: {
      'db-backup': ['bucket:443', ...onMembers(port)],
      'db-verify': ['bucket:443'],
      'db-restore': ['Service of source', 'source:6432'],
    },
  };
}

function withDatabases(server: Case): Case {
  return { ...server, helpers: { ...server.helpers, 'db-databases': onMembers(...server.clientPorts) } };
}

const CASES: Readonly<Record<Name, Case>> = {
  'Postgres': withDatabases(withBackups(5432, 9187)),
  'MySql': withDatabases(withBackups(3306, 9104)),
  'MariaDb': withDatabases(withBackups(3306, 9104)),
  'Redis': { ...withBackups(6379, 9121, { sentinel: {} }), clientPorts: [6379, 26379] },
  'Valkey': withBackups(6379, 9121),
  'Redis.cache': { clientPorts: [6379], metricsPort: 9121 },
  'Etcd': {
    props: { backup: { schedule: Cron.daily(), bucket }, restoreFrom: RestoreSource.fromBucket(bucket) },
    clientPorts: [2379],
    metricsPort: 2381,
    members: ['db-restore'],
    helpers: { 'db-backup': ['bucket:443', ...onMembers(2379)], 'db-restore': ['bucket:443'] },
  },
  'Kafka': { clientPorts: [9092], metricsPort: 9404 },
  'ZooKeeper': { clientPorts: [2181], metricsPort: 7000 },
  'Nats': { clientPorts: [4222] },
  'Prometheus': { clientPorts: [9090] },
  'Memcached': { clientPorts: [11211] },
};

function render(declare: (chart: Chart) => unknown): KubernetesObject[] {
  const chart = new Chart(new App(), 'chart', { namespace: NAMESPACE });
  declare(chart);
  return Testing.synth(chart);
}

function declareServer(chart: Chart, name: Name, props: object): StatefulServer {
  if (name !== 'Redis.cache') return declaredServer(chart, name, props);
  return Redis.cache(chart, 'db', {
    ...props,
    version: '8.8.2',
    memory: Size.gibibytes(1),
    credentials,
  });
}

interface Variant {
  readonly mesh?: ServiceMesh;
  readonly scraperNamespaces?: string[];
}

/** The namespace `staging` is listed for scrapers, but lacks the label. */
function restricted(
  name: Name,
  { mesh, scraperNamespaces = ['monitoring', 'staging'] }: Variant = {},
): KubernetesObject[] {
  const { props, metricsPort } = CASES[name];
  return render((chart) => {
    const scrapers = [kplus.Namespaces.select(chart, 'scrapers', { names: scraperNamespaces, labels: TRUSTED })];
    const server = declareServer(chart, name, {
      ...props,
      ...(metricsPort && { metrics: Metrics.podMonitor({ scrapers }) }),
    });
    const login = 'addDatabase' in server ? (server as Postgres).addDatabase('shop', { credentials }) : server;
    login.connect(
      new kplus.Deployment(chart, 'client', {
        metadata: { name: 'client' },
        containers: [{ image: 'example.com/shop:1.0' }],
      }),
    );
    server.restrictNetwork({
      bucket: [kplus.NetworkPolicyIpBlock.ipv4(chart, 'bucket', `${OUTSIDE.bucket}/32`)],
      restoreSource: [kplus.Namespaces.select(chart, 'source', { names: ['legacy'] })],
      restoreSourcePorts: [SOURCE.targetPort],
      mesh,
    });
  });
}

/** As the guide says, users allow the outgoing connections of their own pods. */
const DEFAULT_DENY = render((chart) => {
  const add = (name: string, spec: kplus.k8s.NetworkPolicySpec) =>
    new kplus.k8s.KubeNetworkPolicy(chart, name, { spec });
  const ofUsers = { matchExpressions: [{ key: 'cdk8s.io/metadata.addr', operator: 'Exists' }] };
  add('default-deny', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] });
  add('clients', { podSelector: ofUsers, policyTypes: ['Egress'], egress: [{}] });
});

function expectedOf({ clientPorts, metricsPort, members = [], helpers }: Case): Connections {
  const ownPods = { 'db-0': ['db-1', ...members], 'db-1': ['db-0', ...members], ...helpers };
  const ofCluster = ['coredns', 'openshift-dns', 'identity', 'destination'];
  const strangers = ['stranger', 'namesake', 'source', ...ofCluster, ...Object.keys(OUTSIDE)];
  return {
    ...Object.fromEntries(Object.entries(ownPods).map(([name, reached]) => [name, [...DNS, ...reached].sort()])),
    ...Object.fromEntries(strangers.map((name) => [name, []])),
    client: onMembers(...clientPorts),
    scraper: metricsPort ? onMembers(metricsPort) : [],
  };
}

/** What each mesh needs: its port, the connections of each proxy, and the pods that the probes must reach. */
const MESHES = [
  {
    mesh: ServiceMesh.LINKERD,
    port: 4143,
    ofProxy: ['identity:8080', 'destination:8086', 'destination:8090'],
    probes: [],
  },
  { mesh: ServiceMesh.ISTIO_AMBIENT, port: 15008, ofProxy: [], probes: ['db-0', 'db-1'] },
];

/** Every connection to one port of a host also needs the port of the mesh. DNS and all strangers stay as they are. */
function inMesh(plain: Connections, { port, ofProxy, probes }: (typeof MESHES)[number]): Connections {
  const tunnelOf = (target: string) => (DNS.includes(target) ? target : target.replace(/:\d+$/, `:${port}`));
  const connections = Object.entries(plain).map(([host, reached]) => {
    const all = [...reached, ...reached.map(tunnelOf), ...(host.startsWith('db-') ? ofProxy : [])];
    return [host, [...new Set(all)].sort()];
  });
  return { ...Object.fromEntries(connections), probes };
}

function workloadWithJob(mesh: ServiceMesh): KubernetesObject[] {
  return render((chart) => {
    const workload = new StatefulWorkload(chart, 'db', { replicas: 2, runAs: 1000 });
    workload.addContainer({ image: 'example.com/db:1.0', ports: [{ name: 'sql', number: 5432 }] });
    workload.addJob('setup', { command: ['true'] });
    const client = new kplus.Deployment(chart, 'client', {
      metadata: { name: 'client' },
      containers: [{ image: 'example.com/shop:1.0' }],
    });
    workload.addNetworkPolicy({ clients: [client], restrictEgress: true, mesh });
  });
}

void describe('NetworkPolicies that kube-router enforces', () => {
  const site = new Site();
  const apps = new Map((Object.keys(CASES) as Name[]).map((name) => [name, restricted(name)]));
  const withoutPolicies = apps.get('Postgres')!.filter(({ kind }) => kind !== 'NetworkPolicy');
  before(() => site.start([...apps.values()].flat()));
  after(() => site.stop());

  void test('without a policy, strangers reach every port of the server', async () => {
    const { stranger, namesake, internet } = await site.connectionsOf(withoutPolicies);
    for (const reached of [stranger, namesake, internet]) deepStrictEqual(reached, ['db-0', 'db-1', 'db-restore']);
  });

  void test('default deny alone cuts off every pod of the server', async () => {
    const connections = await site.connectionsOf([...withoutPolicies, ...DEFAULT_DENY]);
    deepStrictEqual(Object.values(connections).flat(), []);
  });

  for (const [name, objects] of apps) {
    void test(`each pod of ${name} gets only its own connections, and no stranger reaches it`, async () => {
      deepStrictEqual(await site.connectionsOf(objects), expectedOf(CASES[name]));
    });

    void test(`the pods of ${name} get the same connections under default deny`, async () => {
      deepStrictEqual(await site.connectionsOf([...objects, ...DEFAULT_DENY]), expectedOf(CASES[name]));
    });
  }

  for (const ofMesh of MESHES) {
    const { mesh } = ofMesh;
    for (const name of apps.keys()) {
      void test(`the pods of ${name} also get the connections of ${mesh} under default deny, and no others`, async () => {
        const connections = await site.connectionsOf([...restricted(name, { mesh }), ...DEFAULT_DENY]);
        deepStrictEqual(connections, inMesh(expectedOf(CASES[name]), ofMesh));
      });
    }

    void test(`a workload and its Job get the connections of ${mesh} under default deny, and no others`, async () => {
      const expected = expectedOf({ clientPorts: [5432], helpers: { 'db-job': ['db-0', 'db-1'] } });
      deepStrictEqual(await site.connectionsOf([...workloadWithJob(mesh), ...DEFAULT_DENY]), inMesh(expected, ofMesh));
    });
  }

  void test('a scraper with an empty list of namespaces opens the metrics port to nobody', async () => {
    deepStrictEqual(await site.connectionsOf(restricted('Postgres', { scraperNamespaces: [] })), {
      ...expectedOf(CASES.Postgres),
      scraper: [],
    });
  });

  void test('isolate lets the members reach only each other and the DNS of every platform', async () => {
    const objects = render((chart) => declaredServer(chart, 'Postgres', { workload: { isolate: true } }));
    deepStrictEqual(await site.connectionsOf(objects), expectedOf({ clientPorts: [] }));
  });
});
