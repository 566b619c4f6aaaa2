import type { Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Construct } from 'constructs';
import { copyInput } from '../../io/copy-input';

/** Maps a key of a Secret or ConfigMap to a file. */
export interface ProjectedKey {
  /** The key. */
  readonly key: string;
  /** Path of the file, relative to the volume. */
  readonly path: string;
  /**
   * Permissions of the file, for example `0o400`.
   *
   * @default - the `defaultMode` of the volume
   */
  readonly mode?: number;
}

/** Which keys of a Secret or ConfigMap become files. */
export interface ProjectedKeysOptions {
  /**
   * The keys, which are rendered in this order.
   *
   * @default - every key, in a file of the same name
   */
  readonly items?: ProjectedKey[];
  /**
   * Whether the pod starts even if the object or one of its keys is missing.
   *
   * @default false
   */
  readonly optional?: boolean;
}

/** A token of the pod's service account. The kubelet renews it before it expires. */
export interface ProjectedTokenOptions {
  /** Path of the file, relative to the volume. */
  readonly path: string;
  /**
   * The intended audience of the token, for example `vault`.
   *
   * @default - the API server
   */
  readonly audience?: string;
  /**
   * How long a token is valid. At least 10 minutes.
   *
   * @default - one hour
   */
  readonly expiration?: Duration;
}

/** Maps a field of the pod to a file. */
export interface ProjectedField {
  /** The field, for example `metadata.labels`. */
  readonly fieldPath: string;
  /** Path of the file, relative to the volume. */
  readonly path: string;
  /**
   * Permissions of the file, for example `0o400`.
   *
   * @default - the `defaultMode` of the volume
   */
  readonly mode?: number;
}

/** A source of files for a projected volume. */
export class ProjectedSource {
  /**
   * The keys of a Secret.
   *
   * @param secret a Secret in the namespace of the pods
   * @param options which keys become which files
   */
  public static fromSecret(secret: kplus.ISecret, options: ProjectedKeysOptions = {}): ProjectedSource {
    return new ProjectedSource({ secret: { name: secret.name, ...copyInput(options) } });
  }

  /**
   * The keys of a ConfigMap.
   *
   * @param configMap a ConfigMap in the namespace of the pods
   * @param options which keys become which files
   */
  public static fromConfigMap(configMap: kplus.IConfigMap, options: ProjectedKeysOptions = {}): ProjectedSource {
    return new ProjectedSource({ configMap: { name: configMap.name, ...copyInput(options) } });
  }

  /**
   * A token of the pod's service account.
   *
   * @param options the file, audience and expiration of the token
   */
  public static fromServiceAccountToken(options: ProjectedTokenOptions): ProjectedSource {
    const { path, audience, expiration } = options;
    return new ProjectedSource({ serviceAccountToken: { path, audience, expirationSeconds: expiration?.toSeconds() } });
  }

  /**
   * Fields of the pod itself (the downward API).
   *
   * @param fields the fields, each with its file
   */
  public static fromPodFields(fields: ProjectedField[]): ProjectedSource {
    const items = fields.map(({ fieldPath, path, mode }) => ({ path, mode, fieldRef: { fieldPath } }));
    return new ProjectedSource({ downwardApi: { items } });
  }

  private constructor(private readonly projection: kplus.k8s.VolumeProjection) {}

  /** @internal */
  public _toKube(): kplus.k8s.VolumeProjection {
    return this.projection;
  }
}

/** Options for a projected volume. */
export interface ProjectedVolumeOptions {
  /** Where the files come from. No two files may have the same path. */
  readonly sources: ProjectedSource[];
  /**
   * Permissions of the files, for example `0o440`.
   *
   * @default 0o644
   */
  readonly defaultMode?: number;
}

/** A volume that combines files from several Secrets, ConfigMaps and other sources in one directory. cdk8s-plus has no such volume. */
export class ProjectedVolume {
  /**
   * Returns a volume that you mount like any other volume of cdk8s-plus.
   *
   * @param scope the construct that owns it, usually the workload
   * @param id its id in that scope
   * @param name its name in the pod
   * @param options its sources
   */
  public static fromSources(scope: Construct, id: string, name: string, options: ProjectedVolumeOptions): kplus.Volume {
    const projected = { defaultMode: options.defaultMode, sources: options.sources.map((source) => source._toKube()) };
    // The constructor is private, and every factory method of cdk8s-plus passes it the source of the volume in this way.
    return Reflect.construct(kplus.Volume, [scope, id, name, { projected }]);
  }

  private constructor() {}
}
