import { bucketProblems } from './bucket-problems';
import { cronProblems, scheduleProblems } from './schedule';
import type { Problem } from '../../private/validation/problem';
import type { BackupOptions } from '../backup';

/** The controller adds 11 characters for each Job. */
const LONGEST_CRON_JOB_NAME = 52;

/**
 * What is wrong with the prop `backup`.
 *
 * @param name that of the CronJob
 * @param canVerify whether the server has a trial restore
 */
export function* backupProblems(name: string, backup: BackupOptions, canVerify: boolean): Iterable<Problem> {
  yield* scheduleProblems(backup);
  yield* placeProblems(backup);
  const { keep } = backup;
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
  yield* trialProblems(backup, canVerify);
}

function* placeProblems({ storage, scratchStorage, bucket, serviceAccount }: BackupOptions): Iterable<Problem> {
  if (storage === undefined && bucket === undefined) {
    yield {
      field: 'backup',
      message: 'the backups have no place to go',
      fix: 'add bucket: Bucket.s3({ … }), or for a PVC storage: Size.gibibytes(100)',
    };
  }
  for (const [name, size] of Object.entries({ storage, scratchStorage })) {
    if (size === undefined || typeof size?.toKibibytes === 'function') continue;
    yield {
      field: `backup.${name}`,
      message: 'the size is not a Size of cdk8s',
      fix: 'write for example Size.gibibytes(100)',
    };
  }
  if (bucket === undefined) return;
  yield* bucketProblems('backup.bucket', bucket);
  const identity = bucket?._options?.credentials?._serviceAccount?.name;
  if (identity !== undefined && serviceAccount !== undefined && serviceAccount.name !== identity) {
    yield {
      field: 'backup.serviceAccount',
      message: `a pod has one ServiceAccount, and the bucket needs ${identity}`,
      fix: 'leave it out',
    };
  }
}

function* trialProblems({ verify, verifyPod }: BackupOptions, canVerify: boolean): Iterable<Problem> {
  if (verify === undefined) {
    if (verifyPod === undefined) return;
    yield {
      field: 'backup.verifyPod',
      message: 'there is no trial restore that these options could apply to',
      fix: 'add verify: Cron.weekly(), or leave them out',
    };
  } else if (!canVerify) {
    yield {
      field: 'backup.verify',
      message: 'this server has no scheduled trial restore',
      fix: 'leave it out; to try a backup, declare a second server with restoreFrom, check its data, and remove it',
    };
  } else {
    yield* cronProblems('backup.verify', verify, 'a trial restore every minute of that time');
  }
}
