// Declarations with every server class, with its options on and off.
import { App, Chart, Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type * as library from '../../../../src';
import type { Library } from '../released-sources';

/** Props that are switched on together, and those that must be off then. Each class has its own type of props, so they are checked by the synth. */
type Option = (chart: Chart) => object;
export type Options = Readonly<Record<string, Option>>;

export interface ServerClass {
  readonly create: (chart: Chart, id: string, props: any) => library.StatefulServer;
  readonly required: object;
  /** Options that can all be on at once. */
  readonly options: Options;
  /** Other values for some of those options. */
  readonly alternatives: Options;
}

/** One declaration, by a name that says what is switched on. */
export interface Declaration {
  readonly name: string;
  declare(): Chart;
}

const STORAGE = Size.gibibytes(10);
const BACKUP = { schedule: Cron.daily(), storage: STORAGE };

function commonOptions({ Spread }: Library, settings: Record<string, string>): Options {
  return {
    settings: () => ({ settings }),
    resources: () => ({
      resources: { cpu: { request: kplus.Cpu.units(1) }, memory: { request: Size.gibibytes(3) } },
    }),
    registry: () => ({ registry: 'mirror.example.com' }),
    arbitraryUser: () => ({ arbitraryUser: true }),
    workload: () => ({ workload: { ordinalsStart: 5, spread: Spread.perHost() } }),
  };
}

type Constructor = new (chart: Chart, id: string, props: any) => library.StatefulServer;

function creating(Server: Constructor): ServerClass['create'] {
  return (chart, id, props) => new Server(chart, id, props);
}

export function serverClasses(lib: Library): Readonly<Record<string, ServerClass>> {
  const { Credentials, Disruption, Metrics, RestoreSource, Tls } = lib;
  const credentials = Credentials.fromSecretName('password');
  const account = (chart: Chart, id: string) => new kplus.ServiceAccount(chart, id, { metadata: { name: id } });

  const tls: Options = { tls: () => ({ tls: Tls.fromIssuer('ca') }) };
  const metrics: Options = { metrics: () => ({ metrics: Metrics.podMonitor() }) };
  const backups: Options = {
    backup: () => ({ backup: BACKUP }),
    restoreFrom: () => ({ restoreFrom: RestoreSource.fromClaim('old-backup') }),
  };
  const database: Options = {
    database: () => ({ database: { name: 'shop', credentials: Credentials.fromSecretName('shop') } }),
    initScripts: () => ({ initScripts: { 'schema.sql': 'CREATE TABLE orders (id bigint PRIMARY KEY);' } }),
  };

  const commonAlternatives: Options = {
    'one member': () => ({ replicas: 1, disruption: Disruption.allowOutage('one is enough'), sentinel: undefined }),
    'five members': () => ({ replicas: 5 }),
    'own image': () => ({ image: 'registry.example.com/server:2026.2' }),
  };
  const otherAccess: Options = {
    'no password': () => ({
      credentials: Credentials.none('the network is closed'),
      database: undefined,
      external: undefined,
    }),
    'key of the password': () => ({ credentials: Credentials.fromSecretName('password', { key: 'root' }) }),
    'TLS from a Secret': () => ({ tls: Tls.fromSecretName('certificate') }),
    'storage class': () => ({ storageClassName: 'fast' }),
  };
  const otherMetrics: Options = { 'metrics by annotations': () => ({ metrics: Metrics.annotations() }) };
  const otherBackups: Options = {
    'backup with an upload': (chart) => ({
      backup: {
        ...BACKUP,
        keep: 3,
        timeZone: 'Europe/Berlin',
        timeout: Duration.hours(2),
        upload: { image: 'example.com/upload:1.0' },
        serviceAccount: account(chart, 'upload'),
      },
    }),
    'restore by a download': (chart) => ({
      restoreFrom: RestoreSource.fromContainer({ image: 'example.com/download:1.0' }, account(chart, 'download')),
    }),
  };

  const dataServer = (
    Server: Constructor,
    version: string,
    settings: Record<string, string>,
    options: Options = {},
    alternatives: Options = {},
  ): ServerClass => ({
    create: creating(Server),
    required: { version, storage: STORAGE, credentials },
    options: { ...commonOptions(lib, settings), ...tls, ...metrics, ...options },
    alternatives: { ...commonAlternatives, ...otherAccess, ...otherMetrics, ...alternatives },
  });

  return {
    Redis: dataServer(
      lib.Redis,
      '8.8.0',
      { maxmemory: '100mb' },
      { ...backups, sentinel: () => ({ sentinel: {} }) },
      {
        ...otherBackups,
        'Valkey': () => ({ engine: lib.RedisEngine.VALKEY, version: '9.1.0' }),
        'options of Sentinel': () => ({ sentinel: { masterName: 'main', downAfter: Duration.seconds(20) } }),
      },
    ),
    Postgres: dataServer(
      lib.Postgres,
      '17.10',
      { max_connections: '200' },
      { ...backups, ...database },
      { ...otherBackups, 'version 18': () => ({ version: '18.6' }), 'Alpine': () => ({ version: '17.10-alpine' }) },
    ),
    MySql: dataServer(lib.MySql, '8.4.10', { max_connections: '500' }, { ...backups, ...database }, otherBackups),
    Etcd: {
      ...dataServer(lib.Etcd, '3.6.16', { 'heartbeat-interval': '200' }, backups, otherBackups),
      create: (chart, id, props) => {
        const etcd = new lib.Etcd(chart, id, props);
        if (!props.tls) etcd.workload.addNetworkPolicy();
        return etcd;
      },
    },
    Kafka: dataServer(
      lib.Kafka,
      '4.3.1',
      { 'log.retention.hours': '72' },
      {
        rackFromZone: () => ({ rackFromZone: true }),
        external: () => ({
          tls: Tls.fromIssuer('ca'),
          external: { host: 'kafka-{ordinal}.example.com', sourceRanges: ['203.0.113.0/24'] },
        }),
      },
      {
        'three controllers of five': () => ({ replicas: 5, controllers: 3 }),
        'node ports': () => ({
          tls: Tls.fromIssuer('ca'),
          external: { host: 'kafka.example.com', nodePortBase: 31000 },
        }),
      },
    ),
    ZooKeeper: dataServer(lib.ZooKeeper, '3.9.5', { maxClientCnxns: '200' }),
    Nats: {
      create: creating(lib.Nats),
      required: { version: '2.14.5', storage: STORAGE, credentials },
      options: { ...commonOptions(lib, { max_payload: '8MB' }), ...tls },
      alternatives: { ...commonAlternatives, ...otherAccess },
    },
    Prometheus: {
      create: creating(lib.Prometheus),
      required: { version: '3.13.2', storage: STORAGE },
      options: {
        ...commonOptions(lib, { 'query.timeout': '1m' }),
        retention: () => ({ retention: Duration.days(30) }),
        config: () => ({
          config: { scrape_configs: [{ job_name: 'shop', static_configs: [{ targets: ['shop:80'] }] }] },
        }),
        ruleGroups: () => ({ ruleGroups: [{ name: 'shop', rules: [{ alert: 'ShopDown', expr: 'up == 0' }] }] }),
      },
      alternatives: commonAlternatives,
    },
    Memcached: {
      create: creating(lib.Memcached),
      required: { version: '1.6.45' },
      options: { ...commonOptions(lib, { 'conn-limit': '2048' }), cacheSize: () => ({ cacheSize: Size.gibibytes(1) }) },
      alternatives: commonAlternatives,
    },
  };
}

/**
 * The combinations to test: no option, all options, each option alone, each option left out, and each alternative both
 * alone and with all options.
 */
function combinations({ options, alternatives }: ServerClass): Array<[name: string, options: Option[]]> {
  const all = Object.values(options);
  const result: Array<[string, Option[]]> = [
    ['no option', []],
    ['all options', all],
  ];
  for (const [name, option] of Object.entries(options)) {
    result.push([`only ${name}`, [option]], [`all but ${name}`, all.filter((other) => other !== option)]);
  }
  for (const [name, alternative] of Object.entries(alternatives)) {
    result.push([`only ${name}`, [alternative]], [`all options and ${name}`, [...all, alternative]]);
  }
  return result;
}

function connectClients(chart: Chart, server: library.StatefulServer): void {
  const client = (name: string) => ({
    metadata: { name },
    containers: [{ image: 'example.com/shop:1.0', envVariables: { MODE: kplus.EnvValue.fromValue('live') } }],
  });
  server.connect(new kplus.Deployment(chart, 'shop', client('shop')));
  server.connect(new kplus.Job(chart, 'migrate', client('migrate')), { prefix: 'MAIN_' });
}

export function declaration(name: string, fill: (chart: Chart) => void): Declaration {
  const declare = (): Chart => {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    fill(chart);
    return chart;
  };
  return { name, declare };
}

export function declarationsOf(classes: Readonly<Record<string, ServerClass>>): Declaration[] {
  return Object.entries(classes).flatMap(([className, serverClass]) =>
    combinations(serverClass).map(([name, options]) =>
      declaration(`${className}, ${name}`, (chart) => {
        const props = Object.assign({}, serverClass.required, ...options.map((option) => option(chart)));
        connectClients(chart, serverClass.create(chart, 'server', props));
      }),
    ),
  );
}
