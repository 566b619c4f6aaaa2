/** Where a Secret has the keys of a bucket. */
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
}

/** How pods log in to a bucket. The members of the server never get these credentials. */
export class BucketCredentials {
  /**
   * Takes an access key from the Secret of this name in the namespace of the server.
   *
   * @param name name of the Secret
   * @param options its keys
   */
  public static fromSecretName(name: string, options: BucketSecretOptions = {}): BucketCredentials {
    const { accessKeyIdKey = 'AWS_ACCESS_KEY_ID', secretAccessKeyKey = 'AWS_SECRET_ACCESS_KEY' } = options;
    return new BucketCredentials({ name, accessKeyIdKey, secretAccessKeyKey });
  }

  /**
   * Uses the cloud identity of a ServiceAccount in the namespace of the server, such as an IAM role on EKS. The pods that use the bucket run with it.
   *
   * @param name name of the ServiceAccount
   */
  public static fromServiceAccountName(name: string): BucketCredentials {
    return new BucketCredentials(undefined, { name });
  }

  private constructor(
    /** @internal */
    public readonly _secret?: { name: string; accessKeyIdKey: string; secretAccessKeyKey: string },
    /** @internal */
    public readonly _serviceAccount?: { name: string },
  ) {}
}

/** A bucket of Amazon S3, or of a store with the same API. */
export interface S3BucketOptions {
  /** Name of the bucket, which must exist. */
  readonly name: string;

  /** For example `BucketCredentials.fromSecretName('s3-keys')`. */
  readonly credentials: BucketCredentials;

  /**
   * A folder in the bucket, such as the name of the cluster. The backups of a server are in `<prefix>/<namespace>/<server>/`.
   *
   * @default - none
   */
  readonly prefix?: string;

  /**
   * URL of a store other than Amazon S3, such as `https://s3.example.com`.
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
   * Name of a Secret whose key `ca.crt` has the authority that has signed the certificate of `endpoint`.
   *
   * @default - the public authorities
   */
  readonly caSecretName?: string;

  /**
   * Further options of rclone's S3 backend, such as `{ provider: 'Cloudflare' }` or `{ storage_class: 'STANDARD_IA' }`.
   *
   * @see https://rclone.org/s3/
   * @default - the provider `AWS`, or `Other` with an `endpoint`
   */
  readonly settings?: { [name: string]: string };

  /**
   * Another image of rclone. It needs a shell and the programs of BusyBox.
   *
   * @default - a fixed version of `rclone/rclone`, from the `registry` of the server
   */
  readonly image?: string;
}

/** A place for backups outside the cluster. Several servers can share one: each has a folder of its own. */
export class Bucket {
  /**
   * A bucket of Amazon S3, or of a store with the same API.
   *
   * @param options where it is, and how to log in
   */
  public static s3(options: S3BucketOptions): Bucket {
    return new Bucket(options);
  }

  private constructor(
    /** @internal */
    public readonly _options: S3BucketOptions,
  ) {}
}

/** Which backup in a bucket a new server starts with. */
export interface BucketRestoreOptions {
  /**
   * Name of the server that has made the backup.
   *
   * @default - that of the new server
   */
  readonly server?: string;

  /**
   * Namespace of the server that has made the backup.
   *
   * @default - that of the new server
   */
  readonly namespace?: string;

  /**
   * Name of a file in the folder of that server. It is needed if the folder has backups of several databases, as after the server has started empty.
   *
   * @default - the newest backup
   */
  readonly file?: string;
}
