/**
 * All addresses are in the benchmarking range 198.18.0.0/15. No network routes it, so a test can never reach a real
 * host.
 */
export const SERVICE_CIDR = '198.19.0.0/16';
/** The address of the Service `kubernetes`: the first of the range. */
export const KUBERNETES_SERVICE = '198.19.0.1';
/** The address that the API server advertises. Clients use it only in a cluster with real nodes. */
export const API_SERVER = '198.18.255.1';
export const NODE = '198.18.255.2';
/** The IP of the DNS Service: the tenth of the Service range, as in kubeadm. */
export const CLUSTER_DNS = '198.19.0.10';
/** The upstream DNS server for names outside the cluster. */
export const UPSTREAM = '198.18.255.3';

const HOSTS = 254;

/**
 * The nth pod address, from 198.18.0.1 to 198.18.251.254.
 *
 * @param n the index, starting at 0
 */
export function podAddress(n: number): string {
  const [network, host] = [Math.floor(n / HOSTS), (n % HOSTS) + 1];
  if (network > 251) throw new RangeError(`there are ${252 * HOSTS} pod addresses, and none for number ${n}`);
  return `198.18.${network}.${host}`;
}
