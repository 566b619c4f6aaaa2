// Every synth loads this file through the facts of Redis, so it is apart from the other parsers of settings.

const UNITS: ReadonlyMap<string, number> = new Map(
  Object.entries({ '': 1, 'b': 1, 'k': 1e3, 'kb': 2 ** 10, 'm': 1e6, 'mb': 2 ** 20, 'g': 1e9, 'gb': 2 ** 30 }),
);

/** Reads a size such as `100mb`. Undefined if the server does not accept the value. */
export function bytesOf(value: string): bigint | undefined {
  const [, digits, unit] = /^(\d*)(.*)$/s.exec(value)!;
  const factor = UNITS.get(unit.toLowerCase());
  return factor === undefined ? undefined : BigInt(digits) * BigInt(factor);
}
