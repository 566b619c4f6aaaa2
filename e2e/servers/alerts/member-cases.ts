// The cases of the alerts that depend on the state of the members' pods.
import { Chart, Cron } from 'cdk8s';
import {
  AlertCase,
  COMMON,
  HOUR,
  PAGE,
  READY,
  REPLICAS,
  alsoOnOpenShift,
  always,
  created,
  exists,
  member,
  podReady,
  state,
  succeeded,
  times,
  warning,
} from './cases';
import { Firing, Series } from './promtool';
import { Credentials, Etcd, Kafka, MariaDb, MySql, Postgres, Redis, ZooKeeper } from '../../../src';

const postgres = (chart: Chart) => new Postgres(chart, 'db', { ...COMMON, version: '17.10' });
const mySql = (chart: Chart) => new MySql(chart, 'db', { ...COMMON, version: '8.4.10' });
const mariaDb = (chart: Chart) => new MariaDb(chart, 'db', { ...COMMON, version: '11.8.6' });
const redis = (chart: Chart) => new Redis(chart, 'db', { ...COMMON, version: '8.8.0' });
const sentinel = (chart: Chart) => new Redis(chart, 'db', { ...COMMON, version: '8.8.0', sentinel: {} });
const etcd = (chart: Chart) => new Etcd(chart, 'db', { ...COMMON, version: '3.6.16', workload: { isolate: true } });
const zooKeeper = (chart: Chart) => new ZooKeeper(chart, 'db', { ...COMMON, version: '3.9.5' });
const kafka = (chart: Chart) => new Kafka(chart, 'db', { ...COMMON, version: '4.3.1', replicas: 5, controllers: 3 });
const withDatabase = (schedule?: Cron) => (chart: Chart) => {
  const server = new Postgres(chart, 'db', { ...COMMON, version: '17.10', databaseJobs: { schedule } });
  server.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
};

/** For each server, a metric that the fault suite reads from its real exporter, and its value on a healthy member. */
const EXPORTERS = [
  { server: 'Postgres', declare: postgres, metric: 'pg_up', value: 1 },
  { server: 'MySQL', declare: mySql, metric: 'mysql_up', value: 1 },
  { server: 'MariaDB', declare: mariaDb, metric: 'mysql_up', value: 1 },
  { server: 'Redis', declare: redis, metric: 'redis_up', value: 1 },
  { server: 'etcd', declare: etcd, metric: 'etcd_server_proposals_committed_total', value: 7 },
  { server: 'ZooKeeper', declare: zooKeeper, metric: 'znode_count', value: 5 },
  { server: 'Kafka', declare: kafka, metric: 'kafka_server_replicamanager_underreplicatedpartitions', value: 0 },
];

const SET_CREATED = state('statefulset_created', 'statefulset="db"');
const MISSING = warning('ServerMemberMissing');
const DOWN: readonly Firing[] = [{ alertname: 'ServerUnavailable', severity: 'critical' }, MISSING];

/** A number of steps, and one character for each pod: `1` if it is ready, `0` if it is not, and `-` if it does not exist. */
type Phase = readonly [steps: number, pods: string];

/** A server that was created at time 0, is scraped, and goes through these phases. */
function members(...phases: readonly Phase[]): Series {
  const ordinals = [...phases[0][1]].map((_, ordinal) => ordinal);
  const readiness = (ordinal: number) =>
    phases.map(([steps, pods]) =>
      pods[ordinal] === '-' ? `stale _x${steps - 1}` : times(steps, Number(pods[ordinal])),
    );
  const readyCounts = phases.map(([steps, pods]) => times(steps, [...pods].filter((pod) => pod === '1').length));
  return {
    [SET_CREATED]: always(0),
    [REPLICAS]: always(ordinals.length),
    [READY]: readyCounts.join(' '),
    ...Object.fromEntries(ordinals.map((ordinal) => [podReady(ordinal), readiness(ordinal).join(' ')])),
    ...Object.fromEntries(EXPORTERS.map(({ metric, value }) => [member(metric, 'db-0'), always(value)])),
  };
}

/** The same series with another label value. */
function relabelled(series: Series, from: string, to: string): Series {
  return Object.fromEntries(
    Object.entries(series).map(([name, values]) => [name.replace(`"${from}"`, `"${to}"`), values]),
  );
}

const ALL_READY = members([2200, '111']);
const IN_OTHER_NAMESPACE = relabelled(ALL_READY, 'prod', 'dev');
const LOST_MAJORITY = members([5, '111'], [15, '011'], [15, '0-1'], [5, '111']);

const UNAVAILABLE_CASES: readonly AlertCase[] = [
  ...Object.entries({ Postgres: postgres, MySQL: mySql, Redis: redis }).map(([server, declare]) => ({
    description: `${server} is unavailable after ten minutes without its primary, but not without its replicas`,
    declare,
    series: { ...IN_OTHER_NAMESPACE, ...members([5, '111'], [15, '1-0'], [5, '-11'], [10, '011'], [5, '111']) },
    firing: { '19m': [MISSING], '29m': [MISSING], '31m': DOWN, '36m': [] },
  })),
  ...Object.entries({ 'Redis with Sentinel': sentinel, etcd, 'ZooKeeper': zooKeeper }).map(([server, declare]) => ({
    description: `${server} is unavailable without its majority, also with two replicas of kube-state-metrics`,
    declare,
    series: { ...LOST_MAJORITY, ...relabelled(LOST_MAJORITY, 'ksm', 'second-ksm') },
    firing: { '19m': [MISSING], '29m': [MISSING], '31m': DOWN, '36m': [] },
  })),
  {
    description: 'Kafka is unavailable without most of its controllers, however many brokers are ready',
    declare: kafka,
    series: members([5, '11111'], [15, '01100'], [15, '00111']),
    firing: { '19m': [MISSING], '31m': DOWN },
    annotations: {
      summary: 'prod/db cannot accept writes.',
      description: 'Fewer than 2 of the pods db-0, db-1, db-2 are ready.',
      runbook_url: `${PAGE}#serverunavailable`,
    },
  },
  {
    description: 'a server is not unavailable during an update in which each member takes eight minutes',
    declare: postgres,
    series: members([5, '111'], [8, '110'], [8, '101'], [8, '011'], [5, '111']),
    firing: { '20m': [MISSING], '28m': [MISSING], '30m': [] },
  },
  {
    description: 'a server with zero replicas is not unavailable, and needs no metrics from an exporter',
    declare: postgres,
    series: {
      ...members([5, '111'], [60, '---']),
      [REPLICAS]: `${times(5, 3)} ${always(0)}`,
      [member('pg_up', 'db-0')]: `${times(5, 1)} stale`,
    },
    firing: { '50m': [] },
  },
  {
    description: 'an old server is unavailable even if Prometheus has never seen it ready',
    declare: postgres,
    series: { ...members([20, '000']), [SET_CREATED]: always(-25 * HOUR) },
    firing: { '9m': [], '11m': DOWN },
  },
];

const DATABASES: Series = { [created('db-databases')]: always(0), [exists('db-databases')]: always(1) };
const OVERDUE = warning('ServerDatabasesOverdue');

/** These rules read a creation time, and must also work without it. */
const AGE_CASES: readonly AlertCase[] = [
  {
    description: 'a server in its first start is unavailable only after a day',
    declare: postgres,
    step: '5m',
    series: members([300, '0--']),
    firing: { '15m': [MISSING], '24h': [MISSING], '24h20m': DOWN },
  },
  {
    description: 'a new server that has been ready once is unavailable for as long as its outage lasts',
    declare: postgres,
    step: '5m',
    series: members([2, '111'], [900, '---']),
    firing: { '25m': DOWN, '24h15m': DOWN, '72h': DOWN },
  },
  {
    description: 'added databases are overdue from 65 minutes after the last success until the next one',
    declare: withDatabase(),
    series: { ...ALL_READY, ...DATABASES, [succeeded('db-databases')]: `_x10 ${times(110, 600)} ${always(2 * HOUR)}` },
    firing: { '85m': [], '87m': [OVERDUE], '121m': [] },
  },
  {
    description: 'added databases whose Jobs have never succeeded are overdue by their own schedule',
    declare: withDatabase(Cron.daily()),
    step: '5m',
    series: { ...ALL_READY, ...DATABASES },
    firing: { '25h': [], '25h20m': [OVERDUE] },
  },
  {
    description: 'added databases are not overdue until the primary has been ready for ten minutes',
    declare: withDatabase(),
    series: { ...members([120, '0--'], [20, '10-']), ...DATABASES },
    firing: { '119m': [MISSING], '129m': [MISSING], '131m': [MISSING, OVERDUE] },
  },
];

const CONTAINER = 'pod="db-1",uid="1",container="postgres"';
const RESTARTS = state('pod_container_status_restarts_total', CONTAINER);
const STARTED = state('pod_container_state_started', CONTAINER);
const endedFor = (reason: string) =>
  state('pod_container_status_last_terminated_reason', `${CONTAINER},reason="${reason}"`);
const KILLED = warning('ServerOutOfMemory', { pod: 'db-1', container: 'postgres' });
const KILLED_ONCE: Series = {
  [RESTARTS]: `${times(10, 0)} ${always(1)}`,
  [STARTED]: `${times(10, 0)} ${always(600)}`,
  [endedFor('OOMKilled')]: `_x10 ${always(1)}`,
};

const MEMORY_CASES: readonly AlertCase[] = [
  {
    description: 'a container that was killed for memory raises an alert for an hour',
    declare: postgres,
    series: { ...ALL_READY, ...KILLED_ONCE },
    firing: { '9m': [], '10m': [KILLED], '69m': [KILLED], '71m': [] },
  },
  {
    description: 'a container that was killed for memory before the first scrape raises an alert',
    declare: postgres,
    series: { ...ALL_READY, [RESTARTS]: always(1), [STARTED]: always(0), [endedFor('OOMKilled')]: always(1) },
    firing: { '1m': [KILLED] },
    annotations: {
      summary: 'A member of prod/db has run out of memory.',
      description: 'The container postgres of the pod db-1 was killed with the reason OOMKilled.',
      runbook_url: `${PAGE}#serveroutofmemory`,
    },
  },
  {
    description: 'a container that is always killed for memory before a scrape sees it running raises an alert',
    declare: postgres,
    step: '5m',
    series: { ...ALL_READY, [RESTARTS]: '1+1x30', [endedFor('OOMKilled')]: always(1) },
    firing: { '2h': [KILLED] },
  },
  {
    description: 'another crash raises no alert, and neither does a backup that was killed for memory',
    declare: postgres,
    series: {
      ...ALL_READY,
      ...relabelled(KILLED_ONCE, 'OOMKilled', 'Error'),
      ...relabelled(KILLED_ONCE, 'db-1', 'db-backup-1-abcde'),
    },
    firing: { '12m': [] },
  },
];

const NO_METRICS = warning('ServerMetricsMissing');

const METRICS_CASES: readonly AlertCase[] = [
  ...EXPORTERS.map(({ server, declare, metric, value }) => ({
    description: `the metrics of ${server} are missing while only another namespace has them`,
    declare,
    series: {
      ...IN_OTHER_NAMESPACE,
      ...ALL_READY,
      [member(metric, 'db-0')]: `${times(40, value)} stale _x39 ${always(value)}`,
    },
    firing: { '69m': [], '71m': [NO_METRICS], '81m': [] },
  })),
  {
    description: 'the metrics of a ready server are missing if its exporter cannot reach it',
    declare: postgres,
    series: { ...ALL_READY, [member('pg_up', 'db-0')]: always(0) },
    firing: { '31m': [NO_METRICS] },
  },
  {
    description: 'the metrics of added databases are missing if their CronJob has been deleted',
    declare: withDatabase(),
    series: ALL_READY,
    firing: { '31m': [{ ...NO_METRICS, cronjob: 'db-databases' }] },
  },
];

export const MEMBER_CASES: readonly AlertCase[] = [
  ...UNAVAILABLE_CASES,
  ...alsoOnOpenShift(AGE_CASES),
  ...MEMORY_CASES,
  ...METRICS_CASES,
];
