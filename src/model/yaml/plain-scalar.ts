/**
 * What an unquoted scalar means to kubectl, Helm and Argo CD, which all read YAML through sigs.k8s.io/yaml: YAML 1.1
 * booleans (`yes`, `on`, `y`), octal `0755`, `1_000`; no base 60, no timestamps.
 *
 * @see go.yaml.in/yaml/v2 v2.4.3 resolve.go
 */
export type Scalar = string | number | boolean | null;

const WORDS = new Map<string, Scalar>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map((word) => [word, Infinity] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, -Infinity] as const),
]);

const FLOAT = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;
const POINT_FIRST = /^\.[0-9]+(_[0-9]+)*([eE][-+]?[0-9]+(_[0-9]+)*)?$/;
const INTEGER = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|([1-9][0-9]*|0))$/;
const LARGEST = 2n ** 64n - 1n;
const SMALLEST = -(2n ** 63n);

/** The value of an unquoted, untagged scalar. */
export function plainScalar(text: string): Scalar {
  const first = text.charCodeAt(0);
  // Fast path for ordinary words: booleans and null are short and start with one of a few characters.
  if (first >= 0x41 && (text.length > 'false'.length || !'yYnNtTfFoO~'.includes(text[0]))) return text;
  const word = WORDS.get(text);
  if (word !== undefined) return word;
  if (first === 0x2e) return POINT_FIRST.test(text) ? (float(text.replace(/_/g, '')) ?? text) : text;
  if (!(first >= 0x30 && first <= 0x39) && first !== 0x2b && first !== 0x2d) return text;
  if (isShortDecimal(text)) return Number(text);
  const plain = text.replace(/_/g, '');
  return integer(plain) ?? (FLOAT.test(plain) ? float(plain) : undefined) ?? text;
}

/** Undefined if the number overflows a float, in which case the scalar stays a string. */
function float(digits: string): number | undefined {
  const value = Number(digits);
  return Number.isFinite(value) ? value : undefined;
}

/** Whether the scalar is at most 15 digits with no sign or leading zero, as nearly all numbers are. */
function isShortDecimal(text: string): boolean {
  if (text.length > 15 || (text.charCodeAt(0) === 0x30 && text.length > 1)) return false;
  for (let i = 0; i < text.length; i++) {
    const digit = text.charCodeAt(i);
    if (digit < 0x30 || digit > 0x39) return false;
  }
  return true;
}

/** Go's ParseInt with base 0; undefined for what is invalid or needs more than 64 bits. */
function integer(text: string): number | undefined {
  const match = INTEGER.exec(text);
  if (!match) return undefined;
  const [, sign, hex, binary, octal, decimal] = match;
  let digits = decimal;
  if (hex) digits = `0x${hex}`;
  if (binary) digits = `0b${binary}`;
  if (octal) digits = `0o${octal}`;
  if (digits.length <= 15) return sign === '-' ? 0 - Number(digits) : Number(digits);
  const value = sign === '-' ? -BigInt(digits) : BigInt(digits);
  return value >= SMALLEST && value <= LARGEST && !(sign === '+' && value > -SMALLEST - 1n) ? Number(value) : undefined;
}
