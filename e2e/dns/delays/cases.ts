import { LOCAL_DNS_ADVISED, LOCAL_DNS_DEFAULTS, LocalDnsSettings, localDnsCorefile } from './aks-local-dns';
import { AT_ONCE } from './bound';
import { BEHIND_LOCAL_DNS, BEHIND_NODE_CACHE, DnsCase, promised, Promised } from './dns-case';
import {
  ClusterDns,
  DEFAULT_KEY,
  DISABLE_BOTH,
  DISABLE_DENIAL,
  Fix,
  fixedDns,
  NONE,
  OPERATOR,
  OWN_SERVER_BLOCK,
  SHORT_CACHE,
  SHORT_DENIAL,
  SHORT_DENIAL_KNOWN_VERSION,
} from './fix';
import { ALL_KEPT } from './other-names';
import { PLATFORMS, platformOf } from '../../../src/dns/advice/platforms';
import { DEFAULTS, NODE_LOCAL } from '../../../test/dns/advice/situations';
import { CoreDnsVersion } from '../../harness/build/programs';

const CURRENT: CoreDnsVersion = '1.15.0';
const KUBEADM_TO_1_31 = 'kubeadm to 1.31';
const KUBEADM: ClusterDns = { platform: 'kubeadm', corefile: DEFAULTS.kubeadm! };

/** How one platform is measured. */
interface Measured {
  /**
   * How many seconds the platform's Corefile caches a cluster name. This is the `ttl` of the kubernetes plugin, which
   * defaults to five.
   */
  readonly ttl: 5 | 30;
  /** The fixes to measure. The first is the one that users are advised to apply. */
  readonly fixes: readonly Fix[];
  /** Other platforms that have the same Corefile and get the same advice. */
  readonly same?: readonly string[];
}

/** The expected behavior of each platform's default Corefile. */
const MEASURED: Readonly<Record<string, Measured>> = {
  kubeadm: { ttl: 30, fixes: [DISABLE_BOTH, DISABLE_DENIAL, SHORT_DENIAL], same: ['kind', 'minikube'] },
  eks: { ttl: 5, fixes: [DISABLE_BOTH, DISABLE_DENIAL, SHORT_DENIAL], same: ['self-managed'] },
  rke2: { ttl: 30, fixes: [DISABLE_BOTH, DISABLE_DENIAL, SHORT_DENIAL] },
  helm: { ttl: 30, fixes: [DISABLE_BOTH] },
  kops: { ttl: 30, fixes: [DISABLE_BOTH] },
  k0s: { ttl: 30, fixes: [DISABLE_BOTH] },
  kubespray: { ttl: 5, fixes: [DISABLE_BOTH] },
  openshift: { ttl: 5, fixes: [OPERATOR] },
  aks: { ttl: 30, fixes: [DEFAULT_KEY, OWN_SERVER_BLOCK] },
  k3s: { ttl: 5, fixes: [DEFAULT_KEY, OWN_SERVER_BLOCK] },
  doks: { ttl: 5, fixes: [DEFAULT_KEY, OWN_SERVER_BLOCK] },
  gardener: { ttl: 30, fixes: [DEFAULT_KEY, OWN_SERVER_BLOCK] },
};

/**
 * These platforms have separate cases: Talos has the Corefile of kubeadm 1.32 and later, and NodeLocal DNSCache runs in
 * front of another server.
 */
const APART = ['talos', 'node-local-dns'];

/** The platforms that have a Corefile but no case. */
export function unmeasured(): string[] {
  const measured = new Set([...APART, ...Object.entries(MEASURED).flatMap(([id, { same = [] }]) => [id, ...same])]);
  return PLATFORMS.map(({ id }) => id).filter((id) => DEFAULTS[id] !== undefined && !measured.has(id));
}

function titleOf(id: string): string {
  return id === 'kubeadm' ? KUBEADM_TO_1_31 : platformOf(id)!.title.replace(/^the /, '');
}

/** The case for one Corefile with one fix. */
function caseOf(dns: ClusterDns, text: string, fix: Fix, version: CoreDnsVersion, promise: Promised): DnsCase {
  return {
    set: `${dns.platform}-${version.replace(/\./g, '-')}-${fix.name.replace(/[^a-z0-9]+/gi, '-').toLowerCase()}`,
    text,
    version,
    fix: fix.name,
    ...promise,
    server: (service) => (fix === NONE ? { corefile: dns.corefile } : fixedDns(dns, fix, version, service).coreDns),
  };
}

function platformCases(): DnsCase[] {
  return Object.entries(MEASURED).flatMap(([id, { ttl, fixes, same = [] }]) => {
    const dns = { platform: id, corefile: DEFAULTS[id]! };
    const text = [id, ...same].map(titleOf).join(', ');
    return [NONE, ...fixes].map((fix) => caseOf(dns, text, fix, CURRENT, promised(fix, ttl)));
  });
}

function kubeadmOn(version: CoreDnsVersion, fix: Fix): DnsCase[] {
  return [NONE, fix].map((each) => caseOf(KUBEADM, KUBEADM_TO_1_31, each, version, promised(each, 30)));
}

/** The case for a Corefile that already disables caching for all cluster names. */
const FIXED: DnsCase = caseOf(
  { platform: 'talos', corefile: DEFAULTS.talos! },
  'kubeadm from 1.32, Talos',
  NONE,
  CURRENT,
  {
    newName: AT_ONCE,
    changedAddress: AT_ONCE,
    others: { ...ALL_KEPT, otherService: false, otherDenial: false },
  },
);

/**
 * A case with NodeLocal DNSCache in front of kubeadm's Corefile. `onNode` says whether the fix is applied to the node's
 * cache too.
 */
function nodeLocal(set: string, name: string, fix: Fix, onNode: boolean, promise: Promised): DnsCase {
  const dns = { ...KUBEADM, ...(onNode && { nodeLocal: NODE_LOCAL }) };
  const texts = (service: string) =>
    fix === NONE ? { coreDns: { corefile: KUBEADM.corefile } } : fixedDns(dns, fix, CURRENT, service);
  return {
    set,
    text: `NodeLocal, ${KUBEADM_TO_1_31}`,
    version: CURRENT,
    fix: name,
    ...promise,
    server: (service) => ({
      corefile: (onNode ? fixedDns(dns, fix, CURRENT, service).nodeLocal : undefined) ?? NODE_LOCAL,
    }),
    behind: (service) => texts(service).coreDns,
  };
}

/** A case with LocalDNS in front of the Corefile of AKS. */
function localDns(set: string, name: string, fix: Fix, settings: LocalDnsSettings, promise: Promised): DnsCase {
  const direct = caseOf({ platform: 'aks', corefile: DEFAULTS.aks! }, 'AKS with LocalDNS', fix, CURRENT, promise);
  return { ...direct, set, fix: name, server: () => ({ corefile: localDnsCorefile(settings) }), behind: direct.server };
}

const PATCHED = OWN_SERVER_BLOCK.name;
const CURED = `${PATCHED}, LocalDNS with 1 s and Disable`;
const LOCAL_DNS_CASES: readonly DnsCase[] = [
  localDns('local-dns', 'none', NONE, LOCAL_DNS_DEFAULTS, BEHIND_LOCAL_DNS.none),
  localDns('local-dns-patched', PATCHED, OWN_SERVER_BLOCK, LOCAL_DNS_DEFAULTS, BEHIND_LOCAL_DNS.patched),
  localDns('local-dns-cured', CURED, OWN_SERVER_BLOCK, LOCAL_DNS_ADVISED, BEHIND_LOCAL_DNS.cured),
];

/** The cases for every platform's Corefile, without a fix and with the advised ones. */
export const CASES: readonly DnsCase[] = [
  ...platformCases(),
  FIXED,
  ...kubeadmOn('1.11.1', DISABLE_BOTH),
  ...kubeadmOn('1.10.1', DISABLE_BOTH),
  ...kubeadmOn('1.8.0', SHORT_DENIAL_KNOWN_VERSION),
  nodeLocal('node-local', 'none', NONE, false, BEHIND_NODE_CACHE.none),
  // In the worst case, the node's cache refreshes its entry just before the entry in the cluster's cache expires.
  { ...nodeLocal('node-local-quiet', 'none, asked again after 9 s', NONE, false, BEHIND_NODE_CACHE.worst), quiet: 9 },
  nodeLocal(
    'node-local-cluster',
    `${DISABLE_BOTH.name}, not on the node`,
    DISABLE_BOTH,
    false,
    BEHIND_NODE_CACHE.clusterFixed,
  ),
  nodeLocal(
    'node-local-both',
    `${DISABLE_BOTH.name}, on the node too`,
    DISABLE_BOTH,
    true,
    BEHIND_NODE_CACHE.bothFixed,
  ),
  nodeLocal(
    'node-local-short',
    `${SHORT_DENIAL.name}, on the node too`,
    SHORT_DENIAL,
    true,
    BEHIND_NODE_CACHE.bothShort,
  ),
  ...LOCAL_DNS_CASES,
];

/** A fix that this version of CoreDNS does not support, so that it must fail to start. */
export const TOO_OLD = {
  text: KUBEADM_TO_1_31,
  version: '1.8.0',
  fix: DISABLE_BOTH.name,
  corefile: (service: string) => fixedDns(KUBEADM, DISABLE_BOTH, CURRENT, service).coreDns.corefile,
} as const;

/**
 * The cases for the example's StatefulSet: with its Corefile before the patch, with a shorter cache time, and after the
 * patch.
 */
export function exampleCases(set: string, before: string, after: string): DnsCase[] {
  const version: CoreDnsVersion = '1.10.1';
  const seen = (text: string, fix: Fix, corefile: string): DnsCase => ({
    set,
    text,
    version,
    fix: fix.name,
    ...promised(fix, 30),
    server: () => ({ corefile }),
  });
  return [
    seen('example, before', NONE, before),
    seen('example, common advice', SHORT_CACHE, before.replace(/\bcache 30\b/, 'cache 5')),
    seen('example, after', DISABLE_BOTH, after),
  ];
}
