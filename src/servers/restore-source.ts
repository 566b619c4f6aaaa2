import * as kplus from 'cdk8s-plus-28';

/** The backup that a new server starts with. */
export class RestoreSource {
  /**
   * A backup on a claim in the namespace of the server.
   *
   * @param claimName for example `orders-backup`
   * @param file name of the backup; the newest one by default
   */
  public static fromClaim(claimName: string, file: string = 'latest'): RestoreSource {
    return new RestoreSource({ claimName, file });
  }

  /**
   * A backup that a container of yours downloads.
   *
   * @param download writes the backup to `$BACKUP_FILE`, as the user of the server
   * @param serviceAccount for example one that may read your bucket; that of the server by default
   */
  public static fromContainer(download: kplus.ContainerProps, serviceAccount?: kplus.IServiceAccount): RestoreSource {
    return new RestoreSource({ download, serviceAccount, file: 'download' });
  }

  private constructor(
    /** @internal */
    public readonly _source: {
      file: string;
      claimName?: string;
      download?: kplus.ContainerProps;
      serviceAccount?: kplus.IServiceAccount;
    },
  ) {}
}
