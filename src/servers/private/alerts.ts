import { findSetting } from './find-setting';
import { overdueMinutes } from './longest-pause';
import { REPLICA_LAG } from './replica-lag';
import { FETCH_CONTAINER } from '../../model/identity/backups';
import { guideUrl } from '../../rules/runner/docs-url';

/** The properties of a server from which its alerts are built. */
export interface WatchedServer {
  readonly namespace: string;
  readonly name: string;
  /** The server class, such as `Postgres`. */
  readonly className: string;
  readonly replicas: number;
  readonly settings: Readonly<Record<string, string>>;
  /** Names of the volume claim templates. */
  readonly claims: readonly string[];
  /** Name of the PVC with the backups, if there is one. */
  readonly backupClaim?: string;
  /** Whether the pods have the sidecar that fetches backups from the bucket. */
  readonly readsBucket?: boolean;
  readonly cronJobs: readonly WatchedCronJob[];
}

export interface WatchedCronJob {
  readonly name: string;
  readonly task: keyof typeof TASKS;
  readonly schedule: string;
  readonly timeoutMinutes: number;
}

interface Alert {
  /** The alert's name. In lowercase, it is also an anchor in docs/guides/alerts.md. */
  readonly name: string;
  readonly expr: string;
  readonly for: string;
  readonly severity: 'warning' | 'critical';
  readonly summary: string;
  readonly description: string;
}

interface CronJobSeries {
  readonly exists: string;
  /** The time of the last success. A CronJob that has never succeeded has no such series. */
  readonly succeeded: string;
  /** The CronJob's creation time. No alert may require it, since OpenShift drops all metrics that end in `_created`. */
  readonly created: string;
}

const TASKS = {
  backup: { alert: 'ServerBackup', title: 'backup', overdue: 'critical' },
  verify: { alert: 'ServerTrialRestore', title: 'trial restore', overdue: 'warning' },
} as const;

/** The sidecar that reads the bucket signals these events by exiting once with their code. See exchange.sh. */
const EXIT_CODES = { restored: 80, rollbackFailed: 81 };
const EVENT_HOURS = 6;
const FULL_PERCENT = 85;

/** The `rules` of a group in a PrometheusRule. docs/guides/alerts.md has a section for each. */
export function alertRules(server: WatchedServer): object[] {
  const alerts = [
    ...server.cronJobs.flatMap((cronJob) => [jobFailed(server, cronJob), jobOverdue(server, cronJob)]),
    ...(server.readsBucket ? [restored(server), rollbackFailed(server)] : []),
    ...volumeNearlyFull(server),
    ...memoryNearlyFull(server),
    memberMissing(server),
    ...writesFailing(server),
    ...replicaLagging(server),
    metricsMissing(server),
  ];
  return alerts.map(({ name, expr, for: duration, severity, summary, description }) => ({
    alert: name,
    expr,
    for: duration,
    labels: { server: server.name, severity },
    annotations: { summary, description, runbook_url: guideUrl(`alerts.md#${name.toLowerCase()}`) },
  }));
}

/**
 * Queries the failed Job and not the CronJob's status. The Job remains while the next one runs, so the alert lasts
 * until a success.
 */
function jobFailed(server: WatchedServer, cronJob: WatchedCronJob): Alert {
  const { alert, title } = TASKS[cronJob.task];
  const namespace = `namespace="${server.namespace}"`;
  const { succeeded, exists } = seriesOf(server, cronJob);
  return {
    name: `${alert}Failed`,
    expr: [
      'max by (namespace) (',
      `  kube_job_status_start_time{${namespace}}`,
      `  and on (job_name) kube_job_failed{${namespace},condition="true"} == 1`,
      `  and on (job_name) kube_job_owner{${namespace},owner_kind="CronJob",owner_name="${cronJob.name}"}`,
      `) >= max by (namespace) (${succeeded} or 0 * ${exists})`,
    ].join('\n'),
    for: '5m',
    severity: 'warning',
    summary: `The last ${title} of ${titleOf(server)} has failed.`,
    description: `Read the logs of the last Job of the CronJob ${cronJob.name}.`,
  };
}

function jobOverdue(server: WatchedServer, cronJob: WatchedCronJob): Alert {
  const { alert, title, overdue } = TASKS[cronJob.task];
  const minutes = overdueMinutes(cronJob.schedule, cronJob.timeoutMinutes);
  const { succeeded, created, exists } = seriesOf(server, cronJob);
  return {
    name: `${alert}Overdue`,
    expr: [
      `time() - max by (namespace) (${succeeded} or ${created}) > ${minutes * 60}`,
      // If neither timestamp is available, older samples show how long the CronJob has existed without a success.
      'or max by (namespace) (',
      `  ${exists}`,
      `  and on (namespace) last_over_time(${exists}[1d] offset ${minutes}m)`,
      `  unless on (namespace) (last_over_time(${succeeded}[${minutes}m]) or ${created})`,
      ')',
    ].join('\n'),
    for: '5m',
    severity: overdue,
    summary: `The ${title} of ${titleOf(server)} is overdue.`,
    description: `No Job of the CronJob ${cronJob.name} has succeeded for more than ${Math.floor(minutes / 60)} hours.`,
  };
}

function seriesOf({ namespace }: WatchedServer, { name }: WatchedCronJob): CronJobSeries {
  const labels = `{namespace="${namespace}",cronjob="${name}"}`;
  return {
    exists: `kube_cronjob_info${labels}`,
    succeeded: `kube_cronjob_status_last_successful_time${labels}`,
    created: `kube_cronjob_created${labels}`,
  };
}

/**
 * The kubelet's garbage collection can remove the ended container at once, and its exit code with it. A restore must
 * never be silent, so a restart without an exit code counts as one.
 */
function restored(server: WatchedServer): Alert {
  const hasRestarted = `${ofFetchContainer(server, 'status_restarts_total')} > 0`;
  const hasOtherCause = `${lastExitCode(server)} != ${EXIT_CODES.restored}`;
  return {
    name: 'ServerRestored',
    expr: afterRecentRestart(server, `${hasRestarted}\n  unless on (uid) ${hasOtherCause}`),
    for: '0m',
    severity: 'warning',
    summary: `${titleOf(server)} has been restored.`,
    description: `Writes since the backup are lost. The log of the pod ${valueOf('pod')} says when the backup was made.`,
  };
}

function rollbackFailed(server: WatchedServer): Alert {
  return {
    name: 'ServerRollbackFailed',
    expr: afterRecentRestart(server, `${lastExitCode(server)} == ${EXIT_CODES.rollbackFailed}`),
    for: '0m',
    severity: 'warning',
    summary: `The rollback of ${titleOf(server)} has failed.`,
    description: `The server runs with its previous data. The log of the pod ${valueOf('pod')} has the reason.`,
  };
}

/** A metric of the container that restarts after a restore or a failed rollback. */
function ofFetchContainer(server: WatchedServer, metric: string): string {
  const labels = `{${ofMembers(server)},container="${FETCH_CONTAINER}"}`;
  return `last_over_time(kube_pod_container_${metric}${labels}[1h])`;
}

function lastExitCode(server: WatchedServer): string {
  return ofFetchContainer(server, 'status_last_terminated_exitcode');
}

/** A restart is reported as long as the pod exists, so the query matches only for EVENT_HOURS after it. */
function afterRecentRestart(server: WatchedServer, condition: string): string {
  return [
    'max by (namespace, pod) (',
    `  (${condition})`,
    `  and on (uid) time() - ${ofFetchContainer(server, 'state_started')} < ${EVENT_HOURS * 3600}`,
    ')',
  ].join('\n');
}

function volumeNearlyFull(server: WatchedServer): Alert[] {
  const { namespace, name, claims, backupClaim } = server;
  const isFull = (matcher: string, read: (series: string) => string) => {
    const [available, capacity] = ['available', 'capacity'].map((what) =>
      read(`kubelet_volume_stats_${what}_bytes{namespace="${namespace}",persistentvolumeclaim${matcher}}`),
    );
    return `min by (namespace, persistentvolumeclaim) (100 - 100 * ${available} / ${capacity}) > ${FULL_PERCENT}`;
  };
  const claimsOfMembers = `=~"(${claims.map(literal).join('|')})-${literal(name)}-[0-9]+"`;
  const queries = [
    ...(claims.length > 0 ? [isFull(claimsOfMembers, (series) => series)] : []),
    // The kubelet reports a volume only while a pod has mounted it.
    ...(backupClaim ? [isFull(`="${backupClaim}"`, (series) => `last_over_time(${series}[1d])`)] : []),
  ];
  if (queries.length === 0) return [];
  return [
    {
      name: 'ServerVolumeNearlyFull',
      expr: queries.join('\nor '),
      for: '10m',
      severity: 'warning',
      summary: `A volume of ${titleOf(server)} is nearly full.`,
      description: `The PVC ${valueOf('persistentvolumeclaim')} is more than ${FULL_PERCENT} % full.`,
    },
  ];
}

/**
 * At `maxmemory`, Redis refuses writes but stays ready, unless it can evict keys. The query reads the policy from the
 * running server, because the declared one may be a placeholder.
 */
function memoryNearlyFull(server: WatchedServer): Alert[] {
  const limit = findSetting(server.settings, /^maxmemory$/i);
  const evictsAnyKey = /^allkeys-/i.test(findSetting(server.settings, /^maxmemory-policy$/i)?.value ?? '');
  if (server.className !== 'Redis' || limit === undefined || evictsAnyKey) return [];

  const members = ofMembers(server);
  const ofPod = (series: string) => `max by (namespace, pod) (${series})`;
  const keys = (metric: string) => `sum by (namespace, pod) (${metric}{${members}})`;
  const hasPolicy = (policy: string) => ofPod(`redis_instance_info{${members},maxmemory_policy=~"${policy}"}`);
  const usedPercent = `100 * ${ofPod(`redis_memory_used_bytes{${members}}`)} / ${ofPod(`redis_memory_max_bytes{${members}} > 0`)}`;
  // A volatile policy evicts only keys that expire. Redis does not report their size, so their number stands in for it.
  const shareWithoutExpiry = `1 - ${keys('redis_db_keys_expiring')} / ${keys('redis_db_keys')}`;
  return [
    {
      name: 'ServerMemoryNearlyFull',
      expr: [
        'max by (namespace) (',
        `  ${usedPercent}`,
        `  * (${hasPolicy('noeviction')} or ${hasPolicy('volatile-.+')} * (${shareWithoutExpiry}))`,
        `) > ${FULL_PERCENT}`,
      ].join('\n'),
      for: '5m',
      severity: 'warning',
      summary: `The memory of ${titleOf(server)} is nearly full.`,
      description: `Data that the server cannot evict takes more than ${FULL_PERCENT} % of maxmemory. At 100 %, the server refuses writes.`,
    },
  ];
}

/** Compares with the live number of replicas, so a server that was scaled to 0 in the cluster raises no alert. */
function memberMissing(server: WatchedServer): Alert {
  const labels = ofSet(server);
  return {
    name: 'ServerMemberMissing',
    expr:
      `max by (namespace) (kube_statefulset_status_replicas_ready{${labels}})\n` +
      `< max by (namespace) (kube_statefulset_replicas{${labels}})`,
    for: '10m',
    severity: server.replicas === 1 ? 'critical' : 'warning',
    summary: `A member of ${titleOf(server)} is missing.`,
    description: `The StatefulSet ${server.name} has fewer ready pods than replicas.`,
  };
}

/**
 * Redis refuses all writes, but stays ready, while it cannot write its log or a scheduled snapshot. Only with
 * `appendfsync always` does an error in the log end the server.
 */
function writesFailing(server: WatchedServer): Alert[] {
  // A RedisCache has no PVC, and writes no files.
  if (server.className !== 'Redis' || server.claims.length === 0) return [];
  const { save = '', 'stop-writes-on-bgsave-error': stopsWrites } = server.settings;
  const needsSnapshots = /\d/.test(save) && stopsWrites?.toLowerCase() !== 'no';
  const statuses = ['redis_aof_last_write_status', ...(needsSnapshots ? ['redis_rdb_last_bgsave_status'] : [])];
  return [
    {
      name: 'ServerWritesFailing',
      expr: statuses.map((status) => `min by (namespace, pod) (${status}{${ofMembers(server)}}) == 0`).join('\nor '),
      for: '5m',
      severity: 'critical',
      summary: `${titleOf(server)} cannot write to its disk.`,
      description: `The member ${valueOf('pod')} refuses writes. Its log has the reason.`,
    },
  ];
}

function replicaLagging(server: WatchedServer): Alert[] {
  const lag = REPLICA_LAG[server.className];
  if (!lag || server.replicas === 1) return [];
  return [
    {
      name: 'ServerReplicaLagging',
      expr: lag.query(ofMembers(server)),
      for: '10m',
      severity: 'warning',
      summary: `A replica of ${titleOf(server)} is behind.`,
      description: `The member ${valueOf(lag.label)} ${lag.says}.`,
    },
  ];
}

/** Alerts if kube-state-metrics has no data for the server. The other alerts would then stay silent. */
function metricsMissing(server: WatchedServer): Alert {
  const series = [
    `kube_statefulset_replicas{${ofSet(server)}}`,
    ...server.cronJobs.map((cronJob) => seriesOf(server, cronJob).exists),
  ];
  return {
    name: 'ServerMetricsMissing',
    expr: series.map((each) => `absent(${each})`).join('\nor '),
    for: '30m',
    severity: 'warning',
    summary: `The other alerts of ${titleOf(server)} cannot fire.`,
    description: 'Prometheus has no metrics from kube-state-metrics for its StatefulSet or one of its CronJobs.',
  };
}

function ofSet({ namespace, name }: WatchedServer): string {
  return `namespace="${namespace}",statefulset="${name}"`;
}

function ofMembers({ namespace, name }: WatchedServer): string {
  return `namespace="${namespace}",pod=~"${literal(name)}-[0-9]+"`;
}

function titleOf({ namespace, name }: WatchedServer): string {
  return `${namespace}/${name}`;
}

/**
 * Inserts an alert's label into an annotation. The usual `$labels` would break Helm, which treats manifests as
 * templates. Helm has no `.Labels`, so it takes the second branch, and prints the template that Prometheus needs.
 */
function valueOf(label: string): string {
  return `{{ with .Labels }}{{ .${label} }}{{ else }}{{ \`{{.Labels.${label}}}\` }}{{ end }}`;
}

/** Escapes a Kubernetes name for a regular expression. Only its dots are special. */
function literal(name: string): string {
  return name.replaceAll('.', '[.]');
}
