/** Where the pods of a cluster's DNS run, and the port on which they listen. */
export interface DnsPods {
  readonly namespace: string;
  readonly port: number;
}

/** The port of the DNS Service on every platform, and of the DNS pods on most. */
export const DNS_PORT = 53;

/** The platforms whose DNS Service leads to another port. The sources are in `dns/advice/platforms.ts`. */
export const DNS_PODS_ON_OTHER_PORTS: Readonly<Record<'openshift' | 'gardener', DnsPods>> = {
  openshift: { namespace: 'openshift-dns', port: 5353 },
  gardener: { namespace: 'kube-system', port: 8053 },
};
