// The apps that must become healthy, and arrive unchanged: the README's, and each server class with all its options.
import '../../harness/build/own-sources';
import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { DATABASE_APPS } from './database-apps';
import type { HealthyApp } from './healthy-app';
import { declareProgram } from '../../../scripts/declare-program';
import * as library from '../../../src';
import { readmeProgramWithPostgres } from '../../harness/build/readme-program';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { LEAP_DAY } from '../../scenarios/support/leap-day';

const { Credentials, Metrics, RestoreSource, StatefulWorkload, Tls } = library;

/** The default storage class, which waits for the first consumer. */
export const WAITING_CLASS = 'waits';
export const PRIORITY_CLASS = 'backups';
const STORAGE = Size.gibibytes(10);
const HELPER_POD = { podMetadata: { labels: { team: 'shop' } }, priorityClassName: PRIORITY_CLASS };

const COMMON = {
  image: 'registry.example.com/server:${TAG}',
  registry: 'mirror.example.com',
  resources: { cpu: { request: kplus.Cpu.units(1) }, memory: { request: Size.gibibytes(3) } },
  workload: { preventDeletion: true },
};
const DATA = { storage: STORAGE, credentials: Credentials.fromSecretName('password'), tls: Tls.fromIssuer('ca') };
const METRICS = { metrics: Metrics.podMonitor({ alerts: true }) };
const BACKUPS = {
  backup: { ...HELPER_POD, schedule: LEAP_DAY, storage: STORAGE, upload: { image: 'example.com/upload:${TAG}' } },
  restoreFrom: RestoreSource.fromContainer({ image: 'example.com/download:${TAG}' }),
  restorePod: HELPER_POD,
};
const SQL = {
  database: { name: 'shop', credentials: Credentials.fromSecretName('shop') },
  initScripts: { 'a.sql': 'DO $$ BEGIN END $$;\n', 'b.sh': 'echo "${HOME-none}" ${HOSTNAME} $$\n' },
};

type ServerClass = new (chart: Chart, id: string, props: any) => library.StatefulServer;

/** The client gets both kinds of URL, with the scripts that check their passwords. */
function addDatabases(db: library.Postgres | library.MySql, client: kplus.Deployment): void {
  const { credentials } = SQL.database;
  const crm = db.addDatabase('crm', { credentials });
  crm.connect(client, { prefix: 'CRM_', url: 'CRM_URL' });
  const encodedPassword = Credentials.fromSecretName('shop', { key: 'encoded' });
  crm.addReadOnlyUser('bi', { credentials }).connect(client, { prefix: 'BI_', url: 'BI_URL', encodedPassword });
}

function server(Server: ServerClass, props: object, variable: 'DOMAIN' | 'COUNT'): HealthyApp {
  return {
    name: `app-${Server.name.toLowerCase()}`,
    subject: `\`${Server.name}\` with all options`,
    what: 'installed',
    uses: ['TAG', variable],
    declare: (chart) => {
      const declared = new Server(chart, 'db', { ...COMMON, ...props });
      declared.workload.addNetworkPolicy();
      const client = { metadata: { name: 'shop' }, replicas: 1, containers: [{ image: 'example.com/shop:1.0' }] };
      const deployment = new kplus.Deployment(chart, 'shop', client);
      declared.connect(deployment);
      declared.workload.acknowledge('server-backup-untested', 'no backup runs');
      if (declared instanceof library.Postgres || declared instanceof library.MySql) addDatabases(declared, deployment);
    },
  };
}

const SERVERS = [
  server(
    library.Redis,
    { ...DATA, ...METRICS, ...BACKUPS, version: '8.8.0', sentinel: {}, settings: { maxclients: '${COUNT}' } },
    'COUNT',
  ),
  server(
    library.Postgres,
    {
      ...DATA,
      ...METRICS,
      ...BACKUPS,
      ...SQL,
      version: '17.10',
      settings: { cluster_name: '${DOMAIN}', search_path: '"$user", public' },
    },
    'DOMAIN',
  ),
  server(
    library.MySql,
    { ...DATA, ...METRICS, ...BACKUPS, ...SQL, version: '8.4.10', settings: { max_connections: '${COUNT}' } },
    'COUNT',
  ),
  server(
    library.Etcd,
    { ...DATA, ...METRICS, ...BACKUPS, version: '3.6.16', settings: { cors: 'https://${DOMAIN}' } },
    'DOMAIN',
  ),
  server(
    library.Kafka,
    {
      ...DATA,
      ...METRICS,
      version: '4.3.1',
      rackFromZone: true,
      // This cluster has no controller that would give a load balancer an address, so node ports are used.
      external: { host: 'kafka.example.com', nodePortBase: 30001 },
      settings: { 'log.retention.hours': '${COUNT}' },
    },
    'COUNT',
  ),
  server(
    library.ZooKeeper,
    { ...DATA, ...METRICS, version: '3.9.5', settings: { maxClientCnxns: '${COUNT}' } },
    'COUNT',
  ),
  server(library.Nats, { ...DATA, version: '2.14.5', settings: { server_tags: '[${DOMAIN}]' } }, 'DOMAIN'),
  server(
    library.Prometheus,
    {
      storage: STORAGE,
      version: '3.13.2',
      retention: Duration.days(30),
      config: { scrape_configs: [{ job_name: 'shop', static_configs: [{ targets: ['${DOMAIN}:80'] }] }] },
      ruleGroups: [
        { name: 'shop', rules: [{ alert: 'Down', expr: 'up == 0', annotations: { summary: '{{ $labels.job }}' } }] },
      ],
    },
    'DOMAIN',
  ),
  server(
    library.Memcached,
    { version: '1.6.45', cacheSize: Size.gibibytes(1), settings: { 'conn-limit': '${COUNT}' } },
    'COUNT',
  ),
];

/** The chart of the README's quick start and its Postgres, with a variable for the tag of its image. */
function quickStart(chart: Chart): void {
  const program = readmeProgramWithPostgres().replace(/alertmanager:v[\d.]+/, () => 'alertmanager:${TAG}');
  declareProgram(App.of(chart), program, chart.namespace!);
}

function ownScript(chart: Chart): void {
  const set = new StatefulWorkload(chart, 'db', {
    replicas: 2,
    runAs: 999,
  });
  const script = `exec db ${set.selfShell('--id={ordinal+1} --host={fqdn} --log={name}_log')} --domain=\${DOMAIN}`;
  const container = set.addContainer({
    image: 'example.com/db:1.0',
    command: ['sh', '-c', script],
    ports: [{ name: 'db', number: 7000 }],
    readiness: kplus.Probe.fromCommand(['sh', '-c', set.selfShell('db ping {fqdn}')]),
  });
  set.claim('data', { storage: STORAGE }).mount(container, '/data');
}

export const APPS: readonly HealthyApp[] = [
  { name: 'app-readme', subject: "the README's app", what: 'installed', uses: ['TAG'], declare: quickStart },
  {
    name: 'app-self-shell',
    subject: 'a script with `selfShell()`',
    what: 'installed',
    uses: ['DOMAIN'],
    declare: ownScript,
  },
  ...SERVERS,
  ...DATABASE_APPS,
];

/** A server with backups and nothing else. */
export function withBackups(version: string): HealthyApp['declare'] {
  const { storage, credentials } = DATA;
  const backup = { schedule: LEAP_DAY, storage };
  const workload = { acknowledge: { 'server-backup-untested': 'no backup runs' } };
  return (chart) => new library.Redis(chart, 'db', { version, storage, credentials, backup, workload });
}

/** A server with these added databases, whose CronJob does not run during the test. */
export function withDatabases(...names: string[]): HealthyApp['declare'] {
  const { storage, credentials } = DATA;
  return (chart) => {
    const props = { version: '17.10', replicas: 1, storage, credentials };
    const db = new library.Postgres(chart, 'db', { ...props, databaseJobs: { schedule: LEAP_DAY } });
    for (const name of names) db.addDatabase(name, { credentials });
  };
}

/** Unlike a synth, this does not print the warnings of the deprecated declarations. */
export function objectsOf(namespace: string, declare: HealthyApp['declare']): KubernetesObject[] {
  const app = new App();
  declare(new Chart(app, 'chart', { namespace }));
  return app.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .map((object) => object.toJson());
}
