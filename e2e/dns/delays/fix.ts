import { Situation } from '../../../src/dns/advice/advice';
import { advise } from '../../../src/dns/advice/advise';
import { formatsOf } from '../../../src/dns/advice/deliver';
import { platformOf } from '../../../src/dns/advice/platforms';
import { CoreDnsVersion } from '../../harness/build/programs';
import { applied } from '../../harness/core-dns/applied';
import { ServerText } from '../../harness/core-dns/server-text';

/** A fix for answers that are cached too long, as the options with which the advisor is called. */
export interface Fix {
  readonly name: string;
  /** Whether the advisor is told the versions. If not, it assumes old ones. */
  readonly versionsKnown: boolean;
  readonly denialOnly?: boolean;
  readonly key?: string;
}

export const NONE: Fix = { name: 'none', versionsKnown: true };
export const DISABLE_BOTH: Fix = { name: 'disable success + denial', versionsKnown: true };
export const DISABLE_DENIAL: Fix = { name: 'disable denial', versionsKnown: true, denialOnly: true };
export const SHORT_DENIAL: Fix = { name: 'denial 9984 1', versionsKnown: false };
/** `SHORT_DENIAL` for a known CoreDNS version that supports no better fix. */
export const SHORT_DENIAL_KNOWN_VERSION: Fix = { ...SHORT_DENIAL, versionsKnown: true };
export const DEFAULT_KEY: Fix = { name: 'default key', versionsKnown: true };
export const OWN_SERVER_BLOCK: Fix = { name: 'server block without cache', versionsKnown: true, key: 'shop' };
export const OPERATOR: Fix = { name: 'operator, negativeTTL 1s', versionsKnown: true };
/**
 * The common workaround of caching everything for five seconds. It is measured for comparison, and is never advised.
 */
export const SHORT_CACHE: Fix = { name: 'cache 5', versionsKnown: true };

/** A cluster's DNS: the Corefile of a platform, and perhaps a cache on each node in front of it. */
export interface ClusterDns {
  /** See `src/dns/advice/platforms.ts`. */
  readonly platform: string;
  readonly corefile: string;
  readonly nodeLocal?: string;
}

/** A cluster's DNS configuration after a fix has been applied. */
export interface FixedDns {
  readonly coreDns: ServerText;
  readonly nodeLocal?: string;
}

const current = (corefile: string) => ({ corefile, otherData: {}, immutable: false });

/**
 * Applies the advice for one Service to a cluster's DNS configuration. The result is read from the files that
 * `CoreDnsPatch` generates for the platform, so it is what a user would get.
 *
 * @param service `<service>.<namespace>.svc.<cluster domain>`
 * @throws if there is no advice
 */
export function fixedDns(
  dns: ClusterDns,
  { name, versionsKnown, denialOnly, key }: Fix,
  version: CoreDnsVersion,
  service: string,
): FixedDns {
  const [serviceName, namespace] = service.split('.');
  const platform = platformOf(dns.platform)!;
  const situation: Situation = {
    platform,
    current: current(dns.corefile),
    services: [{ service: serviceName, namespace, domain: 'cluster.local' }],
    scope: 'service',
    denialOnly,
    key,
    withoutNodeLocal: dns.platform === 'gardener',
    ...(versionsKnown && { coreDnsVersion: version }),
    ...(dns.nodeLocal !== undefined && {
      nodeLocal: current(dns.nodeLocal),
      ...(versionsKnown && { nodeLocalCoreDnsVersion: version }),
    }),
  };
  const advice = advise(situation);
  if (advice.kind === 'nothing' || advice.kind === 'refused') {
    throw new Error(`no advice is given for ${name} on ${platform.title}: ${advice.kind}`);
  }
  const [format] = formatsOf(platform.delivery);
  return { coreDns: { corefile: dns.corefile }, nodeLocal: dns.nodeLocal, ...applied(advice, format, dns.corefile) };
}
