/** The parts from which the pod names and DNS names of a StatefulSet are built. */
export interface Names {
  /** `metadata.name` of the StatefulSet. */
  readonly set: string;
  /** `spec.serviceName`: the headless Service. */
  readonly service: string;
  readonly namespace: string;
  /** Cluster domain without a leading or trailing dot, for example `cluster.local`. */
  readonly domain: string;
}

/** The namespace that the API server puts an object into when neither it nor the client names one. */
export const DEFAULT_NAMESPACE = 'default';
export const DEFAULT_CLUSTER_DOMAIN = 'cluster.local';

/**
 * The longest StatefulSet name that always works: each pod carries the label
 * `controller-revision-hash: <name>-<hash>`, and a hash has up to ten characters.
 */
export const MAX_SET_NAME = 52;
export const MAX_LABEL = 63;
export const MAX_NAME = 253;

/**
 * The name for a construct id: `orders-db` for `OrdersDb` and `OrdersDB`. PVCs are named after it, so the result must never change.
 * An id with characters other than letters, digits and dashes stays as it is, so that the rules report what the user wrote.
 */
export function nameFromId(id: string): string {
  if (!/^[A-Za-z0-9-]+$/.test(id)) return id;
  const startOfWord = /(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g;
  return id.replace(startOfWord, '-').toLowerCase();
}

/** Pod name and hostname: `<set>-<ordinal>`. */
export function podName(set: string, ordinal: number): string {
  return `${set}-${ordinal}`;
}

/**
 * Splits the name of a pod into its StatefulSet and ordinal, or that of a PVC into its `claimPrefix()` and ordinal.
 * Undefined for a name that does not end with a number.
 */
export function splitOrdinal(name: string): { readonly prefix: string; readonly ordinal: number } | undefined {
  const [, prefix, ordinal] = /^(.+)-(\d+)$/.exec(name) ?? [];
  return prefix === undefined ? undefined : { prefix, ordinal: Number(ordinal) };
}

/** The name of a PVC: `<claim>-<set>-<ordinal>`. */
export function claimName(claim: string, set: string, ordinal: number): string {
  return `${claim}-${podName(set, ordinal)}`;
}

/** The name of the PVC of a pod's ephemeral volume: `<pod>-<volume>`. */
export function ephemeralClaimName(volume: string, set: string, ordinal: number): string {
  return `${podName(set, ordinal)}-${volume}`;
}

/** The name prefix of all PVCs of one volume claim template: `<claim>-<set>`. */
export function claimPrefix(claim: string, set: string): string {
  return `${claim}-${set}`;
}

/** The DNS suffix of every Service in a namespace: `<namespace>.svc.<domain>`. */
export function namespaceFqdn(names: Pick<Names, 'namespace' | 'domain'>): string {
  return `${names.namespace}.svc.${names.domain}`;
}

/** `<service>.<namespace>.svc.<domain>` of any Service. */
export function serviceFqdn(names: Omit<Names, 'set'>): string {
  return `${names.service}.${namespaceFqdn(names)}`;
}

/** All DNS names of a Service, shortest first. The first resolves only in the same namespace. */
export function serviceNames(names: Omit<Names, 'set'>): string[] {
  const { service, namespace } = names;
  return [service, `${service}.${namespace}`, `${service}.${namespace}.svc`, serviceFqdn(names)];
}

/** `<host>.<service>.<namespace>.svc.<domain>`; `host` is a pod name, or a variable that holds one. */
export function hostFqdn(names: Omit<Names, 'set'>, host: string): string {
  return `${host}.${serviceFqdn(names)}`;
}

/** The names of a host that pods of the same namespace resolve through their search list, shortest first. */
export function shortNames(names: Names, host: string): string[] {
  const short = `${host}.${names.service}`;
  return [short, `${short}.${names.namespace}`, `${short}.${names.namespace}.svc`];
}

/** SRV name of a named port: `_<port>._<protocol>.<service fqdn>`. */
export function srvName(names: Names, port: string, protocol: string): string {
  return `_${port}._${protocol.toLowerCase()}.${serviceFqdn(names)}`;
}

/** The name suffix of a peer Service. */
const PEER = '-peer';

/** The name of the Service that gives one pod a stable IP address. `host` is a pod name, or a variable for one. */
export function peerServiceName(host: string): string {
  return `${host}${PEER}`;
}

/** `<host>-peer.<namespace>.svc.<domain>`. */
export function peerFqdn(names: Names, host: string): string {
  return serviceFqdn({ ...names, service: peerServiceName(host) });
}

/** The short DNS names of a pod's peer Service, shortest first. The first resolves only in the same namespace. */
export function peerShortNames(names: Names, host: string): string[] {
  const short = peerServiceName(host);
  return [short, `${short}.${names.namespace}`, `${short}.${names.namespace}.svc`];
}

/** Parses the name of a peer Service, `<set>-<ordinal>-peer`. Undefined for any other name. */
export function peerServiceOf(name: string): { readonly set: string; readonly ordinal: number } | undefined {
  const [, set, ordinal] =
    /^(.+)-(0|[1-9][0-9]{0,9})$/.exec(name.endsWith(PEER) ? name.slice(0, -PEER.length) : '') ?? [];
  return set === undefined ? undefined : { set, ordinal: Number(ordinal) };
}

/** The Service through which clients outside the cluster reach one pod: `<pod>-external`. */
export function externalServiceName(pod: string): string {
  return `${pod}-external`;
}

/** The name of the Service for clients, which exists in addition to the headless Service. */
export function clientServiceName(set: string): string {
  return `${set}-client`;
}

/** The longest CronJob name (52 characters), `-bind-` and the hash add up to 63, the limit for a Job's name. */
export const JOB_HASH_LENGTH = 5;

/** The name of a Job of `addJob()`, without the hash at its end. */
export function jobName(set: string, job: string): string {
  return `${set}-${job}`;
}

/** The name of the NetworkPolicy that gives the Jobs the same outgoing connections as `policy` gives the members. */
export function jobPolicyName(policy: string): string {
  return `${policy}-jobs`;
}

/** The name of the NetworkPolicy that admits the probes of the mesh of `policy` over IPv6. */
export function ipv6ProbePolicyName(policy: string): string {
  return `${policy}-ipv6-probes`;
}

/** The name of the policy and the binding of `preventDeletion`. It is unique, because a namespace cannot contain a dot. */
export function protectionName(set: string, namespace: string): string {
  return `${set}.${namespace}.deletion-protection`;
}

/** The name of that policy's match condition, by which we recognize the policy even if an overlay has renamed it. */
export const PROTECTION_CONDITION = 'the-set-and-what-holds-its-data';

/** The name of the volume with the files that differ between pods. */
export const POD_FILES_VOLUME = 'pod-files';

/** The name of the ConfigMap with the files that differ between pods. */
export function podFilesName(set: string): string {
  return `${set}-${POD_FILES_VOLUME}`;
}

/**
 * The key of one pod's file in that ConfigMap, such as `db-0_etc_db.conf` for `/etc/db.conf`.
 *
 * @param container tells apart the files that containers have at the same path, as in `db-0.main_etc_db.conf`
 */
export function podFileKey(pod: string, path: string, container?: string): string {
  return (container === undefined ? pod : `${pod}.${container}`) + path.replace(/[^\w.-]/g, '_');
}
