import { readFileSync } from 'fs';
import { join } from 'path';
import { CopyFixture } from './fixture';
import { MAJOR_VERSIONS } from '../../servers/postgres/images';
import { RESTRICTED } from '../../support/client-pod';

export const OLD_VERSION = MAJOR_VERSIONS[15];
/** What `READ_SHOP` prints for the data of shop.sql. */
export const SHOP = '500|order 500 für Zoë|4|2';
export const READ_SHOP = `SELECT stock.total(), (SELECT note FROM totals WHERE id = 500), (SELECT count(*) FROM pasted),
  (SELECT count(*) FROM stock.items)`;

/** Starts Postgres like the official image with POSTGRES_USER=app: the application's user is the only superuser. */
const START = `echo "$PGPASSWORD" > /tmp/password
initdb --username=app --pwfile=/tmp/password --auth=scram-sha-256 --no-sync
echo 'host all all all scram-sha-256' >> "$PGDATA/pg_hba.conf"
exec postgres --listen_addresses='*' --unix_socket_directories= --max_prepared_transactions=1 --autovacuum=off`;

/** Starts a hand-written StatefulSet `old` with the database of shop.sql. */
export async function startOldPostgres(fixture: CopyFixture): Promise<void> {
  const metadata = { name: 'old', namespace: fixture.context.namespace };
  const labels = { app: 'old' };
  const variables = { PGDATA: '/tmp/data', PGHOST: '127.0.0.1', PGUSER: 'app', PGDATABASE: 'shop' };
  const container = {
    name: 'postgres',
    image: `postgres:${OLD_VERSION}`,
    command: ['sh', '-ec', START],
    env: [
      ...Object.entries(variables).map(([name, value]) => ({ name, value })),
      { name: 'PGPASSWORD', valueFrom: { secretKeyRef: { name: 'password', key: 'password' } } },
    ],
    readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2 },
    volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
    securityContext: RESTRICTED.container,
  };
  const pod = {
    containers: [container],
    volumes: [{ name: 'tmp', emptyDir: {} }],
    securityContext: { ...RESTRICTED.pod, runAsUser: 999 },
    terminationGracePeriodSeconds: 1,
  };
  await fixture.context.client.apply([
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 5432 }] } },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: { serviceName: 'old', selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
    },
  ]);
  await fixture.whenReady('old');
  await fixture.context.eventually('the database shop', () =>
    fixture.shell('old-0', "psql -d postgres -c 'CREATE DATABASE shop'"),
  );
  await fixture.shell('old-0', 'psql -q -v ON_ERROR_STOP=1', [], readFileSync(join(__dirname, 'shop.sql'), 'utf8'));
}

/** Runs SQL in a pod, with further variables of libpq such as `PGDATABASE=shop`. */
export function psql(
  fixture: CopyFixture,
  pod: string,
  commands: string | readonly string[],
  variables = '',
): Promise<string> {
  const args = [commands].flat().map((command) => `--command=${command}`);
  return fixture.shell(pod, `${variables} psql -XAtqw -v ON_ERROR_STOP=1 "$@"`, args);
}

/** The login of the application at the new server, over the network and with its password. */
export const AS_APPLICATION = 'PGHOST=127.0.0.1 PGUSER=$APP_USER PGPASSWORD=$APP_PASSWORD PGDATABASE=$POSTGRES_DB';
