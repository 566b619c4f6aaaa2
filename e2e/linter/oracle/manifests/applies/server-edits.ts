// One edit of a program with a server class, for each prop that may change while it runs.
import { Chart, Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { History, Manifests, asCure, editsIn, inBothDirections, rendered } from './history';
import * as stateful from '../../../../../src';

type ServerProps = stateful.PostgresProps &
  stateful.RedisProps &
  stateful.KafkaProps &
  stateful.PrometheusProps &
  stateful.MemcachedProps &
  stateful.RedisCacheProps;

/** A class with the props that it starts from. */
type Server = readonly [create: new (chart: Chart, id: string, props: any) => unknown, props: Partial<ServerProps>];
/** The values that each prop gets, or the reason why it has none. A new prop does not compile until it is listed. */
type Edits = { [Prop in keyof ServerProps]-?: ReadonlyArray<readonly [Server, ServerProps[Prop]]> | string };

const { Bucket, BucketCredentials, Credentials, Disruption, Metrics, RestoreSource, Tls } = stateful;
const credentials = Credentials.fromSecretName('login');
const storage = Size.gibibytes(8);
const tls = Tls.fromSecretName('certificate');
const DATA = { credentials, storage };
const BACKUP = { schedule: Cron.daily(), verify: Cron.weekly(), storage };
const OPEN = { workload: { acknowledge: { 'server-port-open': 'a test' } } };
const DATABASE = { name: 'shop', credentials: Credentials.fromSecretName('shop') };

const POSTGRES: Server = [stateful.Postgres, { version: '17.11-trixie', ...DATA }];
const REDIS: Server = [stateful.Redis, { version: '8.8.2', ...DATA }];
const KAFKA: Server = [stateful.Kafka, { version: '4.3.1', ...DATA }];
const PROMETHEUS: Server = [stateful.Prometheus, { version: '3.13.2', storage, ...OPEN }];
const WITH_DATA: readonly Server[] = [
  POSTGRES,
  REDIS,
  KAFKA,
  [stateful.MySql, { version: '8.4.11', ...DATA }],
  [stateful.MariaDb, { version: '11.8.8', ...DATA }],
  [stateful.Etcd, { version: '3.6.16', ...DATA, workload: { acknowledge: { 'server-peer-port-open': 'a test' } } }],
  [stateful.ZooKeeper, { version: '3.9.5', ...DATA }],
];
const NATS: Server = [stateful.Nats, { version: '2.14.5', ...DATA }];

const having = ([create, props]: Server, more: Partial<ServerProps>): Server => [create, { ...props, ...more }];
const inBucket = (access: stateful.BucketCredentials): stateful.BackupOptions => ({
  schedule: Cron.daily(),
  verify: Cron.weekly(),
  bucket: Bucket.s3({ name: 'backups', credentials: access }),
  whenEmpty: stateful.WhenEmpty.restoreNewest(),
});
const WITH_BACKUP = having(POSTGRES, { backup: BACKUP });
const IMMUTABLE = 'it changes a name or an immutable field, which the part procedures tests';
const OF_A_JOB = 'it only changes a Job, which gets another name';

const EDITS: Edits = {
  arbitraryUser: [[POSTGRES, true]],
  backup: [
    [POSTGRES, BACKUP],
    [REDIS, BACKUP],
    [WITH_BACKUP, { ...BACKUP, suspend: true, keep: 3, timeZone: 'Etc/UTC', timeout: Duration.hours(1) }],
    [WITH_BACKUP, inBucket(BucketCredentials.fromSecretName('bucket'))],
    [WITH_BACKUP, inBucket(BucketCredentials.fromServiceAccountName('bucket'))],
  ],
  cacheSize: [[[stateful.Memcached, { version: '1.6.45', ...OPEN }], Size.mebibytes(128)]],
  config: [[PROMETHEUS, { global: { scrape_interval: '10s' } }]],
  controllers: 'the voters of a running cluster must not change',
  credentials: [
    [REDIS, Credentials.none('a test')],
    [POSTGRES, Credentials.fromSecretName('other')],
  ],
  database: [[POSTGRES, DATABASE]],
  databaseJobs: 'it needs addDatabase(), and has the options of the helper pods of backup',
  disruption: [[KAFKA, Disruption.keepAtLeast(2)]],
  engine: IMMUTABLE,
  external: [[having(KAFKA, { tls }), { host: 'kafka-{ordinal}.example.org', sourceRanges: ['203.0.113.0/24'] }]],
  growTo: 'it needs bound PVCs, which the part gitops has',
  image: [[POSTGRES, 'example.org/postgres:17.11']],
  initScripts: [[POSTGRES, { 'a.sql': 'SELECT 1;' }]],
  memory: [
    [[stateful.RedisCache, { version: '8.8.2', credentials, memory: Size.mebibytes(256) }], Size.mebibytes(512)],
  ],
  metrics: WITH_DATA.map((server) => [server, Metrics.annotations()]),
  name: IMMUTABLE,
  publishNotReadyAddresses: [[having(POSTGRES, { replicas: 1 }), true]],
  rackFromZone: [[KAFKA, true]],
  registry: [[POSTGRES, 'mirror.example.org']],
  replicas: [
    [having(POSTGRES, { replicas: 1 }), 2],
    [having(REDIS, { replicas: 1 }), 2],
  ],
  resources: [[POSTGRES, { memory: { request: Size.gibibytes(4), limit: Size.gibibytes(4) } }]],
  restoreAttempt: OF_A_JOB,
  restoreFrom: [[POSTGRES, RestoreSource.fromClaim('backups')]],
  restorePod: OF_A_JOB,
  restoreScratch: OF_A_JOB,
  retention: [[PROMETHEUS, Duration.days(30)]],
  ruleGroups: [[PROMETHEUS, [{ name: 'a', rules: [{ record: 'a', expr: 'up' }] }]]],
  sentinel: [[having(REDIS, { replicas: 3, sentinel: {} }), { downAfter: Duration.seconds(20) }]],
  settings: [[POSTGRES, { max_connections: '50' }]],
  storage: IMMUTABLE,
  storageClassName: IMMUTABLE,
  tls: [...WITH_DATA, NATS].map((server) => [server, tls]),
  version: [[POSTGRES, '17.12-trixie']],
  workload: [[POSTGRES, { nodeSelector: { disk: 'ssd' } }]],
};

function program([create, props]: Server): Manifests {
  return rendered((chart, name) => new create(chart, name, { name, ...props }));
}

export function serverHistories(): History[] {
  const withDefaultAccount = rendered((chart, name) => {
    const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(chart, 'DefaultAccount', 'default');
    new stateful.Kafka(chart, name, { name, version: '4.3.1', ...DATA, workload: { serviceAccount } });
  });
  return [
    ...editsIn<readonly [Server, unknown]>(EDITS).flatMap(([what, prop, [server, value]]) =>
      inBothDirections(`${server[0].name} ${what}`, program(server), program(having(server, { [prop]: value }))),
    ),
    asCure({ what: 'rackFromZone', steps: [program(having(KAFKA, { rackFromZone: true })), withDefaultAccount] }),
  ];
}
