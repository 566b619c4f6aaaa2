import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketRestoreOptions } from './bucket';
import { Credentials } from './credentials';
import { copyInput } from '../io/copy-input';

/** Options for copying data from a running server. */
export interface SourceServerOptions {
  /** The DNS name or IP address of the source's primary, such as `old-postgresql`. */
  readonly host: string;

  /**
   * The port of the source server.
   *
   * @default - 5432, 3306 or 6379
   */
  readonly port?: number;

  /**
   * A user who can read all the data. The user does not have to be an administrator.
   *
   * @default - `postgres`, `root`, or the default user of Redis
   */
  readonly user?: string;

  /** The password of that user, from a Secret in the namespace of the new server. */
  readonly credentials: Credentials;

  /**
   * The databases to copy. They keep their names. Redis always copies all databases.
   *
   * @default - all databases except the system databases
   */
  readonly databases?: string[];

  /**
   * Whether to require an encrypted connection. The certificate is verified only if you set `caSecretName`.
   *
   * @default - true if `caSecretName` is set. Otherwise, the SQL servers use TLS if the source supports it, and
   * Redis does not use TLS
   */
  readonly tls?: boolean;

  /**
   * Name of a Secret whose `ca.crt` key contains the CA certificate for the source server.
   *
   * @default - the certificate is not verified
   */
  readonly caSecretName?: string;

  /**
   * Starts the copy immediately, even if clients that can write are still connected to the source.
   *
   * Anything that they write after the copy starts is missing from the new server. Use this only for a rehearsal, or if
   * you know that the clients do not write. If you remove only this option, a server that has such a copy waits instead
   * of starting with it. See docs/guides/copying.md#copy-again.
   *
   * @default false - the copy waits until those clients have disconnected
   */
  readonly allowWriters?: boolean;
}

/** The source of the initial data for a new server. */
export class RestoreSource {
  /**
   * Restores a backup from a PVC in the server's namespace.
   *
   * @param claimName name of the PVC, for example `orders-backup`
   * @param file name of the backup file; the newest backup by default
   */
  public static fromClaim(claimName: string, file: string = 'latest'): RestoreSource {
    return new RestoreSource({ claimName, file });
  }

  /**
   * Restores a backup that your own container downloads.
   *
   * @param download a container that writes the backup to `$BACKUP_FILE`; it runs as the same user as the server
   * @param serviceAccount a ServiceAccount for the download, for example one that can read your bucket; the server's
   * ServiceAccount by default
   */
  public static fromContainer(download: kplus.ContainerProps, serviceAccount?: kplus.IServiceAccount): RestoreSource {
    return new RestoreSource({ download: copyInput(download), serviceAccount, file: 'download' });
  }

  /**
   * Copies the data of a running server into a new `Postgres`, `MySql`, `MariaDb` or `Redis`.
   *
   * The source must run the same software, in the same or an older version. It is only read. The copy waits until no
   * client that can write is connected to the source, and the new server accepts no clients until the copy is complete.
   * See docs/guides/copying.md.
   *
   * @param options the address of the source and its credentials
   */
  public static fromServer(options: SourceServerOptions): RestoreSource {
    return new RestoreSource({ server: copyInput(options), file: 'copy' });
  }

  /**
   * Restores a backup that `backup.bucket` uploaded to a bucket.
   *
   * By default, this is the newest backup of the server with the same name and namespace.
   *
   * @param bucket the bucket, with the same prefix as in `backup`
   * @param options selects the backup of a different server, or a specific file
   */
  public static fromBucket(bucket: Bucket, options: BucketRestoreOptions = {}): RestoreSource {
    return new RestoreSource({ inBucket: { bucket, options: copyInput(options) }, file: 'download' });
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
    },
  ) {}
}
