import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketRestoreOptions } from './bucket';
import { Credentials } from './credentials';

/** A running server, and how to read it. */
export interface SourceServerOptions {
  /** The DNS name or the address of its primary, such as `old-postgresql`. */
  readonly host: string;

  /**
   * Its port.
   *
   * @default - 5432, 3306 or 6379
   */
  readonly port?: number;

  /**
   * A user that may read all the data. It need not be an administrator.
   *
   * @default - `postgres`, `root`, or the default user of Redis
   */
  readonly user?: string;

  /** The password of that user, from a Secret in the namespace of the new server. */
  readonly credentials: Credentials;

  /**
   * The databases to copy, which keep their names. Redis always copies all.
   *
   * @default - all, except those of the system
   */
  readonly databases?: string[];

  /**
   * Demands an encrypted connection. The certificate is checked only with `caSecretName`.
   *
   * @default - true with `caSecretName`. Otherwise Postgres and MySQL encrypt if the source can, and Redis does not
   */
  readonly tls?: boolean;

  /**
   * The name of a Secret whose key `ca.crt` has the authority of the source's certificate.
   *
   * @default - the certificate is not checked
   */
  readonly caSecretName?: string;

  /**
   * Copies at once, even if the source has other clients that could write. What they write after the copy has begun is missing
   * from the new server, so this is for a rehearsal, or for a client that you know does not write.
   *
   * @default false - the copy waits until they are gone
   */
  readonly allowWriters?: boolean;
}

/** The data that a new server starts with. */
export class RestoreSource {
  /**
   * A backup on a claim in the namespace of the server.
   *
   * @param claimName for example `orders-backup`
   * @param file name of the backup; the newest one by default
   */
  public static fromClaim(claimName: string, file: string = 'latest'): RestoreSource {
    return new RestoreSource({ claimName, file, isRepeatable: true });
  }

  /**
   * A backup that a container of yours downloads.
   *
   * @param download writes the backup to `$BACKUP_FILE`, as the user of the server
   * @param serviceAccount for example one that may read your bucket; that of the server by default
   */
  public static fromContainer(download: kplus.ContainerProps, serviceAccount?: kplus.IServiceAccount): RestoreSource {
    return new RestoreSource({ download, serviceAccount, file: 'download', isRepeatable: true });
  }

  /**
   * A copy of a running server of the same kind and of the same or an older version, for `Postgres`, `MySql` and `Redis`. The source is only read.
   * The copy waits until no other client could write there, and the new server takes no client before it is complete. See docs/guides/copying.md.
   *
   * @param options the source, and the login there
   */
  public static fromServer(options: SourceServerOptions): RestoreSource {
    return new RestoreSource({ server: options, file: 'copy' });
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
      server?: SourceServerOptions;
      /** Set for the kinds that earlier releases load into every empty disk. They go on doing so without the corrections. */
      isRepeatable?: boolean;
    },
  ) {}
}
