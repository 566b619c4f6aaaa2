import { added, AT_ONCE, Bound, FIVE_SECONDS, HALF_A_MINUTE, ONE_SECOND } from './bound';
import {
  DEFAULT_KEY,
  DISABLE_BOTH,
  DISABLE_DENIAL,
  Fix,
  NONE,
  OPERATOR,
  OWN_SERVER_BLOCK,
  SHORT_CACHE,
  SHORT_DENIAL,
  SHORT_DENIAL_KNOWN_VERSION,
} from './fix';
import { ALL_KEPT, OtherNames } from './other-names';
import { CoreDnsVersion } from '../../harness/build/programs';
import { ServerText } from '../../harness/core-dns/server-text';

/** The results that a case is expected to have. */
export interface Promised {
  readonly newName: Bound;
  readonly changedAddress: Bound;
  readonly others: OtherNames;
  /** Whether a client that asks only once, long after the TTL has passed, gets the old address. Not measured if absent. */
  readonly isStaleLater?: boolean;
}

/** One measurement, in which one CoreDNS is queried for the pods of one StatefulSet. */
export interface DnsCase extends Promised {
  /** The name of the StatefulSet and of its Service. Cases with the same name observe the same pods. */
  readonly set: string;
  /** What the Corefile is called in the table. */
  readonly text: string;
  readonly version: CoreDnsVersion;
  readonly fix: string;
  /**
   * The seconds between the query that comes before the pod exists and the next query.
   *
   * @default 0
   */
  readonly quiet?: number;
  /** The configuration of the server that clients query, given the DNS name of the Service. */
  server(service: string): ServerText;
  /**
   * The configuration of the cluster's DNS server, if clients query a cache in front of it.
   *
   * @default - clients ask the cluster's DNS server
   */
  behind?(service: string): ServerText;
}

/**
 * The expected results of a fix on a Corefile that caches for up to thirty seconds.
 *
 * @param ttl the `ttl` of the kubernetes plugin
 */
export function promised(fix: Fix, ttl: 5 | 30): Promised {
  const kept = ttl === 30 ? HALF_A_MINUTE : FIVE_SECONDS;
  const all = { others: ALL_KEPT };
  switch (fix) {
    case NONE:
      return { newName: kept, changedAddress: kept, ...all };
    case SHORT_CACHE:
      return { newName: FIVE_SECONDS, changedAddress: FIVE_SECONDS, ...all };
    case DISABLE_BOTH:
    case OWN_SERVER_BLOCK:
      return { newName: AT_ONCE, changedAddress: AT_ONCE, ...all };
    case DEFAULT_KEY:
      return {
        newName: AT_ONCE,
        changedAddress: AT_ONCE,
        others: { ...ALL_KEPT, otherService: false, otherDenial: false },
      };
    case DISABLE_DENIAL:
      return { newName: AT_ONCE, changedAddress: kept, ...all };
    // The cost of these fixes is that negative answers for all names in the server block are cached for only a second.
    case SHORT_DENIAL:
    case SHORT_DENIAL_KNOWN_VERSION:
    case OPERATOR:
      return {
        newName: ONE_SECOND,
        changedAddress: kept,
        others: { ...ALL_KEPT, otherDenial: false, outsideDenial: false },
      };
    default:
      throw new Error(`nothing is promised of ${fix.name}`);
  }
}

/**
 * The expected results behind NodeLocal DNSCache, which caches a negative answer for five seconds and an address for
 * thirty.
 */
export const BEHIND_NODE_CACHE = {
  none: {
    newName: added(HALF_A_MINUTE, FIVE_SECONDS),
    changedAddress: added(HALF_A_MINUTE, FIVE_SECONDS),
    others: ALL_KEPT,
  },
  worst: { newName: { least: 31, most: 37 }, changedAddress: added(HALF_A_MINUTE, FIVE_SECONDS), others: ALL_KEPT },
  clusterFixed: { newName: FIVE_SECONDS, changedAddress: HALF_A_MINUTE, others: ALL_KEPT },
  bothFixed: promised(DISABLE_BOTH, 30),
  // The node's cache has a separate server block for external names, which is not edited.
  bothShort: {
    newName: added(ONE_SECOND, ONE_SECOND),
    changedAddress: added(HALF_A_MINUTE, FIVE_SECONDS),
    others: { ...ALL_KEPT, otherDenial: false },
  },
} as const;

/** The expected results behind AKS LocalDNS, which keeps each answer for its TTL, but for at least five seconds. */
export const BEHIND_LOCAL_DNS = {
  none: { ...BEHIND_NODE_CACHE.none, isStaleLater: true },
  patched: { newName: FIVE_SECONDS, changedAddress: FIVE_SECONDS, others: ALL_KEPT, isStaleLater: true },
  // The settings apply to the whole cluster domain, so the node keeps its other names for only a second too.
  cured: {
    newName: ONE_SECOND,
    changedAddress: ONE_SECOND,
    others: { ...ALL_KEPT, otherService: false, otherDenial: false },
    isStaleLater: false,
  },
} as const;
