import { Situation } from '../../src/dns/advice/advice';
import { advise } from '../../src/dns/advice/advise';
import { formatsOf } from '../../src/dns/advice/deliver';
import { platformOf } from '../../src/dns/advice/platforms';
import { CoreDnsVersion } from '../build/programs';
import { applied } from '../core-dns/applied';
import { ServerText } from '../core-dns/server-text';

/** What the advisor is asked for against answers that are kept too long. */
export interface Fix {
  readonly name: string;
  /** Whether the versions are given; unknown, they are taken for old ones. */
  readonly versionsKnown: boolean;
  readonly denialOnly?: boolean;
}

export const NONE: Fix = { name: 'none', versionsKnown: true };
export const DISABLE_BOTH: Fix = { name: 'disable success + denial', versionsKnown: true };
export const DISABLE_DENIAL: Fix = { name: 'disable denial', versionsKnown: true, denialOnly: true };
export const SHORT_DENIAL: Fix = { name: 'denial 9984 1', versionsKnown: false };
/** The same for a version that knows nothing else. */
export const SHORT_DENIAL_KNOWN_VERSION: Fix = { ...SHORT_DENIAL, versionsKnown: true };
export const OWN_SERVER_BLOCK: Fix = { name: 'server block without cache', versionsKnown: true };
export const OPERATOR: Fix = { name: 'operator, negativeTTL 1s', versionsKnown: true };
/** The cure of those who write of the thirty seconds, which nobody is advised to: everything is kept for five. */
export const SHORT_CACHE: Fix = { name: 'cache 5', versionsKnown: true };

/** A cluster's DNS: the Corefile of a platform, and perhaps a cache on each node in front of it. */
export interface ClusterDns {
  /** See `src/dns/advice/platforms.ts`. */
  readonly platform: string;
  readonly corefile: string;
  readonly nodeLocal?: string;
}

/** The same, with what clients of the cluster's DNS read by then. */
export interface FixedDns {
  readonly coreDns: ServerText;
  readonly nodeLocal?: string;
}

const current = (corefile: string) => ({ corefile, otherData: {}, immutable: false });

/**
 * The texts of a cluster after the advice for one Service is applied, read out of the files in which its platform takes
 * it: what a user of `CoreDnsPatch` has.
 *
 * @param service `<service>.<namespace>.svc.<cluster domain>`
 * @throws if there is no advice
 */
export function fixedDns(
  dns: ClusterDns,
  { name, versionsKnown, denialOnly }: Fix,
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
