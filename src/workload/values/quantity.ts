const UNITS = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi'];

/** Formats a size in the largest unit that needs no fraction, such as `10Gi` or `1536Mi`. */
export function quantity(kibibytes: number): string {
  let [amount, unit] = [kibibytes, 0];
  while (unit < UNITS.length - 1 && amount !== 0 && amount % 1024 === 0) [amount, unit] = [amount / 1024, unit + 1];
  return `${amount}${UNITS[unit]}`;
}
