/**
 * The first four of the wanted items: three for a message, and one that shows that there are more. Stopping there keeps
 * rules linear.
 */
export function firstFew<T>(items: Iterable<T>, wanted: (item: T) => boolean): T[] {
  const found: T[] = [];
  for (const item of items) {
    if (found.length === 4) break;
    if (wanted(item)) found.push(item);
  }
  return found;
}

/** Lists at most three names, as in `a, b, c, …`. */
export function abridged(names: readonly string[]): string {
  return (names.length > 3 ? [...names.slice(0, 3), '…'] : names).join(', ');
}

/** Up to three of the wanted items for a message; undefined when there is none. */
export function upToThree<T>(
  items: Iterable<T>,
  wanted: (item: T) => boolean,
  name: (item: T) => string,
): string | undefined {
  return abridged(firstFew(items, wanted).map(name)) || undefined;
}
