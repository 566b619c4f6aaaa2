import { deepStrictEqual, rejects } from 'assert';
import { Chart, Cron, Size } from 'cdk8s';
import { KUBE_STATE_METRICS, Monitoring } from './monitoring';
import { OVERDUE_SECONDS, shortenedGroups } from './shortened';
import { Credentials, Metrics, Postgres, Redis, RedisCache, StatefulWorkload } from '../../../../src';
import { goBinary } from '../../../harness/build/go-binary';
import { PROMETHEUS } from '../../../harness/build/programs';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import * as postgres from '../../servers/postgres/images';
import * as redis from '../../servers/redis/images';
import { LiveSet } from '../../support/live-set';
import { patch, restart, whenUpdated } from '../../support/rollout';
import { createSecret } from '../../support/secrets';

const POSTGRES_VERSION = '17.10';
const SECONDS = 300;
/** The first start of Postgres lasts until this file exists. */
const MAY_START = '/var/run/postgresql/may-start';
const LAST_SUCCESS = 'kube_cronjob_status_last_successful_time{cronjob="db-databases"}';
const FIRING = 'ALERTS{alertstate="firing"}';
const CAUSED_BY_FAULTS = [
  'cache ServerMetricsMissing',
  'cache ServerOutOfMemory',
  'db ServerDatabasesOverdue',
  'db ServerMemberMissing',
  'db ServerUnavailable',
  'kv ServerMemberMissing',
  'kv ServerUnavailable',
];

interface Stage {
  readonly context: Context;
  readonly monitoring: Monitoring;
  /** A Postgres with a standby and an added database. */
  readonly db: LiveSet;
  /** A Redis with three members and Sentinel. */
  readonly kv: LiveSet;
}

export const serverAlerts: Scenario = {
  name: 'server-alerts',
  description:
    'with kube-state-metrics, the alerts for a lost primary or majority, a kill for memory, overdue databases and missing metrics fire and clear, healthy servers raise none, and a first start, an update and zero replicas do not page',
  system: 'Prometheus',
  images: () => [
    postgres.serverImage(POSTGRES_VERSION),
    postgres.exporterImage(),
    redis.serverImage('redis'),
    redis.exporterImage(),
  ],
  packages: postgres.POSTGRES_PACKAGES,
  prepare: () => [KUBE_STATE_METRICS, PROMETHEUS].forEach(goBinary),
  ours: true,
  slow: true,
  run: async (context) => {
    const stage = await setUp(context);
    await startSlowly(stage);
    await whenHealthy(stage);
    // The Jobs take longest to become overdue, so the other faults happen meanwhile.
    await context.client.delete(context.path('secrets/shop'));
    await Promise.all([update(stage), exhaustMemory(stage)]);
    await Promise.all([loseMembers(stage), stopScraping(stage)]);
    await whenAlerts(stage, FIRING, ['db ServerDatabasesOverdue warning']);
    await createSecret(context, 'shop', { password: 'of-the-shop' });
    await whenHealthy(stage);
    await scaleToZero(stage);
    await expectNoOtherAlerts(stage);
  },
};

function declare(chart: Chart): StatefulWorkload[] {
  const watched = {
    credentials: Credentials.fromSecretName('password'),
    metrics: Metrics.podMonitor({ alerts: true }),
  };
  const stored = { ...watched, storage: Size.gibibytes(4) };
  const db = new Postgres(chart, 'db', {
    ...stored,
    version: POSTGRES_VERSION,
    replicas: 2,
    initScripts: { 'wait.sh': `until [ -e ${MAY_START} ]; do sleep 1; done` },
    databaseJobs: { schedule: Cron.everyMinute() },
  });
  db.addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
  const version = redis.VERSIONS.redis;
  const kv = new Redis(chart, 'kv', { ...stored, version, sentinel: {} });
  const cache = new RedisCache(chart, 'cache', { ...watched, version, memory: Size.mebibytes(64) });
  return [db.workload, kv.workload, cache.workload];
}

async function setUp(context: Context): Promise<Stage> {
  const { declared, objects } = context.synth(declare);
  const ofKind = (kind: string) => objects.filter((object) => object.kind === kind);
  await createSecret(context, 'password', { password: 'of-the-administrator' });
  await createSecret(context, 'shop', { password: 'of-the-shop' });
  await context.apply({ objects: objects.filter(({ apiVersion }) => apiVersion !== 'monitoring.coreos.com/v1') });
  const monitoring = context.onHost(() => new Monitoring(context, ofKind('PodMonitor')));
  await monitoring.start(ofKind('PrometheusRule').flatMap(shortenedGroups));
  const [db, kv] = await Promise.all(declared.map((each) => LiveSet.apply(context, { declared: each, objects: [] })));
  return { context, monitoring, db, kv };
}

async function startSlowly(stage: Stage): Promise<void> {
  const { context, db, kv } = stage;
  await whenAlerts(stage, 'ALERTS{server="db",alertstate="firing"}', ['db ServerMemberMissing warning']);
  deepStrictEqual(await alerts(stage, 'ALERTS{server="db"}'), ['db ServerMemberMissing warning']);
  await context.eventually('the first start to go on', () => context.exec('db-0', ['sh', '-c', `: > ${MAY_START}`]));
  await Promise.all([db.whenStarted(), kv.whenStarted()]);
}

/** Waits until the CronJob has succeeded, and no alert has even been pending for several evaluations. */
async function whenHealthy(stage: Stage): Promise<void> {
  await whenReported(stage, LAST_SUCCESS);
  await whenAlerts(stage, 'last_over_time(ALERTS[15s])', []);
  deepStrictEqual(await stage.monitoring.brokenRules(), []);
}

async function update(stage: Stage): Promise<void> {
  const { context, db } = stage;
  context.step('updating db');
  await restart(context, db);
  await whenUpdated(context, db, SECONDS);
  await whenAlerts(stage, 'ALERTS{alertname="ServerUnavailable"}', []);
  const hasEverFired = 'last_over_time(ALERTS{alertname="ServerUnavailable",alertstate="firing"}[1h])';
  deepStrictEqual(await alerts(stage, hasEverFired), []);
}

/** Redis checks `maxmemory` only before a command, so one large value takes it beyond the container's limit. */
async function exhaustMemory(stage: Stage): Promise<void> {
  const fill = `REDISCLI_AUTH=of-the-administrator redis-cli -e eval "return #string.rep('x', 2e8)" 0`;
  await rejects(stage.context.exec('cache-0', ['sh', '-c', fill], SECONDS));
  await whenAlerts(stage, firing('ServerOutOfMemory'), ['cache ServerOutOfMemory warning cache-0 redis']);
}

async function stopScraping(stage: Stage): Promise<void> {
  stage.monitoring.ignoredMonitors.add('cache');
  await whenAlerts(stage, firing('ServerMetricsMissing'), ['cache ServerMetricsMissing warning']);
  stage.monitoring.ignoredMonitors.clear();
}

/** A ResourceQuota keeps the deleted pods from returning. */
async function loseMembers(stage: Stage): Promise<void> {
  const { context, db, kv } = stage;
  const { client, namespace } = context;
  const quota = context.path('resourcequotas/no-pods');
  const metadata = { name: 'no-pods', namespace };
  await client.create({ apiVersion: 'v1', kind: 'ResourceQuota', metadata, spec: { hard: { pods: '0' } } });
  await context.until('the quota to apply', SECONDS, async () => (await client.get(quota)).status?.hard);

  await db.remove(await db.pod(0));
  await kv.remove(await kv.pod(2));
  await whenReported(stage, 'absent(kube_pod_info{pod="kv-2"})');
  await whenAlerts(stage, 'ALERTS{server="kv"}', ['kv ServerMemberMissing warning']);
  await kv.remove(await kv.pod(1));
  await whenAlerts(stage, firing('ServerUnavailable'), [
    'db ServerUnavailable critical',
    'kv ServerUnavailable critical',
  ]);
  // Jobs that wait for a server that is down raise no alert of their own.
  await whenReported(stage, `time() - ${LAST_SUCCESS} > ${OVERDUE_SECONDS + 15}`);
  deepStrictEqual(await alerts(stage, 'ALERTS{alertname="ServerDatabasesOverdue"}'), []);

  await client.delete(quota);
  // After its many failures, the controller would wait for minutes. Any change makes it try again at once.
  const touched = { metadata: { annotations: { 'example.com/quota': 'deleted' } } };
  for (const set of [db, kv]) await patch(context, set, touched);
}

async function scaleToZero(stage: Stage): Promise<void> {
  await stage.db.scale(0);
  await whenReported(stage, 'absent_over_time(kube_pod_info{pod=~"db-[01]"}[15s])');
  deepStrictEqual(await alerts(stage, 'ALERTS{server="db"}'), []);
}

/** A brief false alert can be gone before one of the steps looks for it. */
async function expectNoOtherAlerts(stage: Stage): Promise<void> {
  const haveEverFired = `count by (server, alertname) (last_over_time(${FIRING}[1h]))`;
  deepStrictEqual(await alerts(stage, haveEverFired), CAUSED_BY_FAULTS);
}

function firing(alert: string): string {
  return `ALERTS{alertname="${alert}",alertstate="firing"}`;
}

/** One line for each alert that a query returns. */
async function alerts({ monitoring }: Stage, query: string): Promise<string[]> {
  const found = await monitoring.query(query);
  return found
    .map(({ server, alertname, severity, pod, container }) => [server, alertname, severity, pod, container])
    .map((labels) => labels.join(' ').trim())
    .sort();
}

async function whenAlerts(stage: Stage, query: string, expected: readonly string[]): Promise<void> {
  const what = `${query} to return ${expected.join(' and ') || 'nothing'}`;
  const areAsExpected = async () => {
    deepStrictEqual(await alerts(stage, query), expected);
    return true;
  };
  stage.context.step(`waiting for ${what}`);
  await stage.context.until(what, SECONDS, areAsExpected, 1000);
}

async function whenReported({ context, monitoring }: Stage, query: string): Promise<void> {
  await context.until(`a result of ${query}`, SECONDS, async () => (await monitoring.query(query)).length > 0, 1000);
}
