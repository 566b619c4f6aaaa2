/** What a server class tells the workload that it owns. */
export interface ServerTraits {
  /** The KiB that an `emptyDir` may have to hold. */
  readonly roomOf: (volume: string) => number;
  /** The name of the PVC with the backups, which `preventDeletion` protects too. */
  readonly backupClaim?: string;
}
