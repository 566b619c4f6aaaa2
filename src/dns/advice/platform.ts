import { Bundle } from './bundled-coredns';
import type { FrontCache } from './front-cache';

/** The method by which a DNS change is applied on a platform. */
export type Delivery =
  /** The ConfigMap that holds the Corefile. */
  | 'config-map'
  /** A `*.server` key of the ConfigMap coredns-custom, which the Corefile imports. */
  | 'own-server-block'
  /** `configurationValues` of the EKS add-on. */
  | 'eks-add-on'
  /** A HelmChartConfig of RKE2. */
  | 'helm-chart-config'
  /** Values of the CoreDNS Helm chart. */
  | 'helm-values'
  /** `spec.kubeDNS` of a kOps cluster. */
  | 'kops-cluster'
  /** `spec.network.coreDNS.patches` of a k0s configuration. */
  | 'k0s-config'
  /** A variable of kubespray. */
  | 'kubespray-variable'
  /** `spec.cache` of OpenShift's DNS operator. */
  | 'dns-operator'
  /** No Corefile, and no negative caching. */
  | 'no-corefile'
  /** The platform has no cache setting. */
  | 'no-setting';

/** The platform ID for changing the Corefile of NodeLocal DNSCache instead of that of CoreDNS. */
export const NODE_LOCAL_PLATFORM = 'node-local-dns';

/** Describes how a platform runs and configures cluster DNS. */
export interface Platform {
  /** The platform's name on the command line. */
  readonly id: string;
  readonly title: string;
  readonly delivery: Delivery;
  /** The default name of the Corefile's ConfigMap. The name of a provided ConfigMap takes precedence. */
  readonly configMap: string;
  readonly namespace: string;
  /** Whether the ConfigMap has another name in some clusters. */
  readonly anyConfigMap?: boolean;
  /** The port to use for server blocks if no Corefile is provided. */
  readonly port: number;
  /** The distribution whose table maps Kubernetes versions to CoreDNS versions, if there is one. */
  readonly bundle?: Bundle;
  /** The Corefile of the platform's default NodeLocal DNSCache, with placeholders for the domain and servers. */
  readonly nodeCache?: string;
  /** A cache in front of CoreDNS that some clusters enable by default, and that has settings in place of a Corefile. */
  readonly frontCache?: FrontCache;
  /** A fixed description of the cache delays, for a platform that has no Corefile. */
  readonly found?: string;
  /** Whether `kubeadm upgrade` migrates the Corefile. */
  readonly kubeadmUpgrade?: boolean;
  /** Set if the CoreDNS pods' probes need the `health` and `ready` plugins. The values name each probe's origin. */
  readonly probes?: Readonly<Record<'health' | 'ready', string>>;
  /** Replaces the error for a missing Corefile, on a platform where it cannot be fetched from the cluster. */
  readonly firstText?: { readonly message: string; readonly fix: string };
  /** Describes how a new Corefile takes effect, if CoreDNS does not mount it from a ConfigMap. */
  readonly live?: string;
  /** An extra step that the user must take after applying the object. */
  readonly apply?: string;
  /** The first Kubernetes minor version with which the platform has this delivery method, and what to do before it. */
  readonly since?: { readonly minor: number; readonly fix: string };
  /** A label that the platform puts on the ConfigMap whose edits it reverts. */
  readonly label?: string;
  /** Explains why the platform needs this delivery method, or why it cannot be changed. */
  readonly because: string;
  /** Caveats of the platform that are shown to the user. */
  readonly notes: readonly string[];
  /** Caveats of the NodeLocal DNSCache that the platform can install, for when its Corefile is not given and for when it is. */
  readonly ownNodeCache?: { readonly unknown: string; readonly given: string };
  /** The documents, issues or source files that these facts come from. */
  readonly source: string;
}
