import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { claimTemplate } from './manifests/claim-template';
import { compact } from './manifests/json';
import { writtenSize } from './private/workload/spelled-size';

/** A snapshot or claim whose data is copied into a new claim: `dataSource` of a PersistentVolumeClaim. */
export interface ClaimDataSource {
  /** Kind of the object: `PersistentVolumeClaim` or `VolumeSnapshot`. */
  readonly kind: string;
  /** Name of the object, in the namespace of the set. */
  readonly name: string;
  /**
   * API group of the object, for example `snapshot.storage.k8s.io`.
   *
   * @default - the core group
   */
  readonly apiGroup?: string;
}

/** An object from which a volume populator fills a new claim: `dataSourceRef` of a PersistentVolumeClaim. */
export interface ClaimDataSourceRef extends ClaimDataSource {
  /**
   * Namespace of the object. A namespace other than that of the set needs the feature gate CrossNamespaceVolumeDataSource and a ReferenceGrant.
   *
   * @default - the namespace of the set
   */
  readonly namespace?: string;
}

/** A volume of the pod template that has the name of a claim template. Kubernetes ignores it, and gives the pods their claims in its place. */
export interface ShadowedVolume {
  /**
   * The claim that the volume names (`persistentVolumeClaim.claimName`). It need not exist.
   *
   * @default - the volume is an `emptyDir`
   */
  readonly claimName?: string;
}

/** Options of a volume that each pod gets for itself. It is a PersistentVolumeClaim `<claim>-<set>-<ordinal>`, and stays when the pod is deleted. */
export interface ClaimOptions {
  /**
   * Size of each volume (`spec.resources.requests.storage`), for example `Size.gibibytes(10)` or `ExactSize.of('8G')`.
   *
   * You cannot change the template once it is applied, not even to a larger size. For larger volumes, leave this as it is and add `growTo`.
   */
  readonly storage: Size;

  /**
   * A larger size for the volumes of an existing set. Each pod's PVC is rendered with this size, while the template keeps `storage`, so no pod
   * restarts. The StorageClass must allow volume expansion. Range: from `storage` on. You can raise it again, but never lower it.
   *
   * Read docs/guides/growing-a-volume.md first if you use `kubectl apply --prune`, Flux's `force`, or Argo CD's `Replace` or `Force`: these can
   * delete a PVC that is in the manifests.
   *
   * @default - the volumes have the size `storage`, and their PVCs are not in the manifests
   */
  readonly growTo?: Size;

  /**
   * Name of the StorageClass.
   *
   * @default - the default class of the cluster; an empty string turns dynamic provisioning off
   */
  readonly storageClassName?: string;

  /**
   * Name of the VolumeAttributesClass, which sets the speed and other properties of the volume that can change while it is in use.
   *
   * Needs Kubernetes 1.34, or 1.29 with the feature gate VolumeAttributesClass. Like everything in the template it only applies to new claims. For an
   * existing claim, change the claim itself.
   *
   * @default - none, or as the storage class says
   * @see https://kubernetes.io/docs/concepts/storage/volume-attributes-classes/
   */
  readonly volumeAttributesClassName?: string;

  /**
   * How many nodes or pods may mount the volume, and whether they may write.
   *
   * @default - `ReadWriteOnce`
   */
  readonly accessModes?: kplus.PersistentVolumeAccessMode[];

  /**
   * Whether the volume is a file system, which you `mount()`, or a block device, which you `attach()`.
   *
   * @default PersistentVolumeMode.FILE_SYSTEM
   */
  readonly volumeMode?: kplus.PersistentVolumeMode;

  /**
   * Labels of each claim. Kubernetes adds the labels of the set's selector. Do not use a chart or app version here: the template cannot be changed,
   * so you could not apply the next release.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of each claim.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };

  /**
   * Namespace in the claim template (`metadata.namespace`). The claims are always in the namespace of the set, but the field cannot be removed
   * from an existing set.
   *
   * @default - none
   */
  readonly templateNamespace?: string;

  /**
   * A volume of the same name in the pod template. It has no effect, but removing it from an existing set restarts the pods.
   *
   * It takes its place among the volumes in the order of the mounts. For another place, call `addVolume(claim.asVolume())`.
   *
   * @default - none
   */
  readonly shadowedVolume?: ShadowedVolume;

  /**
   * Use only existing volumes with these labels (`spec.selector.matchLabels`). This turns dynamic provisioning off.
   *
   * @default - any volume
   */
  readonly volumeLabels?: { [key: string]: string };

  /**
   * Use only existing volumes whose labels match these expressions (`spec.selector.matchExpressions`). This turns dynamic provisioning off.
   *
   * @default - any volume
   */
  readonly volumeLabelExpressions?: kplus.LabelExpression[];

  /**
   * Snapshot or claim whose data is copied into each new claim (`spec.dataSource`). The API server silently drops other kinds of objects. Use
   * `dataSourceRef` for them. To give each pod another snapshot, use `StatefulWorkload.restoreClaims`.
   *
   * @default - the volume starts empty
   */
  readonly dataSource?: ClaimDataSource;

  /**
   * Object from which a volume populator of your cluster fills each new claim (`spec.dataSourceRef`). Cannot be combined with `dataSource`.
   *
   * @default - the volume starts empty
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/#volume-populators-and-data-sources
   */
  readonly dataSourceRef?: ClaimDataSourceRef;
}

/** Options of `StatefulWorkload.restoreClaims`. */
export interface RestoreClaimsOptions {
  /**
   * Name of each pod's VolumeSnapshot, in the namespace of the set. It has the placeholders of `peers()`, for example `snap-{ordinal}` or `data-{name}-friday`.
   */
  readonly snapshot: string;

  /** The pods that have a snapshot. All others, also those that you add later, get their claims from the template. */
  readonly ordinals: number[];
}

/** Whether Kubernetes deletes volume claims. */
export enum ClaimRetention {
  /** Kubernetes never deletes the claims. */
  RETAIN = 'Retain',
  /** Kubernetes deletes the claims, and with them the data. */
  DELETE = 'Delete',
}

/** When Kubernetes deletes the volume claims of a set (`persistentVolumeClaimRetentionPolicy`). */
export interface ClaimRetentionOptions {
  /**
   * What happens to the claims when the StatefulSet is deleted. You also have to delete and recreate it to change an immutable field.
   * Argo CD can delete the claims even with `RETAIN`: see docs/guides/gitops.md.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenDeleted?: ClaimRetention;
  /**
   * What happens to the claims of removed pods when the set is scaled down, or `ordinalsStart` changes.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenScaled?: ClaimRetention;
}

/**
 * A volume that each pod gets for itself. You create it with `StatefulWorkload.claim()`.
 *
 * Mount it like any storage of cdk8s-plus. The pod template contains no volume for it, since Kubernetes adds the claim to each pod.
 */
export class ClaimTemplate extends Construct implements kplus.IStorage {
  /**
   * @param first the template that has the name already: the volumes of both are one, so that a pod can be put together
   * @internal
   */
  public static _of(
    aside: Construct,
    id: string,
    name: string,
    options: ClaimOptions,
    first?: ClaimTemplate,
  ): ClaimTemplate {
    return new ClaimTemplate(aside, id, name, options, first);
  }

  /** Whether a volume stands for a claim, of whichever workload. @internal */
  public static _isPlaceholder(volume: kplus.Volume): boolean {
    return volume.node.scope instanceof ClaimTemplate;
  }

  /** Construct path of the workload that declares it. @internal */
  public _owner = '';
  private readonly placeholder: kplus.Volume;
  private mountCount = 0;
  private readonly devices: Array<{ readonly container: kplus.Container; readonly path: string }> = [];

  private constructor(
    aside: Construct,
    id: string,
    /** Name of the claim template. The claims are called `<name>-<set>-<ordinal>`. */
    public readonly name: string,
    private readonly options: ClaimOptions,
    first?: ClaimTemplate,
  ) {
    // Storage of cdk8s-plus must be a construct; outside the app's tree it costs nothing at synth.
    super(aside, id);
    this.placeholder = first?.placeholder ?? kplus.Volume.fromEmptyDir(this, 'Volume', name);
  }

  /**
   * Mounts the volume in a container (`volumeMounts`).
   *
   * @param container a container or init container of the workload
   * @param path absolute path in the container; each path can be used once
   * @param options sub path, read-only and propagation
   */
  public mount(container: kplus.Container, path: string, options: kplus.MountOptions = {}): ClaimTemplate {
    this.needs(container, 'mount');
    container.mount(path, this, options);
    return this;
  }

  /**
   * Attaches the volume to a container as a block device (`volumeDevices`). Needs `volumeMode: Block`.
   *
   * @param container a container or init container of the workload
   * @param devicePath path of the device in the container, for example `/dev/xvda`
   */
  public attach(container: kplus.Container, devicePath: string): ClaimTemplate {
    this.needs(container, 'attach');
    this.devices.push({ container, path: devicePath });
    return this;
  }

  /** Without types, a container that was never made arrives as undefined. */
  private needs(container: kplus.Container | undefined, method: string): void {
    if (container) return;
    throw new Error(
      `claim ${JSON.stringify(this.name)}: ${method}() was given no container; write ${method}(container, path) with what addContainer() gave back`,
    );
  }

  /** Returns the volume for cdk8s-plus, which calls this method. You need it only to place a `shadowedVolume`. */
  public asVolume(): kplus.Volume {
    this.mountCount++;
    return this.placeholder;
  }

  /** @internal */
  public get _volume(): kplus.Volume {
    return this.placeholder;
  }

  /** What stands for the claim among the volumes of the pod template, if anything. @internal */
  public get _shadowed(): any {
    const { shadowedVolume } = this.options;
    if (!shadowedVolume) return undefined;
    const { claimName } = shadowedVolume;
    return claimName === undefined
      ? { name: this.name, emptyDir: {} }
      : { name: this.name, persistentVolumeClaim: { claimName } };
  }

  /** How often the volume was given to be mounted. @internal */
  public get _mountCount(): number {
    return this.mountCount;
  }

  /** Containers that the claim is attached to as a device. @internal */
  public get _attached(): readonly kplus.Container[] {
    return this.devices.map((device) => device.container);
  }

  /** @internal */
  public _devicesOf(container: kplus.Container): any[] {
    if (this.devices.length === 0) return [];
    return this.devices.filter((d) => d.container === container).map((d) => ({ devicePath: d.path, name: this.name }));
  }

  /** @internal */
  public _toTemplate(): any {
    const o = this.options;
    return claimTemplate({
      name: this.name,
      namespace: o.templateNamespace,
      storage: writtenSize(o.storage),
      accessModes: o.accessModes ?? [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
      volumeMode: o.volumeMode ?? kplus.PersistentVolumeMode.FILE_SYSTEM,
      storageClassName: o.storageClassName,
      volumeAttributesClassName: o.volumeAttributesClassName,
      labels: o.labels,
      annotations: o.annotations,
      selector: compact({
        matchExpressions: o.volumeLabelExpressions?.map(({ key, operator, values }) =>
          compact({ key, operator, values }),
        ),
        matchLabels: o.volumeLabels,
      }),
      // Both are refused by then; with one of them the manifest says nothing more of it.
      dataSource: o.dataSourceRef ? undefined : o.dataSource,
      dataSourceRef: o.dataSourceRef,
    });
  }
}
