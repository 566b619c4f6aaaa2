import { type Range, contains, rangeOf } from './addresses';
import { type Json, list, map, text } from './json';

/** The ranges of RFC 1918. */
const PRIVATE = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'].map((cidr) => rangeOf(cidr)!);
/** The other ranges that are not routed on the internet, and that clusters use for pods or for a node-local DNS cache. */
const RESERVED = ['100.64.0.0/10', '169.254.0.0/16', '198.18.0.0/15', '240.0.0.0/4'].map((cidr) => rangeOf(cidr)!);

/**
 * Whether the `ipBlock` of a NetworkPolicy may include pods of the cluster. It does not if it has only public IPv4
 * addresses, or if it leaves out all private ranges, which is the usual way to allow only the internet.
 */
export function mayHoldPods(ipBlock: Json): boolean {
  const range = rangeOf(text(map(ipBlock).cidr) ?? '');
  if (range?.address.size !== 32) return true;
  const exceptions = list(map(ipBlock).except).flatMap((cidr) => rangeOf(text(cidr) ?? '') ?? []);
  const isLeftOut = (other: Range) => exceptions.some((exception) => contains(exception, other));
  // Two CIDR ranges overlap only if one contains the other.
  const overlaps = (other: Range) => contains(range, other) || contains(other, range);
  return !PRIVATE.every(isLeftOut) && [...PRIVATE, ...RESERVED].some(overlaps);
}
