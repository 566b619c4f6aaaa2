/** The init container that brings the data of `restoreFrom` to a member. */
export const FETCH_CONTAINER = 'fetch-backup';

/** The name of the CronJob that backs up a server, and of the PVC of its backups. */
export function backupsName(set: string): string {
  return `${set}-backup`;
}

/** The name of the CronJob that tests the backups of a server. */
export function trialRestoreName(set: string): string {
  return `${set}-verify`;
}
