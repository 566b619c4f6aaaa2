import { readQuantity } from '../../model/values/quantity';

const DECIMAL = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const THOUSAND = 1000n;
const KIBI = 1024n;

interface Amount {
  /** Rounded up, as defaults are filled in: nothing is stored that is finer. */
  readonly thousandths: bigint;
  readonly form: 'decimal' | 'binary' | 'exponent';
}

/**
 * A quantity as the API server writes it back: `1024Mi` is `1Gi`, `0.5` is `500m`. `1073741824` stays what it is, and is another
 * text than `1Gi`: a pod template with the one is another revision than with the other.
 *
 * @see k8s.io/apimachinery v0.37.3 pkg/api/resource/quantity.go (CanonicalizeBytes); kubernetes v1.37.3 pkg/apis/core/v1/defaults.go (SetDefaults_ResourceList)
 */
export function written(value: unknown): unknown {
  const amount = parse(value);
  if (amount === undefined) return value;
  const { thousandths, form } = amount;
  const whole = roundedUp(thousandths, THOUSAND);
  if (form === 'binary' && (whole >= KIBI || whole <= -KIBI)) return scaled(whole, KIBI, BINARY);
  if (form === 'exponent') return exponential(thousandths);
  return scaled(thousandths, THOUSAND, DECIMAL.slice(DECIMAL.indexOf('m')));
}

/** A quantity as what it amounts to, however it is written: so the API server compares claims. */
export function amountOf(value: unknown): unknown {
  const amount = parse(value);
  return amount === undefined ? value : scaled(amount.thousandths, THOUSAND, ['m', '']);
}

/** False if either is not a quantity. */
export function isLarger(value: unknown, than: unknown): boolean {
  return Number(amountOf(value)) > Number(amountOf(than));
}

function parse(value: unknown): Amount | undefined {
  const { number, suffix = '', exponent } = readQuantity(value) ?? {};
  // Nobody has so many bytes, and the digits would fill the memory.
  if (number === undefined || (exponent !== undefined && !/^[+-]?\d{1,2}$/.test(exponent))) return undefined;
  const [whole, fraction = ''] = number.replace(/^[+-]/, '').split('.');
  const digits = BigInt(whole + fraction) * (number.startsWith('-') ? -1n : 1n);
  const binary = BINARY.indexOf(suffix);
  const power =
    exponent !== undefined ? Number(exponent) : binary > 0 ? 0 : (DECIMAL.indexOf(suffix) - DECIMAL.indexOf('')) * 3;
  const shift = power + 3 - fraction.length;
  const scale = binary > 0 ? KIBI ** BigInt(binary) : 1n;
  return {
    thousandths: roundedUp(digits * scale * 10n ** BigInt(Math.max(0, shift)), 10n ** BigInt(Math.max(0, -shift))),
    form: exponent !== undefined ? 'exponent' : binary > 0 ? 'binary' : 'decimal',
  };
}

/** Away from zero. */
function roundedUp(value: bigint, by: bigint): bigint {
  const rest = value % by;
  return value / by + (rest === 0n ? 0n : rest > 0n ? 1n : -1n);
}

/** With the largest unit that leaves a whole number. */
function scaled(value: bigint, step: bigint, units: readonly string[]): string {
  let unit = 0;
  let left = value;
  while (unit < units.length - 1 && left !== 0n && left % step === 0n) {
    left /= step;
    unit++;
  }
  return left === 0n ? '0' : `${left}${units[unit]}`;
}

function exponential(thousandths: bigint): string {
  const units = Array.from({ length: 12 }, (_, i) => (i === 1 ? '' : `e${(i - 1) * 3}`));
  return scaled(thousandths, THOUSAND, units);
}
