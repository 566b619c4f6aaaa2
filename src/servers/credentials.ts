import * as kplus from 'cdk8s-plus-28';

/** Options for reading a password from a Secret. */
export interface CredentialsOptions {
  /**
   * Key of the password in the Secret.
   *
   * @default 'password'
   */
  readonly key?: string;
}

/**
 * A reference to the password of a server or user.
 *
 * The library never generates passwords, because every synth would generate a different one and write it into your
 * manifests.
 */
export class Credentials {
  /**
   * Reads the password from a Secret in the server's namespace.
   *
   * @param secret the Secret
   * @param options the key that contains the password
   */
  public static fromSecret(secret: kplus.ISecret, options: CredentialsOptions = {}): Credentials {
    return new Credentials(kplus.EnvValue.fromSecretValue({ secret, key: options.key ?? 'password' }));
  }

  /**
   * Reads the password from the Secret with this name in the server's namespace.
   *
   * @param name name of the Secret
   * @param options the key that contains the password
   */
  public static fromSecretName(name: string, options: CredentialsOptions = {}): Credentials {
    return Credentials.fromSecret({ name } as kplus.ISecret, options);
  }

  /**
   * Runs the server without a password. Anyone who can connect can read and delete all data.
   *
   * @param reason why that is acceptable
   */
  public static none(reason: string): Credentials {
    return new Credentials(undefined, reason);
  }

  private constructor(
    /** The password as the value of an environment variable, or undefined with `none()`. */
    public readonly password?: kplus.EnvValue,
    /** @internal */
    public readonly _reason?: string,
  ) {}
}
