// Parses setting values as Postgres does. `npm run test:all -- settings` compares this with the real server.
import { quantityOf, withUnit } from './quantity';
import { type InvalidValue, type KnownSetting, type ValueReader, choiceRefusal, oneOf, synonymsOf } from './setting';

type Units = ReadonlyMap<string, number>;

/** The case-sensitive units of Postgres in ascending order, with their values in bytes or microseconds. */
const SIZES: Units = new Map(Object.entries({ B: 1, kB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30, TB: 2 ** 40 }));
const TIMES: Units = new Map(Object.entries({ us: 1, ms: 1e3, s: 1e6, min: 60e6, h: 3600e6, d: 86400e6 }));
/** How other programs write the units of time. */
const TIME_SPELLINGS: ReadonlyArray<readonly [RegExp, string]> = [
  [/^(ms|msecs?|milliseconds?)$/i, 'ms'],
  [/^(s|secs?|seconds?)$/i, 's'],
  [/^(m|mins?|minutes?)$/i, 'min'],
  [/^(h|hrs?|hours?)$/i, 'h'],
  [/^(d|days?)$/i, 'd'],
];
/** Postgres accepts any prefix of a boolean word, except the ambiguous `o`. */
const SWITCH = /^(t|tr|tru|true|f|fa|fal|fals|false|y|ye|yes|n|no|on|of|off|1|0)$/i;
/** The leading part of a string that C's `strtol` and `strtod` consume. */
const WHOLE_NUMBER = /^[ \t]*([+-]?)(0x[\da-f]+|0[0-7]*|[1-9]\d*)/i;
const REAL_NUMBER = /^[ \t]*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?/i;
const HEXADECIMAL = /^[ \t]*[+-]?0x/i;
const HEXADECIMAL_FRACTION = /^[ \t]*[+-]?0x[\da-f]*[.p]/i;

export const readPostgresValue: ValueReader = (setting, value) => {
  switch (setting.kind) {
    case 'read-only':
      return { expected: 'no value, because this setting is read-only' };
    case 'switch':
      return SWITCH.test(value) ? undefined : { expected: 'on or off', respellings: synonymsOf(value) };
    case 'choice':
      return choiceRefusal(setting, value);
    case 'integer':
    case 'real':
      return numberRefusal(setting, value);
    default:
      return undefined;
  }
};

function numberRefusal(setting: KnownSetting, value: string): InvalidValue | undefined {
  // Hexadecimal fractions are valid, but too rare to be worth checking.
  if (HEXADECIMAL_FRACTION.test(value)) return undefined;
  const { units, base } = unitsOf(setting);
  const { number, rest } = leadingNumber(setting, value) ?? {};
  const unit = rest?.replace(/^[ \t]+|[ \t]+$/g, '');
  if (number === undefined || (unit && !units.has(unit))) return syntaxRefusal(units, value);

  const exact = unit ? inSmallestUnit(number, unit, units) / base : number;
  const read = setting.kind === 'integer' ? roundToEven(exact) : exact;
  const [min, max] = [Number(setting.min), Number(setting.max)];
  // Postgres prints real limits with six digits, so the largest real number is slightly above the printed maximum.
  if (read >= min && (read <= max || (max > 1e300 && Number.isFinite(read)))) return undefined;
  const shown = (limit: number) => withLargestUnit(limit, base, units);
  return { expected: max > 1e300 ? `at least ${shown(min)}` : `a value from ${shown(min)} to ${shown(max)}` };
}

/**
 * Reads a size such as `1GB`. The result is undefined if the server does not accept the value.
 *
 * @param unit the unit of a number that has none, such as `8kB`
 */
export function parseMebibytes(value: string, unit: string): number | undefined {
  const { number, rest = '' } = leadingNumber({ kind: 'integer' }, value) ?? {};
  const bytesPerUnit = rest.trim() === '' ? unitsOf({ unit }).base : SIZES.get(rest.trim());
  return number === undefined || bytesPerUnit === undefined ? undefined : (number * bytesPerUnit) / 2 ** 20;
}

/** The units that a setting accepts, and `base`, its default unit in bytes or microseconds. */
function unitsOf({ unit }: Pick<KnownSetting, 'unit'>): { readonly units: Units; readonly base: number } {
  const [, factor, name] = /^(\d*)(\w+)$/.exec(unit ?? '') ?? [];
  const units = [SIZES, TIMES].find((each) => each.has(name));
  return units ? { units, base: Number(factor || 1) * units.get(name)! } : { units: new Map(), base: 1 };
}

/**
 * An integer may be octal or hexadecimal. If a fraction or an exponent follows its digits, Postgres reads it again as a
 * real number.
 */
function leadingNumber(
  { kind }: Pick<KnownSetting, 'kind'>,
  value: string,
): { number: number; rest: string } | undefined {
  if (kind === 'integer' || HEXADECIMAL.test(value)) {
    const [whole = '', sign, digits] = WHOLE_NUMBER.exec(value) ?? [];
    const rest = value.slice(whole.length);
    if (!/^[.e]/i.test(rest)) {
      if (whole === '') return undefined;
      return { number: (sign === '-' ? -1 : 1) * (/^0\d/.test(digits) ? parseInt(digits, 8) : Number(digits)), rest };
    }
  }
  const [real] = REAL_NUMBER.exec(value) ?? [];
  return real === undefined ? undefined : { number: Number(real), rest: value.slice(real.length) };
}

/** Converts to bytes or microseconds. Like Postgres, first rounds a fraction to the next smaller unit. */
function inSmallestUnit(number: number, unit: string, units: Units): number {
  const factors = [...units.values()];
  const factor = units.get(unit)!;
  const smaller = factors[factors.indexOf(factor) - 1];
  return smaller === undefined ? number * factor : roundToEven((number * factor) / smaller) * smaller;
}

function roundToEven(number: number): number {
  return Math.abs(number % 1) === 0.5 ? 2 * Math.round(number / 2) : Math.round(number);
}

/** Zero and negative numbers have special meanings, and no unit. */
function withLargestUnit(limit: number, base: number, units: Units): string {
  const fitting = [...units].filter(([, factor]) => limit > 0 && (limit * base) % factor === 0).at(-1);
  return fitting ? `${(limit * base) / fitting[1]}${fitting[0]}` : `${limit}`;
}

function syntaxRefusal(units: Units, value: string): InvalidValue {
  if (units.size === 0) return { expected: 'a number without a unit' };
  const expected = `a number with the unit ${oneOf([...units.keys()])}`;
  if (units === SIZES) {
    const quantity = quantityOf(value);
    return { expected, respellings: quantity && [withUnit(quantity, { K: 'kB', M: 'MB', G: 'GB', T: 'TB' })] };
  }
  const [, number, spelling = ''] = /^([\d.]+) *([a-z]+)$/i.exec(value) ?? [];
  const meant = TIME_SPELLINGS.filter(([pattern]) => pattern.test(spelling));
  return { expected, respellings: meant.map(([, unit]) => number + unit) };
}
