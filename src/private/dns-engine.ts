import type * as engines from '../cluster-dns/engine';

/** The cluster DNS code. */
export type DnsEngine = typeof engines;

let loaded: DnsEngine | undefined;

/** Loaded when a patch first needs it, not on import. */
export function dnsEngine(): DnsEngine {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return loaded ??= require('../cluster-dns/engine');
}
