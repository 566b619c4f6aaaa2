/** From the smallest to the largest. Each is 1024 times the one before. */
const PREFIXES = ['K', 'M', 'G', 'T', 'P'] as const;

export type Prefix = (typeof PREFIXES)[number];

/** A size as people write it for Kubernetes or for some server, such as `1Gi`, `1.5G` or `512 mb`. */
export interface Quantity {
  readonly amount: number;
  readonly prefix: Prefix;
}

export function quantityOf(text: string): Quantity | undefined {
  const [, amount, prefix] = /^\s*(\d+(?:\.\d+)?)\s*([KMGTP])i?B?\s*$/i.exec(text) ?? [];
  return amount === undefined ? undefined : { amount: Number(amount), prefix: prefix.toUpperCase() as Prefix };
}

export function bytesIn({ amount, prefix }: Quantity): number {
  return Math.round(amount * 1024 ** (PREFIXES.indexOf(prefix) + 1));
}

/**
 * The quantity as a whole number with one of a server's units. It is rounded if it is not a whole number in any of them.
 *
 * @param units how the server writes each unit that it has
 */
export function withUnit(quantity: Quantity, units: Readonly<Partial<Record<Prefix, string>>>): string {
  const usable = PREFIXES.slice(0, PREFIXES.indexOf(quantity.prefix) + 1).filter((prefix) => prefix in units);
  const amountIn = (prefix: Prefix) => bytesIn(quantity) / bytesIn({ amount: 1, prefix });
  const prefix = [...usable].reverse().find((each) => Number.isInteger(amountIn(each))) ?? usable[0];
  return `${Math.round(amountIn(prefix))}${units[prefix]}`;
}
