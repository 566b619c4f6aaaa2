import type { Platform } from './advice/platform';
import { platformOf } from './advice/platforms';
import { CurrentCorefile } from './current-corefile';
import { copyInput } from '../io/copy-input';

/** Versions and caches of your cluster's DNS. */
export interface DnsPlatformOptions {
  /**
   * Kubernetes version of the cluster, for example `1.31`. On platforms that install CoreDNS themselves, it also determines the version of CoreDNS.
   *
   * @default - the context value ClusterContext.KUBERNETES_VERSION, otherwise unknown
   */
  readonly kubernetesVersion?: string;

  /**
   * Version of CoreDNS, for example `1.11.3`. It is the tag of its image.
   *
   * CoreDNS 1.9.4 and later can disable caching for individual names (`disable`). Older versions do not start with that
   * option.
   *
   * @default - derived from the Kubernetes version; if unknown, an old version is assumed
   * @see https://github.com/coredns/coredns/pull/5540
   */
  readonly coreDnsVersion?: string;

  /**
   * The Corefile of your NodeLocal DNSCache, which is a second cache in front of CoreDNS.
   *
   * That cache adds its own delay, so its ConfigMap is changed as well.
   *
   * @default - none
   * @see https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/
   */
  readonly nodeLocalDns?: CurrentCorefile;

  /**
   * Version of CoreDNS in NodeLocal DNSCache, as shown in its log at startup.
   *
   * You can also pass the name or tag of its image. The image has its own version numbers: for example, `1.22.13`
   * contains CoreDNS 1.7.0.
   *
   * @default - unknown; an old version is assumed
   */
  readonly nodeLocalCoreDnsVersion?: string;

  /**
   * Set this if you have no NodeLocal DNSCache on a platform that runs one by default (kubespray) or optionally (Gardener).
   *
   * @default false
   */
  readonly withoutNodeLocalDns?: boolean;
}

/** Options for `DnsPlatform.gardener`. */
export interface GardenerDnsOptions extends DnsPlatformOptions {
  /**
   * Version of Gardener, for example `1.145`. You find it in `status.gardener.version` of the Shoot.
   *
   * Gardener 1.132 to 1.144 copies the change into NodeLocal DNSCache, which then fails to start. With these versions,
   * the synth fails unless you set `withoutNodeLocalDns`.
   *
   * @default - unknown; the synth then fails, unless you set `withoutNodeLocalDns` or `nodeLocalDns`
   * @see https://github.com/gardener/coredns-config-adapter
   */
  readonly gardenerVersion?: string;
}

/** Options for `DnsPlatform.kubeadm` and `DnsPlatform.kubespray`. */
export interface KubeadmDnsOptions extends DnsPlatformOptions {
  /**
   * Set this before you upgrade the control plane.
   *
   * kubeadm 1.32 and earlier aborts an upgrade if the Corefile contains `disable` (`CoreDNSUnsupportedPlugins`). This
   * option removes `disable`, and instead shortens the time for which CoreDNS caches negative answers
   * (`denial 9984 1`).
   *
   * @default false
   * @see https://github.com/coredns/corefile-migration/issues/87
   */
  readonly aboutToUpgrade?: boolean;
}

/**
 * The platform that your cluster runs on. It determines how to change the cluster's DNS so that the change persists.
 */
export class DnsPlatform {
  /**
   * A cluster made with kubeadm. The change goes into the ConfigMap `kube-system/coredns`.
   *
   * @param options the versions, NodeLocal DNSCache, and whether you are about to upgrade
   * @see https://github.com/kubernetes/kubernetes/pull/128359
   */
  public static kubeadm(options: KubeadmDnsOptions = {}): DnsPlatform {
    return new DnsPlatform('kubeadm', options, options.aboutToUpgrade);
  }

  /**
   * A kind cluster. It uses the Corefile of kubeadm.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/kubernetes-sigs/kind/issues/803
   */
  public static kind(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('kind', options);
  }

  /**
   * A minikube cluster. It uses the Corefile of kubeadm.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/kubernetes/minikube
   */
  public static minikube(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('minikube', options);
  }

  /**
   * A Talos cluster. Releases since late 2024 need no change.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/siderolabs/talos/issues/9606
   */
  public static talos(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('talos', options);
  }

  /**
   * Amazon EKS with the CoreDNS add-on. The whole Corefile goes into its `configurationValues`, because the add-on overwrites the ConfigMap.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/aws/containers-roadmap/issues/1159
   */
  public static eks(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('eks', options);
  }

  /**
   * Amazon EKS in Auto Mode.
   *
   * The change goes into a ConfigMap that the NodeClass refers to. The reference from the NodeClass has not been
   * tested.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://docs.aws.amazon.com/eks/latest/userguide/auto-coredns.html
   */
  public static eksAuto(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('eks-auto', options);
  }

  /**
   * Azure AKS. The change is a key in the ConfigMap `coredns-custom`.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/Azure/AKS/issues/3661
   */
  public static aks(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('aks', options);
  }

  /**
   * Google GKE with kube-dns, which has no cache settings.
   *
   * NodeLocal DNSCache is enabled by default, and caches negative answers for 5 seconds.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/kubernetes/kubernetes/issues/53604
   */
  public static gkeKubeDns(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('gke-kube-dns', options);
  }

  /**
   * Google GKE with Cloud DNS. The synth fails, because there is no known setting to change.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://cloud.google.com/kubernetes-engine/docs/how-to/cloud-dns
   */
  public static gkeCloudDns(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('gke-cloud-dns', options);
  }

  /**
   * A k3s cluster. The change is a key in the ConfigMap `coredns-custom`.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/k3s-io/k3s/pull/4397
   */
  public static k3s(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('k3s', options);
  }

  /**
   * An RKE2 cluster. The change is a HelmChartConfig with the complete `servers` list.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/rancher/charts/issues/2825
   */
  public static rke2(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('rke2', options);
  }

  /**
   * DigitalOcean Kubernetes. The change is a key in the ConfigMap `coredns-custom`.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://docs.digitalocean.com/products/kubernetes/how-to/customize-coredns/
   */
  public static doks(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('doks', options);
  }

  /**
   * A Gardener cluster. The change is a key in the ConfigMap `coredns-custom`, for port 8053.
   *
   * @param options the Gardener, Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/gardener/gardener/issues/11526
   */
  public static gardener(options: GardenerDnsOptions = {}): DnsPlatform {
    return new DnsPlatform('gardener', options, false, options.gardenerVersion);
  }

  /**
   * OpenShift. The change is `spec.cache.negativeTTL` of the DNS operator.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/openshift/cluster-dns-operator
   */
  public static openShift(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('openshift', options);
  }

  /**
   * A k0s cluster. The change goes into `spec.network.coreDNS.patches` of the k0s configuration.
   *
   * That needs k0s 1.36.1 or later, so the synth fails with an older Kubernetes version.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/k0sproject/k0s/blob/main/docs/configuration.md#component-patches
   */
  public static k0s(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('k0s', options);
  }

  /**
   * A kOps cluster. The change goes into `spec.kubeDNS.externalCoreFile` of the cluster spec.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/kubernetes/kops/issues/7762
   */
  public static kops(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('kops', options);
  }

  /**
   * A kubespray cluster.
   *
   * The change is the variable `coredns_default_zone_cache_block`. kubespray upgrades with kubeadm and runs NodeLocal
   * DNSCache by default.
   *
   * @param options the versions, NodeLocal DNSCache, and whether you are about to upgrade
   * @see https://github.com/kubernetes-sigs/kubespray/issues/12400
   */
  public static kubespray(options: KubeadmDnsOptions = {}): DnsPlatform {
    return new DnsPlatform('kubespray', options, options.aboutToUpgrade);
  }

  /**
   * CoreDNS installed with its Helm chart. The change is the complete `servers` list.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/coredns/helm
   */
  public static helmChart(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('helm', options);
  }

  /**
   * Your own CoreDNS, with a ConfigMap that nothing else manages.
   *
   * @param options the Kubernetes and CoreDNS versions, and NodeLocal DNSCache
   * @see https://github.com/coredns/deployment
   */
  public static selfManaged(options: DnsPlatformOptions = {}): DnsPlatform {
    return new DnsPlatform('self-managed', options);
  }

  /** @internal */
  public readonly _options: DnsPlatformOptions;

  private constructor(
    private readonly id: string,
    options: DnsPlatformOptions,
    /** @internal */ public readonly _aboutToUpgrade: boolean = false,
    /** @internal */ public readonly _gardenerVersion?: string,
  ) {
    this._options = copyInput(options);
  }

  /** @internal */
  public get _platform(): Platform {
    return platformOf(this.id)!;
  }
}
