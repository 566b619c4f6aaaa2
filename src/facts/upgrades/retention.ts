import type { SettingPatterns, StoredSetting } from './upgrades';

const SECONDS: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, h: 3600, d: 86400, w: 604800, y: 31536000 };
const SIZE_PREFIXES = 'KMGTPE';

/** A duration such as `1d12h` in seconds, or a number as it is. NaN for anything else. */
export function durationOf(value: string): number {
  if (/^-?\d+$/.test(value)) return Number(value);
  if (!/^(\d+(ms|[smhdwy]))+$/.test(value)) return NaN;
  return [...value.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce((sum, [, count, unit]) => sum + +count * SECONDS[unit], 0);
}

/** A size such as `512MB` in bytes, with the powers of two that Prometheus uses. NaN for anything else. */
export function sizeOf(value: string): number {
  const [, count, prefix] = /^(-?\d+(?:\.\d+)?)(?:([KMGTPE])i?)?B?$/.exec(value) ?? [];
  return Number(count) * 1024 ** (prefix === undefined ? 0 : SIZE_PREFIXES.indexOf(prefix) + 1);
}

/**
 * A limit beyond which a server deletes its oldest data. Zero and negative values stand for no limit.
 *
 * @param amountOf reads a value of the limit
 */
export function retention(
  what: string,
  amountOf: (value: string) => number,
  names: SettingPatterns & Partial<StoredSetting>,
  source: string,
): StoredSetting {
  const limitOf = (value: string): number => (amountOf(value) <= 0 ? Infinity : amountOf(value));
  return {
    what,
    isHarmful: (from, to) => limitOf(to) < limitOf(from),
    outcome:
      'the server deletes the data that exceeds the new limit, and a rollback does not bring it back; keep the limit, or make a backup first',
    ...names,
    source,
  };
}
