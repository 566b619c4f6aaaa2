import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketRestoreOptions } from './bucket';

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

  /**
   * A backup that `backup.bucket` has put into a bucket. By default it is the newest one of the server with the same name and namespace.
   *
   * @param bucket with the same prefix as in `backup`
   * @param options another server, or another file
   */
  public static fromBucket(bucket: Bucket, options: BucketRestoreOptions = {}): RestoreSource {
    return new RestoreSource({ inBucket: { bucket, options }, file: 'download' });
  }

  private constructor(
    /** @internal */
    public readonly _source: {
      file: string;
      claimName?: string;
      inBucket?: { bucket: Bucket; options: BucketRestoreOptions };
      download?: kplus.ContainerProps;
      serviceAccount?: kplus.IServiceAccount;
    },
  ) {}
}
