// An app with every server class and every kind of helper pod, declared without a single JSON patch.
import { App, Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  Etcd,
  ImageList,
  Kafka,
  MariaDb,
  Memcached,
  Metrics,
  MySql,
  Nats,
  PlatformDefaults,
  PlatformDefaultsOptions,
  Postgres,
  Prometheus,
  Redis,
  RedisEngine,
  RestoreSource,
  StatefulWorkload,
  Tls,
  ZooKeeper,
} from '../../../src';

/** No image is pulled, so any well-formed digest will do. */
export const DIGEST = `sha256:${'ab12'.repeat(16)}`;

/** Every default but the digests, which depend on the app. */
export const COMPANY_DEFAULTS: PlatformDefaultsOptions = {
  labels: { 'acme.example/team': 'shop' },
  annotations: { 'argocd.argoproj.io/sync-wave': '-1' },
  podLabels: { 'acme.example/cost-center': '4100' },
  podAnnotations: { 'acme.example/logs': 'json' },
  claimLabels: { 'acme.example/snapshots': 'daily' },
  storageClassName: 'fast',
  registry: 'registry.acme.example/mirror',
  imagePullSecrets: ['acme-pull'],
  nodeSelector: { pool: 'data' },
  tolerations: [{ key: 'dedicated', value: 'data', effect: 'NoSchedule' }],
  priorityClassName: 'data',
  helperPriorityClassName: 'batch',
  helperResources: {
    cpu: { request: kplus.Cpu.millis(100), limit: kplus.Cpu.millis(500) },
    memory: { request: Size.mebibytes(64), limit: Size.mebibytes(128) },
  },
  emptyDirSizeLimit: Size.mebibytes(256),
  readOnlyRootFilesystem: true,
};

const cpu = { request: kplus.Cpu.millis(500), limit: kplus.Cpu.units(2) };
const resources = { cpu, memory: { request: Size.gibibytes(2), limit: Size.gibibytes(2) } };
const credentials = Credentials.fromSecretName('password');
const ANY = { resources };
const STORED = { ...ANY, storage: Size.gibibytes(20) };
const DATA = { ...STORED, credentials, metrics: Metrics.podMonitor({ alerts: true }) };

const bucket = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3') });
const SCHEDULES = { schedule: Cron.daily(), verify: Cron.weekly() };
const TO_BUCKET = { ...SCHEDULES, bucket };
const TO_CLAIM = { ...SCHEDULES, storage: Size.gibibytes(50) };
const TOOL = { image: 'registry.acme.example/tools/transfer:1.4.0', command: ['transfer'] };
const copy = RestoreSource.fromServer({ host: 'old', credentials });

export function digestsFor(scope: Construct): Record<string, string> {
  return Object.fromEntries(ImageList.of(scope).map(({ source }) => [source, DIGEST]));
}

/** @param defaults added to the app, together with a digest for each image */
export function everyServer(defaults?: PlatformDefaultsOptions, declare = declareServers): Chart {
  const app = new App();
  if (defaults) {
    PlatformDefaults.of(app).add({ ...defaults, imageDigests: digestsFor(everyServer(undefined, declare)) });
  }
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  declare(chart);
  return chart;
}

/** Kafka with `rackFromZone` is apart from the others, because its pods need a ServiceAccount token. */
export function declareKafkaWithZones(scope: Construct): void {
  new Kafka(scope, 'zones', { ...DATA, version: '4.3.1', rackFromZone: true });
}

function declareServers(scope: Construct): void {
  const client = declareClient(scope);
  declareSqlServers(scope, client);
  const redis = { ...DATA, version: '8.8.2', settings: { maxmemory: '1gb' } };
  new Redis(scope, 'redis', { ...redis, sentinel: {}, backup: TO_BUCKET, restoreFrom: copy });
  const valkey = { ...DATA, engine: RedisEngine.VALKEY, version: '9.1.0', settings: { maxmemory: '1gb' } };
  new Redis(scope, 'valkey', { ...valkey, backup: TO_CLAIM, restoreFrom: RestoreSource.fromClaim('valkey-backup') });
  const { version, metrics } = redis;
  Redis.cache(scope, 'cache', {
    ...ANY,
    resources: { cpu },
    version,
    memory: Size.mebibytes(512),
    credentials,
    metrics,
  });
  new Etcd(scope, 'etcd', {
    ...DATA,
    version: '3.6.16',
    backup: { ...TO_BUCKET, ...TO_CLAIM, verify: undefined },
    restoreFrom: RestoreSource.fromBucket(bucket),
    tls: Tls.fromIssuer('acme'),
  });
  new Kafka(scope, 'kafka', { ...DATA, version: '4.3.1', tls: Tls.fromIssuer('acme') });
  new ZooKeeper(scope, 'zookeeper', { ...DATA, version: '3.9.5' });
  const nats = new Nats(scope, 'nats', { ...STORED, version: '2.14.5', credentials });
  nats.workload.addNetworkPolicy();
  nats.connect(client);
  const prometheus = new Prometheus(scope, 'prometheus', { ...STORED, version: '3.13.2' });
  const memcached = new Memcached(scope, 'memcached', { ...ANY, version: '1.6.45' });
  for (const { workload } of [prometheus, memcached]) workload.addNetworkPolicy({ clients: [client] });
}

function declareSqlServers(scope: Construct, client: StatefulWorkload): void {
  const postgres = new Postgres(scope, 'postgres', {
    ...DATA,
    version: '17.11-trixie',
    growTo: Size.gibibytes(40),
    backup: TO_BUCKET,
    restoreFrom: copy,
  });

  const owner = { credentials: Credentials.fromSecretName('shop') };
  postgres.addDatabase('shop', owner).connect(client, { url: 'DATABASE_URL' });
  new MySql(scope, 'mysql', {
    ...DATA,
    version: '8.4.10',
    backup: { ...TO_CLAIM, upload: TOOL },
    restoreFrom: RestoreSource.fromContainer(TOOL),
  }).addDatabase('shop', owner);
  new MariaDb(scope, 'mariadb', {
    ...DATA,
    version: '11.8.8',
    backup: { ...TO_BUCKET, scratchStorage: Size.gibibytes(60) },
    restoreFrom: RestoreSource.fromBucket(bucket),
  }).addDatabase('shop', owner);
}

function declareClient(scope: Construct): StatefulWorkload {
  const client = new StatefulWorkload(scope, 'client', { replicas: 2, runAs: 1000 });
  const container = client.addContainer({
    image: 'registry.acme.example/shop/web:4.2.0',
    ports: [{ name: 'http', number: 8080 }],
    readiness: kplus.Probe.fromHttpGet('/ready', { port: 8080 }),
    resources,
  });
  client.claim('uploads', { storage: Size.gibibytes(5) }).mount(container, '/uploads');
  client.exposeViaIngress('/');
  return client;
}
