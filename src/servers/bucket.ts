import { copyInput } from '../io/copy-input';

/** The keys of the Secret that contain the credentials for a bucket. */
export interface BucketSecretOptions {
  /**
   * Key of the access key ID in the Secret.
   *
   * @default 'AWS_ACCESS_KEY_ID'
   */
  readonly accessKeyIdKey?: string;

  /**
   * Key of the secret access key in the Secret.
   *
   * @default 'AWS_SECRET_ACCESS_KEY'
   */
  readonly secretAccessKeyKey?: string;

  /**
   * Name of the Secret with the secret access key, if that is not the Secret with the access key ID.
   *
   * @default - the same Secret
   */
  readonly secretAccessKeySecretName?: string;
}

/** The credentials with which backup and restore pods access a bucket. The server's own container never gets the keys. */
export class BucketCredentials {
  /**
   * Reads an access key from the Secret with this name in the server's namespace.
   *
   * @param name name of the Secret
   * @param options the keys to read from the Secret
   */
  public static fromSecretName(name: string, options: BucketSecretOptions = {}): BucketCredentials {
    const { accessKeyIdKey = 'AWS_ACCESS_KEY_ID', secretAccessKeyKey = 'AWS_SECRET_ACCESS_KEY' } = options;
    return new BucketCredentials({
      id: { name, key: accessKeyIdKey },
      secret: { name: options.secretAccessKeySecretName ?? name, key: secretAccessKeyKey },
    });
  }

  /**
   * Uses the cloud identity of a ServiceAccount in the server's namespace, such as an IAM role on EKS.
   *
   * The pods that access the bucket run with this ServiceAccount.
   *
   * @param name name of the ServiceAccount
   */
  public static fromServiceAccountName(name: string): BucketCredentials {
    return new BucketCredentials(undefined, { name });
  }

  private constructor(
    /** @internal */
    public readonly _keys?: Record<'id' | 'secret', { name: string; key: string }>,
    /** @internal */
    public readonly _serviceAccount?: { name: string },
  ) {}
}

/** Options for a bucket in Amazon S3 or in an S3-compatible object store. */
export interface S3BucketOptions {
  /** Name of the bucket. The bucket must already exist. */
  readonly name: string;

  /** The credentials for the bucket, for example `BucketCredentials.fromSecretName('s3-keys')`. */
  readonly credentials: BucketCredentials;

  /**
   * A path prefix in the bucket, such as the name of the environment. Keep it when you rebuild the cluster.
   *
   * The backups of a server are stored under `<prefix>/<namespace>/<server>/`.
   *
   * @default - none
   */
  readonly prefix?: string;

  /**
   * URL of an object store other than Amazon S3, such as `https://s3.example.com`.
   *
   * @default - Amazon S3
   */
  readonly endpoint?: string;

  /**
   * Region of the bucket, such as `eu-central-1`.
   *
   * @default 'us-east-1'
   */
  readonly region?: string;

  /**
   * Name of a Secret whose `ca.crt` key contains the CA certificate for `endpoint`.
   *
   * @default - the public certificate authorities
   */
  readonly caSecretName?: string;

  /**
   * Additional options for rclone's S3 backend, such as `{ provider: 'Cloudflare' }` or
   * `{ storage_class: 'STANDARD_IA' }`.
   *
   * @see https://rclone.org/s3/
   * @default - the provider `AWS`, `GCS` with an `endpoint` of Google Cloud Storage, or `Other` with any other
   */
  readonly settings?: { [name: string]: string };

  /**
   * A custom rclone image. It must contain a shell and the BusyBox utilities.
   *
   * @default - a fixed version of `rclone/rclone`, from the `registry` of the server
   */
  readonly image?: string;
}

/**
 * A bucket that stores backups outside the cluster.
 *
 * Several servers can share a bucket, because each server uses its own folder.
 */
export class Bucket {
  /**
   * Returns a bucket in Amazon S3 or in an S3-compatible object store.
   *
   * @param options the location of the bucket and its credentials
   */
  public static s3(options: S3BucketOptions): Bucket {
    return new Bucket(copyInput(options));
  }

  private constructor(
    /** @internal */
    public readonly _options: S3BucketOptions,
  ) {}
}

/** Options that select the backup to restore from a bucket. */
export interface BucketRestoreOptions {
  /**
   * Name of the server that made the backup.
   *
   * @default - the name of the new server
   */
  readonly server?: string;

  /**
   * Namespace of the server that made the backup.
   *
   * @default - the namespace of the new server
   */
  readonly namespace?: string;

  /**
   * Name of the backup file in that server's folder.
   *
   * It is required if the folder contains backups of different databases, for example because the server once started
   * with no data.
   *
   * @default - the newest backup
   */
  readonly file?: string;
}
