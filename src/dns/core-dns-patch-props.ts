import { CurrentCorefile } from './current-corefile';
import { DnsPlatform } from './dns-platform';
import { StatefulWorkload } from '../workload/stateful-workload';

/** The DNS names that CoreDNS should stop caching. */
export enum DnsScope {
  /** Only the names of your workloads: `<service>.<namespace>.svc.<cluster domain>`. */
  SERVICE = 'service',
  /** All Services in the namespaces of your workloads: `<namespace>.svc.<cluster domain>`. */
  NAMESPACE = 'namespace',
  /** All Services in the cluster. This is the default in kubeadm 1.32 and later. */
  CLUSTER = 'cluster',
}

/** Properties for `CoreDnsPatch`. */
export interface CoreDnsPatchProps {
  /** Where your cluster runs, for example `DnsPlatform.kubeadm()`. It determines the format of the change. */
  readonly platform: DnsPlatform;

  /**
   * Whether this app is the only one that writes to the object that configures the cluster's DNS, such as the ConfigMap
   * `coredns` or `coredns-custom`.
   *
   * With `false`, the chart stays empty. Call `writeFiles()`, which writes a patch and a Kustomize component for the owner.
   *
   * With `true`, the chart holds the whole object. Applying it can remove what others have written, and
   * `kubectl delete -f` deletes it. It stays in the chart after you have fetched the patched Corefile again, unless that
   * has lost its annotations and could be the platform's default.
   *
   * Before you change `true` to `false`, follow "Give up the ownership" in the reference of the CoreDNS patch, or a prune
   * can delete the object.
   *
   * @default - none. You can omit it only if no object has to change, as on EKS or with a Corefile that needs no change
   */
  readonly ownsConfiguration?: boolean;

  /**
   * The current Corefile of your cluster. If its owner takes your Kustomize component, provide the file in their
   * repository, because the one in the cluster already has the patch.
   *
   * @default - none. You can omit it only on AKS, k3s, DigitalOcean, Gardener and OpenShift, where the change is made
   * outside the Corefile, and on GKE with kube-dns, which has no Corefile
   */
  readonly current?: CurrentCorefile;

  /**
   * Workloads whose pods must find each other.
   *
   * @default - every StatefulWorkload of the app, including those that you add later, except in charts whose
   * `ClusterContext.CLUSTER` names another cluster
   */
  readonly workloads?: StatefulWorkload[];

  /**
   * Headless Services that other repositories declare for the same cluster, each as `<service>.<namespace>`.
   *
   * @default - none
   */
  readonly services?: string[];

  /**
   * Files that list headless Services, one per line, in the format of `CoreDnsPatch.servicesOf`. A `#` starts a
   * comment. The constructor reads them.
   *
   * @default - none
   */
  readonly servicesFiles?: string[];

  /**
   * DNS domain of the cluster for `services` and `servicesFiles`. Workloads have their own setting.
   *
   * @default - the context value ClusterContext.CLUSTER_DOMAIN, otherwise cluster.local
   */
  readonly clusterDomain?: string;

  /**
   * Which names CoreDNS should stop caching.
   *
   * With `DnsScope.CLUSTER`, the result stays the same when you add a workload, so on EKS you apply it only once. On
   * AKS, k3s, DigitalOcean and Gardener, the other two scopes need a `key`.
   *
   * @default - DnsScope.SERVICE, but all Services in the default key of `coredns-custom`
   */
  readonly scope?: DnsScope;

  /**
   * Whether to stop caching only negative (NXDOMAIN) answers and keep caching addresses.
   *
   * This sets `disable denial` without `disable success`. Clients then keep using the old address of a restarted pod
   * for as long as CoreDNS caches it. The synth fails if `prefetch` or `serve_stale` in the Corefile would defeat this
   * setting.
   *
   * @default false
   */
  readonly denialOnly?: boolean;

  /**
   * A key of your own in the `coredns-custom` ConfigMap, without the `.server` suffix. It covers only the names of `scope`.
   *
   * CoreDNS does not start if two keys cover the same zone. So list each Service in only one key, and do not rename a
   * key that you have applied.
   *
   * @default - the key `cdk8s-stateful`, which covers all Services of the cluster, and which any number of apps can write
   */
  readonly key?: string;
}
