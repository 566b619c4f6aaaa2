import type { Difference, IntendedDifference } from './differences';

/** Matches the whole place. The pattern may use `POD` for the pod spec of a workload or of a CronJob. */
function at(pattern: string): RegExp {
  return new RegExp(`^${pattern.replaceAll('POD', String.raw`spec\.(jobTemplate\.spec\.)?template\.spec`)}$`);
}

function scripts(...names: string[]): RegExp {
  return at(String.raw`ConfigMap/\S+-scripts data\.(${names.join('|')})`);
}

const isNew = ({ before }: Difference): boolean => before === undefined;
const mentions = (text: string) => (difference: Difference) => JSON.stringify(difference).includes(text);

const EXPORTER = "Any pod could get a session as postgres through the exporter's socket, so it has a password instead.";
const ORIGIN = 'Backups on a PVC note their origin, so that the last one from before a lost disk stays.';
const EMPTY_TABLES = 'A backup with wrongly empty tables fails its Job, without another attempt.';
const RECEIPT = 'An etcd that has lost all its disks does not load a forgotten restoreFrom again.';

const OF_EXPORTER: readonly IntendedDifference[] = [
  { reason: EXPORTER, place: scripts('accounts.sh', 'accounts.sql', 'metrics-password.sh') },
  { reason: EXPORTER, place: at(String.raw`StatefulSet/\S+ POD\.containers\[metrics\]\.env\[DATA_SOURCE_\w+\]`) },
  {
    reason: EXPORTER,
    place: at(String.raw`StatefulSet/\S+ POD\.containers\[metrics\]\.volumeMounts(\[run\])?`),
    holds: mentions('/var/run/postgresql'),
  },
  {
    reason: EXPORTER,
    place: at(String.raw`(StatefulSet|CronJob)/\S+ POD\.(initContainers|\S+\[(tmp-|member-)?metrics-password\])`),
    holds: (difference) => isNew(difference) && mentions('metrics-password')(difference),
  },
];

const OF_BACKUPS: readonly IntendedDifference[] = [
  { reason: ORIGIN, place: scripts('backup-files.sh', 'origin.sh', 'note-origin.sh') },
  { reason: ORIGIN, place: at(String.raw`CronJob/\S+-backup POD\.\S+\[(origin|tmp-origin|notes)\]`), holds: isNew },
  {
    reason: 'The Job that binds the backup PVC is named after its pod, which is taken from that of the backups.',
    place: at(String.raw`Job/\S+-backup-bind-[0-9a-f]{5}`),
  },
  { reason: EMPTY_TABLES, place: scripts('bucket.sh', 'empty-tables.sh') },
  {
    reason: EMPTY_TABLES,
    place: at(
      String.raw`CronJob/\S+-backup \S+\.(podFailurePolicy|containers\[prune\]\.env\[EMPTY_TABLES_EXIT_CODE\])`,
    ),
    holds: isNew,
  },
  {
    reason: 'The pod of a trial restore lists the scripts of its server, which has new ones.',
    place: at(String.raw`CronJob/\S+-verify POD\.volumes\[member-scripts\]\.configMap\.items\[\d+\](\.key|\.path)?`),
  },
  {
    reason: 'A limit of ephemeral storage also covers the new emptyDir volumes of the exporter and of the origin.',
    place: at(
      String.raw`(StatefulSet|CronJob)/\S+ POD\.containers\[(metrics|prune|record)\]\.resources\.limits\.ephemeral-storage`,
    ),
    holds: ({ before, after }) => parseInt(`${after}`) > parseInt(`${before}`),
  },
];

const OF_ETCD: readonly IntendedDifference[] = [
  { reason: RECEIPT, place: scripts('restore-once.sh') },
  {
    reason: RECEIPT,
    place: at(String.raw`(PersistentVolumeClaim/\S+-restore-receipt|Service/\S+-has-data)`),
    holds: isNew,
  },
  {
    reason: RECEIPT,
    place: at(String.raw`(StatefulSet|Deployment)/\S+ POD\.\w+\[(fetch-backup|serve)\]\.command\[0\]`),
    holds: ({ before, after }) => before === '/scripts/restore-transfer.sh' && after === '/scripts/restore-once.sh',
  },
  {
    reason: RECEIPT,
    place: at(
      String.raw`(StatefulSet|Deployment)/\S+ POD\.\S+\[(ATTEMPT|READY_MEMBERS|RESTORE_SOURCE|EVERY_MEMBER|receipt)\]`,
    ),
    holds: isNew,
  },
  { reason: RECEIPT, place: at(String.raw`NetworkPolicy/\S+-restore-egress spec\.egress`), holds: isNew },
];

/** The intended differences in the objects of the server classes and of their clients. */
export const INTENDED_FOR_SERVERS: readonly IntendedDifference[] = [
  ...OF_EXPORTER,
  ...OF_BACKUPS,
  ...OF_ETCD,
  {
    reason:
      'Postgres fits max_wal_size to a small volume, and etcd founds no cluster without the data of restoreFrom. ' +
      'Postgres and Kafka no longer have messages for peers with the scripts of 0.7.0.',
    place: scripts('start.sh', 'lib.sh', 'fill.sh', 'history.sh', 'last-use.sh'),
  },
  {
    reason: 'The namespace guard does not stop the healthy members of a virtual cluster.',
    place: scripts('namespace-guard.sh'),
  },
  {
    reason: 'With a short host name, a copy of a client in another namespace does not reach the original server.',
    place: at(String.raw`(Deployment|Job)/\S+ POD\.containers\[\S+\]\.env\[\w+\]\.value`),
    holds: ({ before, after }) => `${before}`.replace(/\.[\w-]+\.svc\.cluster\.local/g, '') === after,
  },
  {
    reason: 'A certificate of 30 days does not keep an expired copy of a CA of 90 days.',
    place: at(String.raw`Certificate/\S+ spec\.duration`),
    holds: ({ before, after }) => before === undefined && after === '2592000s',
  },
  {
    reason: 'Backups and restores run with the runtime class, the scheduler and the DNS settings of their server.',
    place: at(String.raw`(CronJob|Deployment)/\S+-(backup|verify|restore) POD\.hostAliases`),
    holds: isNew,
  },
  {
    reason: "Azure's Network Policy Manager ignores a policy with an IPv6 address, so that has a policy of its own.",
    place: at(String.raw`NetworkPolicy/\S+(-ipv6-probes| spec\.ingress\[\d+\]\.from\[1\])`),
    holds: mentions('fd16:9254:7127:1337'),
  },
];
