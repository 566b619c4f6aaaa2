import { Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Bucket } from './bucket';
import { RestoreSource } from './restore-source';

/** Labels and annotations of a pod. */
export interface HelperPodMetadata {
  /**
   * Labels, in addition to those by which the server recognizes the pod.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations, for example for a service mesh.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/** Options of a pod that works beside the members: that of a backup or of a restore. It has their user, node selector, tolerations and pull secrets. */
export interface HelperPodOptions {
  /**
   * Requests and limits of each container that has none of its own. The containers run one after another, so their needs do not add up.
   * Each resource that you name replaces the default for it.
   *
   * @default - requests of 50m CPU and 64Mi memory, no limits
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * Labels and annotations of the pod.
   *
   * @default - only the labels of the class
   */
  readonly podMetadata?: HelperPodMetadata;

  /**
   * Name of the PriorityClass of the pod.
   *
   * @default - the default priority of the cluster
   */
  readonly priorityClassName?: string;
}

/** Scheduled backups: the CronJob `<server>-backup` writes them to a bucket, to a PVC of the same name, or to both. */
export interface BackupOptions extends HelperPodOptions {
  /** When a backup is made, for example `Cron.daily()` or `Cron.schedule({ minute: '0', hour: '3' })`. */
  readonly schedule: Cron;

  /**
   * A bucket that gets each backup as a plain file. If the upload fails, the Job fails.
   *
   * @default - none, and `storage` is required
   */
  readonly bucket?: Bucket;

  /**
   * Size of a PVC for the backups. It needs room for one backup more than you `keep`, for three at least, and for another one with `verify`.
   *
   * @default - no PVC, and `bucket` is required
   */
  readonly storage?: Size;

  /**
   * When the CronJob `<server>-verify` loads the newest backup into a throwaway server, for example `Cron.weekly()`. It fails if the restore
   * fails. The last backup that has passed is not deleted. `Etcd` has no trial restore.
   *
   * @default - no trial restores
   */
  readonly verify?: Cron;

  /**
   * Options of the pod of a trial restore. `resources` applies to the throwaway server.
   *
   * @default - the resources of a member, and otherwise the options of the backups
   */
  readonly verifyPod?: HelperPodOptions;

  /**
   * Size of a temporary PVC for each pod that would otherwise use the disk of its node: for a backup on its way to `bucket`, and for a trial
   * restore, which needs room for the backup and for the restored data.
   *
   * @default - an `emptyDir`
   */
  readonly scratchStorage?: Size;

  /**
   * Number of backups in the bucket and on the PVC. Older ones are deleted after a new one has succeeded. Range: whole numbers from 1 on.
   * An older one stays for as long as each newer one has less than half its size, as after a loss of the data.
   *
   * @default 7
   */
  readonly keep?: number;

  /**
   * Name of the StorageClass of `storage` and of `scratchStorage`.
   *
   * @default - the default class of the cluster
   */
  readonly storageClassName?: string;

  /**
   * Whether a Job gets the claim bound right away. With most storage classes it would otherwise be `Pending` until the first backup, and Flux,
   * Argo CD and `helm --wait` would wait for it.
   *
   * @default true
   */
  readonly bindClaim?: boolean;

  /**
   * Time zone of `schedule` and `verify`, for example `Europe/Berlin`.
   *
   * @default - that of the cluster's controller manager
   */
  readonly timeZone?: string;

  /**
   * Time after which a backup or a trial restore counts as failed. One that hangs would keep all later ones from starting.
   *
   * @default Duration.hours(6)
   */
  readonly timeout?: Duration;

  /**
   * A container that copies each complete backup to a place other than `bucket`. The backups are in `/backup`, and `$BACKUP_FILE` is a link to the new one.
   * It runs as the user of the server. If it fails, the Job fails and no backup is deleted.
   *
   * @default - none
   */
  readonly upload?: kplus.ContainerProps;

  /**
   * Service account of the Jobs, for example one that `upload` needs.
   *
   * @default - that of the server
   */
  readonly serviceAccount?: kplus.IServiceAccount;
}

/** Settings of a server that has backups. */
export interface BackupProps {
  /**
   * Scheduled backups, made with the server's own tool.
   *
   * @default - none
   */
  readonly backup?: BackupOptions;

  /**
   * The backup or the running server whose data a new server starts with. It never replaces existing data. Remove it once the data is there.
   *
   * @default - a new server is empty
   */
  readonly restoreFrom?: RestoreSource;

  /**
   * Once a server has had data, `restoreFrom` fills no further disk, so that a lost disk does not bring old data back unnoticed. The empty
   * member waits instead. Raise this number while it waits, to load `restoreFrom` all the same. For `Postgres`, `MySql` and `Redis`.
   *
   * @default 1
   */
  readonly restoreAttempt?: number;

  /**
   * Options of the pod that hands the backup of `restoreFrom` to the members. `resources` also applies to the members' init container that fetches it.
   *
   * @default - see `HelperPodOptions`
   */
  readonly restorePod?: HelperPodOptions;
}
