/** What a server class tells the workload that it owns. */
export interface ServerTraits {
  /** The KiB that an `emptyDir` may have to hold. */
  readonly roomOf: (volume: string) => number;
  /** The name under which the server's pods pull a default image, which may be in its `registry`. */
  readonly mirrored: (image: string) => string;
  /** The name of the PVC with the backups, which `preventDeletion` protects too. */
  readonly backupClaim?: string;
}
