import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { claimTemplate } from './claim-spec';
import { compact, withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';
import { writtenSize } from '../values/spelled-size';

/** A VolumeSnapshot or PVC whose data is copied into a new PVC (`dataSource`). */
export interface ClaimDataSource {
  /** Kind of the object: `PersistentVolumeClaim` or `VolumeSnapshot`. */
  readonly kind: string;
  /** Name of the object. It must be in the same namespace as the StatefulSet. */
  readonly name: string;
  /**
   * API group of the object, for example `snapshot.storage.k8s.io`.
   *
   * @default - the core group
   */
  readonly apiGroup?: string;
}

/** An object from which a volume populator fills a new PVC (`dataSourceRef`). */
export interface ClaimDataSourceRef extends ClaimDataSource {
  /**
   * Namespace of the object.
   *
   * A namespace other than the StatefulSet's requires the CrossNamespaceVolumeDataSource feature gate and a
   * ReferenceGrant.
   *
   * @default - the namespace of the StatefulSet
   */
  readonly namespace?: string;
}

/**
 * A volume in the pod template that has the same name as a volume claim template.
 *
 * Kubernetes ignores this volume and mounts each pod's PVC instead.
 */
export interface ShadowedVolume {
  /**
   * The PVC that the volume refers to (`persistentVolumeClaim.claimName`). The PVC does not have to exist.
   *
   * @default - the volume is an `emptyDir`
   */
  readonly claimName?: string;
}

/**
 * Options for a volume claim template, which gives each pod its own persistent volume.
 *
 * Each pod gets a PVC named `<template>-<statefulset>-<ordinal>`, which remains when the pod is deleted.
 */
export interface ClaimOptions {
  /**
   * Size of each volume (`spec.resources.requests.storage`), for example `Size.gibibytes(10)` or `ExactSize.of('8G')`.
   *
   * You cannot change a volume claim template after it is applied, not even to increase the size. To grow the volumes,
   * keep this value and add `growTo`.
   */
  readonly storage: Size;

  /**
   * A larger size for the volumes of an existing StatefulSet.
   *
   * Each pod's PVC is added to the manifests with this size. The volume claim template keeps the size `storage`, so no
   * pod restarts. The StorageClass must allow volume expansion. The size must be at least `storage`. You can increase
   * it again later, but you cannot decrease it.
   *
   * If you use `kubectl apply --prune`, Flux's `force`, or Argo CD's `Replace` or `Force`, read
   * docs/guides/growing-a-volume.md first. These options can delete a PVC that is in the manifests.
   *
   * @default - the volumes have the size `storage`, and their PVCs are not in the manifests
   */
  readonly growTo?: Size;

  /**
   * Name of the StorageClass. An empty string disables dynamic provisioning.
   *
   * @default - the cluster's default StorageClass
   */
  readonly storageClassName?: string;

  /**
   * Name of the VolumeAttributesClass, which sets volume properties that can change while the volume is in use, such as
   * its speed.
   *
   * Requires Kubernetes 1.34, or 1.29 with the VolumeAttributesClass feature gate. Like every field of the volume claim
   * template, it applies only to new PVCs. To change an existing PVC, edit the PVC itself.
   *
   * @default - none, or as the StorageClass specifies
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
   * Labels of each PVC. Kubernetes also adds the labels of the StatefulSet's selector.
   *
   * Do not put a chart or app version here. A volume claim template is immutable, so you could not apply the next
   * release.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of each PVC.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };

  /**
   * Namespace in the volume claim template (`metadata.namespace`).
   *
   * The PVCs are always in the namespace of the StatefulSet. This option exists because you cannot remove the field
   * from an existing StatefulSet.
   *
   * @default - none
   */
  readonly templateNamespace?: string;

  /**
   * A volume with the same name in the pod template.
   *
   * The volume has no effect, but removing it from an existing StatefulSet restarts the pods. Its position in the list
   * of volumes follows the order of the mounts. To choose another position, call `addVolume(claim.asVolume())`.
   *
   * @default - none
   */
  readonly shadowedVolume?: ShadowedVolume;

  /**
   * Binds only to existing PersistentVolumes with these labels (`spec.selector.matchLabels`). This disables dynamic
   * provisioning.
   *
   * @default - any volume
   */
  readonly volumeLabels?: { [key: string]: string };

  /**
   * Binds only to existing PersistentVolumes whose labels match these expressions (`spec.selector.matchExpressions`).
   * This disables dynamic provisioning.
   *
   * @default - any volume
   */
  readonly volumeLabelExpressions?: kplus.LabelExpression[];

  /**
   * The VolumeSnapshot or PVC whose data is copied into each new PVC (`spec.dataSource`).
   *
   * The API server silently drops other kinds of objects, so use `dataSourceRef` for those. To restore each pod from a
   * different snapshot, use `StatefulWorkload.restoreClaims`.
   *
   * @default - the volume starts empty
   */
  readonly dataSource?: ClaimDataSource;

  /**
   * The object from which a volume populator in your cluster fills each new PVC (`spec.dataSourceRef`). Cannot be
   * combined with `dataSource`.
   *
   * @default - the volume starts empty
   * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/#volume-populators-and-data-sources
   */
  readonly dataSourceRef?: ClaimDataSourceRef;
}

/** Options for `StatefulWorkload.restoreClaims`. */
export interface RestoreClaimsOptions {
  /**
   * Name of each pod's VolumeSnapshot, in the namespace of the StatefulSet.
   *
   * The name can contain the same placeholders as `peers()`, for example `snap-{ordinal}` or `data-{name}-friday`.
   */
  readonly snapshot: string;

  /**
   * The ordinals of the pods that have a snapshot.
   *
   * All other pods, including pods that you add later, get their PVCs from the volume claim template.
   */
  readonly ordinals: number[];

  /**
   * Whether the restored pods start in the same deployment that creates their PVCs.
   *
   * Under Flux, which does not apply PVCs first, write `false`. The StatefulSet then has only the pods before the first
   * restored one. Remove the option once the PVCs exist.
   *
   * @default true
   */
  readonly startPods?: boolean;
}

/** Whether Kubernetes deletes PVCs. */
export enum ClaimRetention {
  /** Kubernetes never deletes the PVCs. */
  RETAIN = 'Retain',
  /** Kubernetes deletes the PVCs and their data. */
  DELETE = 'Delete',
}

/** When Kubernetes deletes the PVCs of a StatefulSet (`persistentVolumeClaimRetentionPolicy`). */
export interface ClaimRetentionOptions {
  /**
   * What happens to the PVCs when the StatefulSet is deleted.
   *
   * This also applies when you delete and recreate the StatefulSet to change an immutable field. Argo CD can delete the
   * PVCs even with `RETAIN`: see docs/guides/gitops.md.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenDeleted?: ClaimRetention;
  /**
   * What happens to the PVCs of removed pods when the StatefulSet is scaled down or `ordinalsStart` changes.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenScaled?: ClaimRetention;
}

/**
 * A volume claim template, which gives each pod its own persistent volume.
 *
 * Create it with `StatefulWorkload.claim()`, and mount it like any other cdk8s-plus storage. It does not appear in the
 * volumes of the pod template, because Kubernetes adds the PVC to each pod.
 */
export class ClaimTemplate extends Construct implements kplus.IStorage {
  /**
   * @param first an earlier template with the same name; the two share one volume, so that the pod can still be
   * rendered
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

  /** Whether a volume is the placeholder of a volume claim template, of any workload. @internal */
  public static _isPlaceholder(volume: kplus.Volume): boolean {
    return volume.node.scope instanceof ClaimTemplate;
  }

  /** The construct path of the workload that declares this template. @internal */
  public _owner = '';
  private readonly placeholder: kplus.Volume;
  private mountCount = 0;
  private readonly devices: Array<{ readonly container: kplus.Container; readonly path: string }> = [];

  private constructor(
    aside: Construct,
    id: string,
    /** Name of the volume claim template. The PVCs are named `<name>-<statefulset>-<ordinal>`. */
    public readonly name: string,
    private readonly options: ClaimOptions,
    first?: ClaimTemplate,
  ) {
    // cdk8s-plus requires storage to be a construct. `aside` is outside the app's tree, so it does not slow down the
    // synth.
    super(aside, id);
    this.placeholder = first?.placeholder ?? kplus.Volume.fromEmptyDir(this, 'Volume', name);
  }

  /**
   * Mounts the volume in a container (`volumeMounts`).
   *
   * @param container a container or init container of the workload
   * @param path absolute path in the container; each path can be used once
   * @param options the subpath, read-only and propagation options
   */
  public mount(container: kplus.Container, path: string, options: kplus.MountOptions = {}): ClaimTemplate {
    this.needs(container, 'mount');
    // cdk8s-plus keeps the list of mounts that a container is given, and other containers may have the same.
    Object.assign(container, { mounts: [...container.mounts] });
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

  /** Throws a clear error if an untyped caller passes undefined as the container. */
  private needs(container: kplus.Container | undefined, method: string): void {
    if (container) return;
    throw new Error(
      `claim ${JSON.stringify(this.name)}: ${method}() was called without a container; write ${method}(container, path) with the container that addContainer() returned`,
    );
  }

  /** Returns the volume that cdk8s-plus mounts. You need to call this method only to position a `shadowedVolume`. */
  public asVolume(): kplus.Volume {
    this.mountCount++;
    return this.placeholder;
  }

  /** @internal */
  public get _volume(): kplus.Volume {
    return this.placeholder;
  }

  /** The pod volume of the `shadowedVolume` option, if that is set. @internal */
  public get _shadowed(): kube.Volume | undefined {
    const { shadowedVolume } = this.options;
    if (!shadowedVolume) return undefined;
    const { claimName } = shadowedVolume;
    return claimName === undefined
      ? { name: this.name, emptyDir: {} }
      : { name: this.name, persistentVolumeClaim: { claimName } };
  }

  /** The number of calls of `asVolume()`. Every mount makes one. @internal */
  public get _mountCount(): number {
    return this.mountCount;
  }

  /** Containers that use the volume as a block device. @internal */
  public get _attached(): readonly kplus.Container[] {
    return this.devices.map((device) => device.container);
  }

  /** @internal */
  public _devicesOf(container: kplus.Container): kube.VolumeDevice[] {
    if (this.devices.length === 0) return [];
    return this.devices.filter((d) => d.container === container).map((d) => ({ devicePath: d.path, name: this.name }));
  }

  /** @internal */
  public _toTemplate(): kube.PersistentVolumeClaim {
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
      selector: compact<kube.LabelSelector>({
        matchExpressions: o.volumeLabelExpressions?.map(({ key, operator, values }) =>
          withoutUndefined<kube.LabelSelectorRequirement>({ key, operator, values }),
        ),
        matchLabels: o.volumeLabels,
      }),
      // Setting both options is already reported. Rendering only one avoids a second finding.
      dataSource: o.dataSourceRef ? undefined : o.dataSource,
      dataSourceRef: o.dataSourceRef,
    });
  }
}
