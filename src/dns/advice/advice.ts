import { Current } from './current';
import { WaitExplanation } from './explain';
import { Platform } from './platform';
import { UncachedScope, ServiceName } from './service-name';

/** The input of `advise`: facts about the cluster, and the names that should not be cached. */
export interface Situation {
  readonly platform: Platform;
  /** For example `1.29`. */
  readonly kubernetesVersion?: string;
  /** For example `1.11.3`. If absent, it is derived from the Kubernetes version where possible. */
  readonly coreDnsVersion?: string;
  /** Whether the control plane is about to be upgraded with kubeadm. */
  readonly aboutToUpgrade?: boolean;
  readonly current?: Current;
  /** The Corefile of the NodeLocal DNSCache in front of CoreDNS. */
  readonly nodeLocal?: Current;
  /** The version of CoreDNS in NodeLocal DNSCache, or the tag of its image. */
  readonly nodeLocalCoreDnsVersion?: string;
  /** The cluster has no NodeLocal DNSCache, even if the platform runs one by default. */
  readonly withoutNodeLocal?: boolean;
  /** For example `1.145`. */
  readonly gardenerVersion?: string;
  readonly services: readonly ServiceName[];
  /** Whether the user stated the cluster domain, rather than it being read from the Corefile. */
  readonly domainStated?: boolean;
  readonly scope: UncachedScope;
  /** Whether the user stated the scope, rather than it being the default. */
  readonly scopeStated?: boolean;
  /** Leave positive answers in the cache. */
  readonly denialOnly?: boolean;
  /** The key in the ConfigMap coredns-custom, without the `.server` suffix. Without one, all apps share a key. */
  readonly key?: string;
}

/** A problem that prevents generating the change, with its location and a fix. */
export interface AdviceRefusal {
  readonly code: string;
  readonly where: string;
  readonly message: string;
  readonly fix: string;
}

/** A change to the Corefile in a ConfigMap. `text` is the new Corefile. */
export interface ConfigMapEdit {
  readonly current: Current;
  readonly name: string;
  readonly namespace: string;
  readonly text: string;
}

/** A key of the ConfigMap coredns-custom, with its server block. */
export interface CustomKey {
  readonly key: string;
  readonly text: string;
  readonly zones: readonly string[];
  /** Whether this is the key that every app writes, with the same zone whatever its Services are. */
  readonly isShared: boolean;
}

export type AdviceKind = 'nothing' | 'edit' | 'own-server-block' | 'operator-field' | 'refused';

/** The recommended change to a cluster's DNS caching, with its explanation. */
export interface Advice {
  readonly kind: AdviceKind;
  readonly platform: Platform;
  readonly services: readonly ServiceName[];
  readonly zones: readonly string[];
  /** Why this change was chosen. */
  readonly reasons: readonly string[];
  /** The drawbacks and side effects of the change. */
  readonly costs: readonly string[];
  /** Assumptions and warnings that can only be checked against the real cluster or image. */
  readonly notes: readonly string[];
  /** How and when the change takes effect. */
  readonly live: readonly string[];
  /** The cache delays before and after the change. Absent if there is no Corefile to compute them from. */
  readonly before?: WaitExplanation;
  readonly after?: WaitExplanation;
  /** The change of CoreDNS's own Corefile. */
  readonly edit?: ConfigMapEdit;
  /** The change of NodeLocal DNSCache's Corefile. */
  readonly nodeLocalEdit?: ConfigMapEdit;
  /** A server block for coredns-custom. */
  readonly serverBlock?: CustomKey;
  /** The TTL of negative answers in seconds, for OpenShift's DNS operator. */
  readonly negativeTtl?: number;
  readonly refusals: readonly AdviceRefusal[];
}
