// The series have the names and labels of kube-state-metrics 2.20 (internal/store/{cronjob,job,pod,statefulset}.go) and of the kubelet 1.34
// (pkg/kubelet/metrics/collectors/volume_stats.go), and the label `instance` that a scrape adds.
import { Chart, Cron, Size } from 'cdk8s';
import { AlertTest, Firing, Series } from './promtool';
import { Bucket, BucketCredentials, Credentials, Etcd, Kafka, Metrics, MySql, Postgres, Redis } from '../../../src';

export interface AlertCase extends AlertTest {
  readonly description: string;
  readonly declare: (chart: Chart) => unknown;
}

const WATCHED = {
  credentials: Credentials.fromSecretName('password'),
  metrics: Metrics.podMonitor({ alerts: true }),
};
export const COMMON = { ...WATCHED, storage: Size.gibibytes(10) };
const BACKUP = { schedule: Cron.daily(), storage: Size.gibibytes(50), verify: Cron.weekly() };

export const postgres = (chart: Chart) => new Postgres(chart, 'db', { ...COMMON, version: '17.10', backup: BACKUP });
export const redisWith = (settings: Readonly<Record<string, string>>) => (chart: Chart) =>
  new Redis(chart, 'db', { ...COMMON, version: '8.8.0', settings });
export const redis = redisWith({});

export const HOUR = 3600;
export const PAGE = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/guides/alerts.md';

/** In promtool, `ax9` has ten values, and `_x9` leaves out nine. */
export const times = (count: number, value: number) => `${value}x${count - 1}`;
export const always = (value: number) => times(2200, value);

export const state = (metric: string, labels: string, namespace = 'prod') =>
  `kube_${metric}{instance="ksm",namespace="${namespace}",${labels}}`;
export const READY = state('statefulset_status_replicas_ready', 'statefulset="db"');
export const REPLICAS = state('statefulset_replicas', 'statefulset="db"');
export const podReady = (ordinal: number) => state('pod_status_ready', `pod="db-${ordinal}",condition="true"`);
export const created = (cronJob: string) => state('cronjob_created', `cronjob="${cronJob}"`);
export const exists = (cronJob: string) => state('cronjob_info', `cronjob="${cronJob}",concurrency_policy="Forbid"`);
export const succeeded = (cronJob: string) => state('cronjob_status_last_successful_time', `cronjob="${cronJob}"`);
export const member = (metric: string, pod: string) => `${metric}{instance="${pod}",namespace="prod",pod="${pod}"}`;

/** A server that was created at time 0, with three ready members. */
export const HEALTHY: Series = {
  [READY]: always(3),
  [REPLICAS]: always(3),
  [podReady(0)]: always(1),
  [member('pg_up', 'db-2')]: always(1),
  [member('redis_up', 'db-2')]: always(1),
  [created('db-backup')]: always(0),
  [created('db-verify')]: always(0),
  [exists('db-backup')]: always(1),
  [exists('db-verify')]: always(1),
};

/** The deny list in assets/kube-state-metrics/deployment.yaml of openshift/cluster-monitoring-operator has `^kube_.+_created$`. */
function onOpenShift(series: Series): Series {
  return Object.fromEntries(Object.entries(series).filter(([name]) => !/^kube_\w+_created\{/.test(name)));
}

export function alsoOnOpenShift(cases: readonly AlertCase[]): AlertCase[] {
  return cases.flatMap((each) => [
    each,
    { ...each, description: `on OpenShift, ${each.description}`, series: onOpenShift(each.series) },
  ]);
}

/** @param failed the values of the Job's Failed condition over time */
function job(cronJob: string, createdAt: number, failed: string, namespace = 'prod'): Series {
  const name = `job_name="${cronJob}-${createdAt}"`;
  const owner = `owner_kind="CronJob",owner_name="${cronJob}",owner_is_controller="true"`;
  return {
    [state('job_created', name, namespace)]: always(createdAt),
    [state('job_status_start_time', name, namespace)]: always(createdAt),
    [state('job_owner', `${name},${owner}`, namespace)]: always(1),
    [state('job_failed', `${name},condition="true"`, namespace)]: failed,
    [state('job_failed', `${name},condition="false"`, namespace)]: failed.replace(/\b1x/g, '0x'),
  };
}

/** A volume of 100 bytes. */
function volume(claim: string, available: string, capacity = always(100)): Series {
  const labels = `{instance="node-0",namespace="prod",persistentvolumeclaim="${claim}"}`;
  return {
    [`kubelet_volume_stats_available_bytes${labels}`]: available,
    [`kubelet_volume_stats_capacity_bytes${labels}`]: capacity,
  };
}

export const warning = (alertname: string, labels: object = {}): Firing => ({
  alertname,
  severity: 'warning',
  ...labels,
});
const BACKUP_OVERDUE: Firing = { alertname: 'ServerBackupOverdue', severity: 'critical' };

const BUCKET = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3-keys') });
const recovering = (chart: Chart) =>
  new Postgres(chart, 'db', {
    ...COMMON,
    version: '17.10',
    backup: { ...BACKUP, storage: undefined, bucket: BUCKET },
  });

const labelsOfContainer = (container: string) => `pod="db-0",uid="1",container="${container}"`;

/** A container that has restarted in the tenth minute. */
function restarted(container: string): Series {
  const labels = labelsOfContainer(container);
  return {
    [state('pod_container_status_restarts_total', labels)]: `${times(10, 0)} ${always(1)}`,
    [state('pod_container_state_started', labels)]: `${times(10, 0)} ${always(600)}`,
  };
}

/** The same restart, with the exit code that caused it. */
function exited(container: string, code: number): Series {
  return {
    ...restarted(container),
    [state('pod_container_status_last_terminated_exitcode', labelsOfContainer(container))]: `_x10 ${always(code)}`,
  };
}

const JOB_CASES: readonly AlertCase[] = [
  {
    description: 'a restore raises an alert for six hours',
    declare: recovering,
    series: { ...HEALTHY, ...exited('fetch-backup', 80) },
    firing: {
      '9m': [],
      '12m': [warning('ServerRestored', { pod: 'db-0' })],
      '6h': [warning('ServerRestored', { pod: 'db-0' })],
      '6h15m': [],
    },
  },
  {
    description: 'a restore raises an alert even if the kubelet has lost the exit code',
    declare: recovering,
    series: { ...HEALTHY, ...restarted('fetch-backup') },
    firing: { '9m': [], '12m': [warning('ServerRestored', { pod: 'db-0' })], '6h15m': [] },
  },
  {
    description: 'a restart with another exit code raises no alert',
    declare: recovering,
    series: { ...HEALTHY, ...exited('fetch-backup', 137) },
    firing: { '12m': [] },
  },
  {
    description: 'a failed rollback raises an alert, and the exit code of another container raises none',
    declare: recovering,
    series: { ...HEALTHY, ...exited('fetch-backup', 81), ...exited('postgres', 80) },
    firing: { '12m': [warning('ServerRollbackFailed', { pod: 'db-0' })] },
  },
  {
    description: 'a failed backup raises an alert until a later one succeeds',
    declare: postgres,
    series: {
      ...HEALTHY,
      ...job('db-backup', 600, `_x12 ${always(1)}`),
      [succeeded('db-backup')]: `${times(40, 60)} ${always(2400)}`,
    },
    firing: { '11m': [], '20m': [warning('ServerBackupFailed')], '39m': [warning('ServerBackupFailed')], '41m': [] },
  },
  {
    description: 'a failed trial restore raises an alert, also if none has ever succeeded',
    declare: postgres,
    series: { ...HEALTHY, ...job('db-verify', 600, `_x12 ${always(1)}`) },
    firing: { '11m': [], '20m': [warning('ServerTrialRestoreFailed')] },
    annotations: {
      summary: 'The last trial restore of prod/db has failed.',
      description: 'Read the logs of the last Job of the CronJob db-verify.',
      runbook_url: `${PAGE}#servertrialrestorefailed`,
    },
  },
  {
    description: 'a Job that still runs, and failed Jobs of other servers and namespaces, raise none',
    declare: postgres,
    series: {
      ...HEALTHY,
      ...job('db-backup', 600, '_'),
      ...job('other-db-backup', 600, always(1)),
      ...job('db-backup', 600, always(1), 'dev'),
    },
    firing: { '30m': [] },
  },
  {
    description: 'a daily backup is overdue 31 hours after the last success',
    declare: postgres,
    step: '5m',
    series: { ...HEALTHY, [succeeded('db-backup')]: `_x24 ${always(2 * HOUR)}` },
    firing: { '33h': [], '33h15m': [BACKUP_OVERDUE] },
  },
  {
    description: 'a backup and a trial restore that have never succeeded are overdue, each by its own schedule',
    declare: postgres,
    step: '5m',
    series: HEALTHY,
    firing: {
      '31h': [],
      '31h15m': [BACKUP_OVERDUE],
      '175h': [BACKUP_OVERDUE],
      '175h15m': [BACKUP_OVERDUE, warning('ServerTrialRestoreOverdue')],
    },
  },
  {
    description: 'a CronJob that was deleted and created again is not overdue at once',
    declare: postgres,
    step: '5m',
    series: {
      ...HEALTHY,
      [created('db-backup')]: `${times(480, 0)} ${always(40 * HOUR)}`,
      [succeeded('db-backup')]: `_x288 ${times(192, 24 * HOUR)} stale`,
    },
    firing: { '41h': [], '70h': [], '71h15m': [BACKUP_OVERDUE] },
  },
];

export const CASES: readonly AlertCase[] = [
  ...alsoOnOpenShift(JOB_CASES),
  {
    description: 'a volume that is more than 85 % full raises an alert, and those of other servers none',
    declare: postgres,
    series: {
      ...HEALTHY,
      ...volume('data-db-0', always(16)),
      ...volume('data-db-1', `${times(5, 50)} ${always(14)}`),
      ...volume('data-db-2-0', always(1)),
      ...volume('data-other-db-0', always(1)),
    },
    firing: { '14m': [], '16m': [warning('ServerVolumeNearlyFull', { persistentvolumeclaim: 'data-db-1' })] },
    annotations: {
      summary: 'A volume of prod/db is nearly full.',
      description: 'The PVC data-db-1 is more than 85 % full.',
      runbook_url: `${PAGE}#servervolumenearlyfull`,
    },
  },
  {
    description: 'the volume of the backups raises it too, although it is mounted only for two minutes',
    declare: postgres,
    series: { ...HEALTHY, ...volume('db-backup', '5 5 stale', '100 100 stale') },
    firing: { '2h': [warning('ServerVolumeNearlyFull', { persistentvolumeclaim: 'db-backup' })] },
  },
  {
    description: 'a member that stays away raises an alert, and neither a restart nor a parked server does',
    declare: postgres,
    series: {
      ...HEALTHY,
      [READY]: `${times(5, 2)} ${times(15, 3)} ${times(20, 2)} ${always(0)}`,
      [REPLICAS]: `${times(40, 3)} ${always(0)}`,
    },
    firing: { '4m': [], '15m': [], '31m': [warning('ServerMemberMissing')], '60m': [] },
  },
  {
    description: 'a missing cache is critical, since it is the only member',
    declare: (chart) => Redis.cache(chart, 'db', { ...WATCHED, version: '8.8.0', memory: Size.mebibytes(256) }),
    series: { [READY]: always(0), [REPLICAS]: always(1) },
    firing: { '40m': [{ alertname: 'ServerMemberMissing', severity: 'critical' }] },
  },
  {
    description: 'without kube-state-metrics, an alert says that the others cannot fire',
    declare: postgres,
    series: {},
    firing: {
      '29m': [],
      '31m': [{ statefulset: 'db' }, { cronjob: 'db-backup' }, { cronjob: 'db-verify' }].map((labels) =>
        warning('ServerMetricsMissing', labels),
      ),
    },
  },
  {
    description: 'a replica of MySQL that is more than a minute behind raises an alert',
    declare: (chart) => new MySql(chart, 'db', { ...COMMON, version: '8.4.10' }),
    series: {
      ...HEALTHY,
      [member('mysql_slave_status_seconds_behind_source', 'db-1')]: always(30),
      [member('mysql_slave_status_seconds_behind_source', 'db-2')]: always(90),
      [member('mysql_slave_status_seconds_behind_source', 'db-2-1')]: always(90),
    },
    firing: { '11m': [warning('ServerReplicaLagging', { pod: 'db-2' })] },
  },
  {
    description: 'a member of etcd that stops applying raises an alert, and one that is a few entries behind none',
    declare: (chart) => new Etcd(chart, 'db', { ...COMMON, version: '3.6.16', workload: { isolate: true } }),
    series: {
      ...HEALTHY,
      [member('etcd_server_proposals_committed_total', 'db-0')]: '100+100x30',
      [member('etcd_server_proposals_applied_total', 'db-0')]: '100+100x30',
      [member('etcd_server_proposals_applied_total', 'db-1')]: '90+100x30',
      [member('etcd_server_proposals_applied_total', 'db-2')]: always(100),
    },
    firing: { '15m': [warning('ServerReplicaLagging', { pod: 'db-2' })] },
  },
  {
    description: 'a broker of Kafka with partitions that lack a replica raises an alert',
    declare: (chart) => new Kafka(chart, 'db', { ...COMMON, version: '4.3.1' }),
    series: {
      ...HEALTHY,
      [member('kafka_server_replicamanager_underreplicatedpartitions', 'db-0')]: always(0),
      [member('kafka_server_replicamanager_underreplicatedpartitions', 'db-1')]: always(4),
    },
    firing: { '11m': [warning('ServerReplicaLagging', { pod: 'db-1' })] },
  },
];
