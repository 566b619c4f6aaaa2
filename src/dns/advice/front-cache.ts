// A cache in front of CoreDNS that the platform runs on each node, and that no Corefile shows.

export interface FrontCache {
  /** A clause for the short answer. */
  readonly summary: string;
  /** What the cache does to the lookup of a pod. */
  readonly delay: string;
  /** The settings that shorten that delay, and where to write them. */
  readonly cure: string;
}

/**
 * The figures are those of the cases for LocalDNS in e2e/dns/delays. Microsoft's page spells the value of `serveStale`
 * as `Disabled`, but the API has `Disable`.
 */
export const AKS_LOCAL_DNS: FrontCache = {
  summary:
    'but AKS LocalDNS, if it is enabled, adds up to 5 s and can give one stale answer (its settings are described below)',
  delay:
    'AKS LocalDNS caches in front of CoreDNS on each node of AKS Automatic and, from Kubernetes 1.37, in every AKS Standard node pool that supports it and has not opted out: ' +
    'with its default settings, a client that keeps asking finds a new or restarted pod up to 5 s late even if CoreDNS caches nothing, ' +
    'and for an hour after that, the first lookup on a node can still return the old answer',
  cure:
    'to find the pod within about 1 s and without a stale answer once CoreDNS is patched, set cacheDurationInSeconds: 1 and serveStale: Disable for the cluster domain under kubeDNSOverrides, ' +
    'with az aks nodepool update --localdns-config or in the AKSNodeClass; expect this to reimage the nodes',
};

export function frontCacheSentences(cache: FrontCache | undefined): string[] {
  return cache ? [cache.delay, cache.cure] : [];
}
