// Parses setting values as Redis and Valkey do. `npm run test:all -- settings` compares this with the real servers.
import { bytesIn, quantityOf, withUnit } from './quantity';
import { type InvalidValue, type KnownSetting, type ValueReader, choiceRefusal, synonymsOf } from './setting';
import { bytesOf } from '../catalogs/redis-sizes';

const A_SIZE = 'a whole number with the unit b, k, kb, m, mb, g or gb';
const INTEGER = /^(0|-?[1-9]\d*)$/;
/** The upper limit of settings that have none of their own. */
const LARGEST = `${2n ** 63n - 1n}`;

/** Settings whose value is several words. */
const LISTS: ReadonlyMap<string, (words: readonly string[]) => InvalidValue | undefined> = new Map([
  ['save', saveRefusal],
  ['client-output-buffer-limit', bufferLimitRefusal],
]);

export const readRedisValue: ValueReader = (setting, value) => {
  switch (setting.kind) {
    case 'switch':
      return /^(yes|no)$/i.test(value) ? undefined : { expected: 'yes or no', respellings: synonymsOf(value) };
    case 'choice':
      return choiceRefusal(setting, value);
    case 'choices':
      return wordsIn(value)
        ?.map((word) => choiceRefusal(setting, word))
        .find((refusal) => refusal !== undefined);
    case 'integer':
      return integerRefusal(setting, value);
    case 'octal':
      return octalRefusal(setting, value);
    case 'size':
      return sizeRefusal(setting, value);
    case 'size-or-percent':
      return value.endsWith('%') ? percentRefusal(value) : sizeRefusal(setting, value);
    default: {
      const words = wordsIn(value);
      return words && LISTS.get(setting.name)?.(words);
    }
  }
};

/** Undefined if the value has quotes, which the server reads by rules of its own. */
function wordsIn(value: string): string[] | undefined {
  return /["']/.test(value) ? undefined : value.trim().split(/\s+/);
}

function integerRefusal(setting: KnownSetting, value: string): InvalidValue | undefined {
  if (INTEGER.test(value)) return rangeRefusal(setting, BigInt(value));
  const quantity = quantityOf(value);
  const isSize = quantity !== undefined && /-(size|bytes|value)$/.test(setting.name);
  return { expected: 'a whole number without a unit', respellings: isSize ? [`${bytesIn(quantity)}`] : [] };
}

/** `min` and `max` are also written in octal, so the digits are compared as they are. An empty value counts as 0. */
function octalRefusal(setting: KnownSetting, value: string): InvalidValue | undefined {
  if (!/^(\s*[+-]?[0-7]+)?$/.test(value)) return { expected: 'an octal number' };
  return rangeRefusal(setting, BigInt(value));
}

function sizeRefusal(setting: KnownSetting, value: string): InvalidValue | undefined {
  const bytes = setting.min?.startsWith('-') && INTEGER.test(value) ? BigInt(value) : bytesOf(value);
  return bytes === undefined ? { expected: A_SIZE, respellings: [respelled(value)] } : rangeRefusal(setting, bytes);
}

function percentRefusal(value: string): InvalidValue | undefined {
  return /^(100|[1-9]?\d)%$/.test(value) ? undefined : { expected: `a whole percentage up to 100%, or ${A_SIZE}` };
}

function rangeRefusal({ min, max }: KnownSetting, number: bigint): InvalidValue | undefined {
  if (min === undefined || max === undefined) return undefined;
  if (number >= BigInt(min) && number <= BigInt(max)) return undefined;
  return { expected: max === LARGEST && number < BigInt(min) ? `at least ${min}` : `a value from ${min} to ${max}` };
}

/** Rewrites a size such as `1Gi` with a Redis unit. Valid sizes and other values are returned unchanged. */
function respelled(value: string): string {
  const quantity = bytesOf(value) === undefined ? quantityOf(value) : undefined;
  return quantity && Number.isSafeInteger(bytesIn(quantity))
    ? withUnit(quantity, { K: 'kb', M: 'mb', G: 'gb' })
    : value;
}

function saveRefusal(words: readonly string[]): InvalidValue | undefined {
  const isValid = (word: string, i: number) => /^[+-]?\d+$/.test(word) && Number(word) >= (i % 2 === 0 ? 1 : 0);
  if (words.join('') === '' || (words.length % 2 === 0 && words.every(isValid))) return undefined;
  return { expected: "pairs of seconds and changes, such as '3600 1 300 100', or '' for no snapshots" };
}

/** The value consists of groups of four words: a client class, two sizes and a number of seconds. */
function bufferLimitRefusal(words: readonly string[]): InvalidValue | undefined {
  const isSize = (index: number) => index % 4 === 1 || index % 4 === 2;
  if (words.length % 4 === 0 && words.every((word, i) => !isSize(i) || bytesOf(word) !== undefined)) return undefined;
  return {
    expected: "a client class, two sizes and a number of seconds, such as 'replica 256mb 64mb 60'",
    respellings: [words.map((word, i) => (isSize(i) ? respelled(word) : word)).join(' ')],
  };
}
