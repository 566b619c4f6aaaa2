import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Members, StatefulWorkload } from '../../../../../src';
import type { Words } from '../hard-run';

export const PATRONI_WORDS: Words = {
  write: 'psql -c "CREATE TABLE $WORD AS SELECT 1 AS n"',
  read: 'psql -c "\\dt"',
  secrets: { patroni: { superuser: 'only-for-tests', replication: 'only-for-tests-2' } },
};

export interface PatroniOptions {
  /** Without synchronous mode, the primary acknowledges writes that no replica has. */
  readonly isSynchronous?: boolean;
  /** The value of the label `role` that the Service of the primary selects. Patroni sets `primary`. */
  readonly selectedRole?: string;
}

/** Three pods of Postgres that elect their primary through ConfigMaps. */
export function declarePatroni(
  chart: Chart,
  { isSynchronous = true, selectedRole = 'primary' }: PatroniOptions = {},
): void {
  const workload = new StatefulWorkload(chart, 'pg', {
    replicas: 3,
    runAs: 999,
    // Any pod can lead, so pod 0 must not start and promote itself alone.
    members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
    // Patroni adds its scope to the labels that it searches for.
    podMetadata: { labels: { 'cluster-name': 'pg' } },
    serviceAccount: electingAccount(chart),
    automountServiceAccountToken: true,
  });
  const secret = kplus.Secret.fromSecretName(chart, 'Secret', 'patroni');
  const server = workload.addContainer({
    image: 'patroni:4.1.5',
    command: ['patroni', '/etc/patroni.yml'],
    envVariables: {
      PATRONI_SUPERUSER_PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'superuser' }),
      PATRONI_REPLICATION_PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'replication' }),
    },
    ports: [
      { name: 'sql', number: 5432 },
      { name: 'api', number: 8008 },
    ],
    resources: { memory: { request: Size.mebibytes(128) } },
    readiness: kplus.Probe.fromHttpGet('/readiness', { port: 8008 }),
  });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/home/postgres/pgdata');
  workload.addPodFile('/etc/patroni.yml', configuration(workload, isSynchronous), { literals: [] });
  workload.addClientService({ name: 'pg-primary', ports: ['sql'], podLabels: { role: selectedRole } });
}

function electingAccount(chart: Chart): kplus.ServiceAccount {
  const account = new kplus.ServiceAccount(chart, 'Account');
  const role = new kplus.Role(chart, 'Store');
  role.allow(['create', 'get', 'list', 'patch', 'update', 'watch'], kplus.ApiResource.CONFIG_MAPS);
  role.allow(['get', 'list', 'patch', 'update', 'watch'], kplus.ApiResource.PODS);
  role.bind(account);
  return account;
}

function configuration({ matchLabels }: StatefulWorkload, isSynchronous: boolean): string {
  return `scope: pg
name: {name}
kubernetes:
  namespace: {namespace}
  labels: ${JSON.stringify(matchLabels)}
bootstrap:
  dcs:
    synchronous_mode: ${isSynchronous}
    synchronous_mode_strict: ${isSynchronous}
    postgresql:
      use_pg_rewind: true
      pg_hba:
      - local all all trust
      - host all all all scram-sha-256
      - host replication standby all scram-sha-256
  initdb:
  - encoding: UTF8
  - data-checksums
restapi:
  listen: 0.0.0.0:8008
  connect_address: {fqdn}:8008
postgresql:
  listen: 0.0.0.0:5432
  connect_address: {fqdn}:5432
  data_dir: /home/postgres/pgdata/data
  pgpass: /tmp/pgpass
  parameters:
    shared_buffers: 16MB
  authentication:
    superuser:
      username: postgres
    replication:
      username: standby
`;
}
