// Declarations with buckets, trial restores, copies and added databases, in addition to the options of servers.ts.
import { Cron, Size } from 'cdk8s';
import { Options, ServerClass, serverClasses } from './servers';
import type { MariaDb, MySql, Postgres } from '../../../../src';
import type { Library } from '../released-sources';

type Additions = Partial<Pick<ServerClass, 'options' | 'alternatives'>>;

const SCHEDULE = { schedule: Cron.daily() };
const STORAGE = Size.gibibytes(10);
const HELPER_POD = { podMetadata: { labels: { team: 'data' } }, priorityClassName: 'low' };

export function bucketOf({ Bucket, BucketCredentials }: Library, kind: 'keys' | 'identity') {
  return kind === 'keys'
    ? Bucket.s3({
        name: 'backups',
        credentials: BucketCredentials.fromSecretName('keys'),
        endpoint: 'https://s3.example.com',
        caSecretName: 'bucket-ca',
      })
    : Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromServiceAccountName('backups'), prefix: 'shop' });
}

/**
 * @param trial the options of a trial restore, for a class that has one
 * @param ofIdentity the options that a cloud identity requires
 */
function withBuckets(lib: Library, trial: object = {}, ofIdentity: object = {}): Required<Additions> {
  const { RestoreSource } = lib;
  const [withKeys, withIdentity] = [bucketOf(lib, 'keys'), bucketOf(lib, 'identity')];
  return {
    options: {
      backup: () => ({ backup: { ...SCHEDULE, bucket: withKeys, ...trial } }),
      restoreFrom: () => ({ restoreFrom: RestoreSource.fromBucket(withKeys, { server: 'old' }) }),
    },
    alternatives: {
      'PVCs': () => ({
        backup: { ...SCHEDULE, storage: STORAGE, ...trial },
        restoreFrom: RestoreSource.fromClaim('old-backup'),
      }),
      'a cloud identity': () => ({
        backup: { ...SCHEDULE, bucket: withIdentity, ...trial, ...ofIdentity },
        restoreFrom: RestoreSource.fromBucket(withIdentity),
      }),
      'options of the helper pods': () => ({
        backup: { ...SCHEDULE, bucket: withKeys, scratchStorage: STORAGE, ...HELPER_POD, ...trial },
        restoreFrom: RestoreSource.fromClaim('old-backup'),
        restorePod: HELPER_POD,
      }),
    },
  };
}

/** The options of Postgres, MySql and Redis. */
function withTrialsAndCopies(lib: Library, ownOptions: Options = {}): Additions {
  const { options, alternatives } = withBuckets(
    lib,
    { verify: Cron.weekly() },
    { whenEmpty: lib.WhenEmpty.startEmpty() },
  );
  const source = { host: 'old', credentials: lib.Credentials.fromSecretName('old'), caSecretName: 'old-ca' };
  return {
    options: { ...options, ...ownOptions },
    alternatives: {
      ...alternatives,
      'a copy': () => ({
        restoreFrom: lib.RestoreSource.fromServer(source),
        restoreAttempt: 2,
        workload: { acknowledge: { 'server-client-administrator': 'the clients manage the server' } },
      }),
    },
  };
}

/** `added` is not a prop. It holds the arguments of `addDatabase()`. */
function withAddedDatabase({ create }: ServerClass): ServerClass['create'] {
  return (chart, id, { added, ...props }) => {
    const server = create(chart, id, props) as Postgres | MySql;
    // A server without a password refuses a database that has one.
    if (added && props.credentials.password) addBilling(server, added);
    return server;
  };
}

/** Without the prop `database`, the clients of the server are administrators. */
export function addBilling(server: Postgres | MySql | MariaDb, options: any): void {
  server.addDatabase('billing', options);
  server.workload.acknowledge('server-client-administrator', 'the clients manage the server');
}

function cache(lib: Library): ServerClass {
  const { Credentials, Metrics, Redis, RedisEngine, Tls } = lib;
  return {
    create: (chart, id, props) => Redis.cache(chart, id, props),
    required: { version: '8.8.0', memory: Size.mebibytes(256), credentials: Credentials.fromSecretName('password') },
    options: {
      settings: () => ({ settings: { 'maxmemory-policy': 'allkeys-lfu' } }),
      registry: () => ({ registry: 'mirror.example.com' }),
      tls: () => ({ tls: Tls.fromIssuer('ca') }),
      metrics: () => ({ metrics: Metrics.podMonitor() }),
    },
    alternatives: {
      'Valkey': () => ({ engine: RedisEngine.VALKEY, version: '9.1.0' }),
      'no password': () => ({ credentials: Credentials.none('the network is closed') }),
    },
  };
}

export function classesWithBackups(lib: Library): Readonly<Record<string, ServerClass>> {
  const credentials = lib.Credentials.fromSecretName('billing');
  const additions: Readonly<Record<string, Additions>> = {
    Redis: withTrialsAndCopies(lib),
    Postgres: withTrialsAndCopies(lib, { addDatabase: () => ({ added: { credentials, extensions: ['pg_trgm'] } }) }),
    MySql: withTrialsAndCopies(lib, { addDatabase: () => ({ added: { credentials } }) }),
    Etcd: withBuckets(lib),
  };
  const classes = Object.entries({ ...serverClasses(lib), 'Redis.cache': cache(lib) }).map(([name, basic]) => {
    const extended: ServerClass = {
      create: withAddedDatabase(basic),
      required: basic.required,
      options: { ...basic.options, ...additions[name]?.options },
      alternatives: { ...basic.alternatives, ...additions[name]?.alternatives },
    };
    return [name, extended];
  });
  return Object.fromEntries(classes);
}
