import { Current } from './current';
import { WaitExplanation } from './explain';
import { Platform } from './platform';
import { UncachedScope, ServiceName } from './service-name';

/** What is known of a cluster and what is wanted. */
export interface Situation {
  readonly platform: Platform;
  /** As `1.29`. */
  readonly kubernetesVersion?: string;
  /** As `1.11.3`; where it is not given, the Kubernetes version may tell it. */
  readonly coreDnsVersion?: string;
  /** A control plane of kubeadm is going to be upgraded. */
  readonly aboutToUpgrade?: boolean;
  readonly current?: Current;
  /** A NodeLocal DNSCache in front. */
  readonly nodeLocal?: Current;
  /** The version of CoreDNS in the node cache, or the tag of its image. */
  readonly nodeLocalCoreDnsVersion?: string;
  /** There is none, whatever the platform runs by default. */
  readonly withoutNodeLocal?: boolean;
  /** As `1.145`. */
  readonly gardenerVersion?: string;
  readonly services: readonly ServiceName[];
  /** Whether the user stated the cluster domain, rather than it being read from the Corefile. */
  readonly domainStated?: boolean;
  readonly scope: UncachedScope;
  /** Leave positive answers in the cache. */
  readonly denialOnly?: boolean;
  /** Key of coredns-custom, without `.server`. */
  readonly key?: string;
}

/** Why nothing is written, where, and what to do. */
export interface AdviceRefusal {
  readonly code: string;
  readonly where: string;
  readonly message: string;
  readonly fix: string;
}

/** A ConfigMap whose Corefile becomes another. */
export interface ConfigMapEdit {
  readonly current: Current;
  readonly name: string;
  readonly namespace: string;
  readonly text: string;
}

export type AdviceKind = 'nothing' | 'edit' | 'own-server-block' | 'operator-field' | 'refused';

/** What to do about the caches of a cluster, and why. */
export interface Advice {
  readonly kind: AdviceKind;
  readonly platform: Platform;
  readonly services: readonly ServiceName[];
  readonly zones: readonly string[];
  /** Why this and no other way. */
  readonly reasons: readonly string[];
  /** What has to be made sure of first: otherwise the change may stop DNS. */
  readonly dangers: readonly string[];
  /** What it costs, and what has to be known. */
  readonly costs: readonly string[];
  /** What only the image and the cluster can tell. */
  readonly notes: readonly string[];
  /** How the change comes alive. */
  readonly live: readonly string[];
  /** What the Corefile says today, and what it will say; absent where it was not given. */
  readonly before?: WaitExplanation;
  readonly after?: WaitExplanation;
  /** The change of CoreDNS's own Corefile. */
  readonly edit?: ConfigMapEdit;
  /** The change of NodeLocal DNSCache's Corefile. */
  readonly nodeLocalEdit?: ConfigMapEdit;
  /** A server block for coredns-custom. */
  readonly serverBlock?: { readonly key: string; readonly text: string };
  /** Seconds, for a DNS operator. */
  readonly negativeTtl?: number;
  readonly refusals: readonly AdviceRefusal[];
}
