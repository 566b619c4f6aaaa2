/**
 * The first minor version that rejects leading zeros, IPv4-mapped IPv6 addresses and CIDRs with host bits set (feature
 * gate StrictIPCIDRValidation).
 */
const STRICT = 36;

const V4 = /^(0*(25[0-5]|2[0-4]\d|1?\d?\d)(\.(?!$)|$)){4}$/;
const LEADING_ZERO = /(^|\.)0\d/;
const V6_WORD = /^[0-9a-fA-F]{1,4}$/;
const WORDS = 8;

/** An address as a number of 32 or 128 bits. */
interface Address {
  readonly value: bigint;
  readonly size: number;
}

/** Whether the API server of this minor version accepts the string as an IP address. */
export function isIp(text: string, minor: number): boolean {
  const address = addressOf(text);
  return address !== undefined && (minor < STRICT || !isLoose(text, address));
}

/** A canonical form of an address; undefined if it is invalid. */
export function addressKey(text: string): string | undefined {
  const address = addressOf(text);
  return address && `address ${address.size}/${address.value}`;
}

/** Whether the API server of this minor version accepts the string as a CIDR range. */
export function isCidr(text: string, minor: number): boolean {
  const range = rangeOf(text);
  if (!range) return false;
  if (minor < STRICT) return true;
  const [address, bits] = text.split('/');
  return !isLoose(address, range.address) && !/^0\d/.test(bits) && (range.address.value & hostMask(range)) === 0n;
}

/** The proper spelling of an IPv4 range such as `10.1.2.3/8`. Undefined for any other text. */
export function withoutHostBits(text: string): string | undefined {
  const range = rangeOf(text);
  if (range?.address.size !== 32 || (range.address.value & hostMask(range)) === 0n) return undefined;
  const network = range.address.value & ~hostMask(range);
  return `${[24n, 16n, 8n, 0n].map((shift) => (network >> shift) & 255n).join('.')}/${range.bits}`;
}

/** Whether a range lies within another one, and is smaller. */
export function isWithin(inner: string, outer: string): boolean {
  const [small, large] = [rangeOf(inner), rangeOf(outer)];
  return small !== undefined && large !== undefined && small.bits > large.bits && contains(large, small);
}

export interface Range {
  readonly address: Address;
  readonly bits: number;
}

/** Whether all addresses of `inner` are in `outer`. */
export function contains(outer: Range, inner: Range): boolean {
  if (inner.address.size !== outer.address.size || inner.bits < outer.bits) return false;
  const outside = ~hostMask(outer);
  return (inner.address.value & outside) === (outer.address.value & outside);
}

/** Parses a CIDR range; undefined if no version of the API server accepts it. */
export function rangeOf(text: string): Range | undefined {
  const [written, bits, ...more] = text.split('/');
  const address = addressOf(written);
  if (!address || more.length > 0 || !/^\d+$/.test(bits ?? '') || Number(bits) > address.size) return undefined;
  return { address, bits: Number(bits) };
}

function hostMask({ address, bits }: Range): bigint {
  return (1n << BigInt(address.size - bits)) - 1n;
}

/** Whether an address is IPv4-mapped IPv6, or IPv4 with leading zeros, which some parsers read as octal. */
function isLoose(text: string, { value, size }: Address): boolean {
  return size === 32 ? LEADING_ZERO.test(text) : value >> 32n === 0xffffn;
}

function addressOf(text: string): Address | undefined {
  if (V4.test(text)) return { value: number(text.split('.').map(Number), 8), size: 32 };
  const words = wordsOf(text);
  return (
    words && {
      value: number(
        words.map((word) => parseInt(word, 16)),
        16,
      ),
      size: 128,
    }
  );
}

function number(parts: readonly number[], width: number): bigint {
  return parts.reduce((sum, part) => (sum << BigInt(width)) + BigInt(part), 0n);
}

/** Expands an IPv6 address into its eight 16-bit groups; undefined if it is invalid. */
function wordsOf(text: string): string[] | undefined {
  const halves = text.split('::');
  // IPv4 is only allowed at the end.
  if (halves.length > 2 || !text.includes(':') || text.slice(0, text.lastIndexOf(':')).includes('.')) return undefined;
  const [left, right] = halves.map((half) => (half === '' ? [] : half.split(':').flatMap(embedded)));
  const missing = WORDS - left.length - (right ?? []).length;
  if (halves.length === 2 ? missing < 1 : missing !== 0) return undefined;
  const words = right ? [...left, ...Array<string>(missing).fill('0'), ...right] : left;
  return words.every((word) => V6_WORD.test(word)) ? words : undefined;
}

/** Converts an IPv4 address that is embedded in IPv6 into two 16-bit groups. Other groups are unchanged. */
function embedded(word: string): string[] {
  if (!V4.test(word)) return [word];
  const [a, b, c, d] = word.split('.').map(Number);
  return [(a * 256 + b).toString(16), (c * 256 + d).toString(16)];
}
