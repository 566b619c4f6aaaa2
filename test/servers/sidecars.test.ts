// e2e/servers/operation/exporters.ts tries the endpoints of the real exporters.
import { Cron } from 'cdk8s';
import { SERVER_NAMES, type ServerName, renderedServer } from './every-class';
import { Bucket, BucketCredentials, Metrics, Tls } from '../../src';

const bucket = Bucket.s3({ name: 'b-1', region: 'eu-west-1', credentials: BucketCredentials.fromSecretName('keys') });
const BACKUP = { backup: { schedule: Cron.daily(), bucket } };
const TLS = { tls: Tls.fromIssuer('ca') };
const FURTHER_PROPS: Partial<Record<ServerName, object>> = {
  Postgres: { ...TLS, ...BACKUP },
  MySql: { ...TLS, ...BACKUP },
  MariaDb: { ...TLS, ...BACKUP },
  Redis: { ...TLS, ...BACKUP, sentinel: {} },
  Valkey: TLS,
  Etcd: { ...TLS, ...BACKUP },
  Kafka: TLS,
  ZooKeeper: TLS,
  Nats: TLS,
};

/** What each sidecar with a port could lend to a caller: its variables from Secrets, and its volumes besides the scripts. */
function accessOfSidecars(name: ServerName): Record<string, string[]> {
  const { object } = renderedServer(name, { metrics: Metrics.annotations(), ...FURTHER_PROPS[name] });
  const [, ...sidecars] = object('StatefulSet').spec.template.spec.containers;
  const accessOf = ({ env = [], volumeMounts = [] }: any): string[] =>
    [...env.filter(({ valueFrom }: any) => valueFrom?.secretKeyRef), ...volumeMounts]
      .map((each) => each.name)
      .filter((each) => each !== 'scripts');
  return Object.fromEntries(sidecars.filter(({ ports }: any) => ports).map((each: any) => [each.name, accessOf(each)]));
}

test('every sidecar that listens on a port has only access that it does not lend to callers', () => {
  const entries = SERVER_NAMES.map((name) => [name, accessOfSidecars(name)] as const);
  expect(Object.fromEntries(entries.filter(([, sidecars]) => Object.keys(sidecars).length > 0))).toEqual({
    // The file with the password is no default for other connections, and the exporter has no socket.
    Postgres: { metrics: ['metrics-password'] },
    // A caller cannot choose the user, and that user has no password.
    MySql: { metrics: ['run'] },
    MariaDb: { metrics: ['run'] },
    // The exporter's /scrape is turned off, and Sentinel demands the password.
    Redis: { metrics: ['REDIS_PASSWORD', 'run'], sentinel: ['REDISCLI_AUTH', 'data', 'tls', 'run'] },
    Valkey: { metrics: ['REDIS_PASSWORD', 'run'] },
    // It serves one file, which says whether the member has data.
    ZooKeeper: { state: ['data', 'state'] },
  });
});
