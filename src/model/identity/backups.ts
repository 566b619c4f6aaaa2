/** The container that brings a backup to a member. It is an init container unless the server reads its own bucket. */
export const FETCH_CONTAINER = 'fetch-backup';

/** The variables of a server's container with the file that `rollBackTo` names, and with a hash of that prop. */
export const ROLLBACK_FILE_ENV = 'ROLLBACK_FILE';
export const ROLLBACK_ENV = 'ROLLBACK';

/** The name of the ConfigMap that tells an empty server where its backups are, and what to do with them. */
export function recoveryName(set: string): string {
  return `${set}-recovery`;
}

/** The PVC that records that `restoreFrom` has finished is named after its server, with this ending. */
export const RECEIPT_SUFFIX = '-restore-receipt';

/** The name of the CronJob that backs up a server, and of the PVC of its backups. */
export function backupsName(set: string): string {
  return `${set}-backup`;
}

/** The name of the CronJob that tests the backups of a server. */
export function trialRestoreName(set: string): string {
  return `${set}-verify`;
}
