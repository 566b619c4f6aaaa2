import { ApiObject, Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { BACKUP_FOLDER, claimVolume, withBackup } from './backup-volume';
import { BindJob } from './bind-job';
import { BUSYBOX, TLS, script } from './containers';
import { helperLabels, helperPeer, helperTemplate } from './helper-pod';
import { scheduleProblems } from './schedule';
import type { ServerContainer, ServerSet } from './server-set';
import { NEVER_PRUNED } from '../../identity/labels';
import { quantity } from '../../manifests/claim-template';
import type { Problem } from '../../private/validation/problem';
import type { BackupOptions } from '../backup';

/** The controller adds 11 characters for each Job. */
const LONGEST_CRON_JOB_NAME = 52;

/** How a server is backed up. */
export interface BackupMethod {
  /** Of the files, such as `rdb`. */
  readonly extension: string;
  /** Writes `$BACKUP_FILE`, and fails unless that is complete. It gets the scripts and `ca.crt`. */
  readonly dump: ServerContainer;
  /** Names of the ports that it connects to. */
  readonly ports: readonly string[];
}

/** Adds the CronJob, its claim and the Job that binds it, if the user asks for backups. */
export function addBackup(set: ServerSet, method: BackupMethod): void {
  const { backup, restoreFrom } = set.props;
  if (!backup) return;
  const name = `${set.name}-backup`;
  const problems = [...scheduleProblems(backup), ...backupProblems(name, backup)];
  if (problems.length > 0) return set.report(...problems);

  const { schedule, timeZone, storage, storageClassName, serviceAccount, timeout = Duration.hours(6) } = backup;
  // Whoever deletes the claims of the members by a label must not get this one too.
  const labels = helperLabels(set, 'backup');
  const { namespace } = set.workload.service.metadata;
  new ApiObject(set.scope, 'BackupClaim', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    // Backups are needed most when the app that made them has been deleted.
    metadata: { name, namespace, labels, annotations: NEVER_PRUNED },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName,
      resources: { requests: { storage: quantity(storage.toKibibytes()) } },
    },
  });
  const template = helperTemplate(set, {
    role: 'backup',
    steps: backupSteps(set, method, backup, claimVolume(set, 'BackupVolume', name)),
    serviceAccount,
    options: backup,
    field: 'backup',
    spec: {
      restartPolicy: 'Never',
      affinity: restoreFrom?._source.claimName === name ? besideRestore(set) : undefined,
    },
  });
  const cronJob = set.addObject(
    'Backup',
    'batch/v1',
    'CronJob',
    { name },
    {
      spec: {
        schedule: schedule.expressionString,
        timeZone,
        concurrencyPolicy: 'Forbid',
        jobTemplate: { spec: { backoffLimit: 2, activeDeadlineSeconds: timeout.toSeconds(), template } },
      },
    },
  );
  if (backup.bindClaim !== false) new BindJob(set, cronJob);
  set.workload._admit(helperPeer(set, 'backup'), method.ports);
}

function* backupProblems(name: string, { storage, keep }: BackupOptions): Iterable<Problem> {
  if (!storage?.toKibibytes) {
    yield {
      field: 'backup.storage',
      message: 'the size is not a Size of cdk8s',
      fix: 'write for example Size.gibibytes(100)',
    };
  }
  if (keep !== undefined && !(Number.isInteger(keep) && keep >= 1)) {
    yield {
      field: 'backup.keep',
      message: `${keep} is not a number of backups to keep`,
      fix: 'write a whole number from 1 on',
    };
  }
  if (name.length > LONGEST_CRON_JOB_NAME) {
    yield {
      field: 'backup',
      message: `the API server refuses the CronJob ${name}: its name has more than ${LONGEST_CRON_JOB_NAME} characters`,
      fix: 'give the server a shorter name',
    };
  }
}

function backupSteps(
  set: ServerSet,
  { dump, extension }: BackupMethod,
  { upload, keep = 7 }: BackupOptions,
  volume: kplus.Volume,
): kplus.ContainerProps[] {
  const incomplete = `${BACKUP_FOLDER}/.incomplete-$(POD_NAME)`;
  const image = set.definition.noShell ? set.mirrored(BUSYBOX) : set.image;
  const files = (name: string, ...args: string[]) => {
    return withBackup(
      { name, image, command: script('backup-files.sh', name, ...args), volumeMounts: set.mounts.scripts },
      volume,
      incomplete,
    );
  };
  const ca = set.tlsSecret ? [{ path: TLS, volume: set.caVolume(set.scope, 'ca', set.tlsSecret), readOnly: true }] : [];
  return [
    files('clean'),
    withBackup(
      {
        name: 'dump',
        image: set.image,
        ...dump,
        volumeMounts: [...set.mounts.scripts, ...ca, ...(dump.volumeMounts ?? [])],
      },
      volume,
      incomplete,
    ),
    files('commit', set.name, extension),
    ...(upload ? [withBackup({ name: 'upload', ...upload }, volume, `${BACKUP_FOLDER}/latest`, true)] : []),
    files('prune', set.name, extension, `${keep}`),
  ];
}

/** A claim can be mounted on one node at a time. */
function besideRestore(set: ServerSet): object {
  const podAffinityTerm = {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: { matchLabels: helperLabels(set, 'restore') },
  };
  return { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] } };
}
