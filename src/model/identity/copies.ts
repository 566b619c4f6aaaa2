/** The number of copies that an annotation states; undefined unless it is a whole number of at least 1. */
export function copiesIn(annotation: unknown): number | undefined {
  return /^[1-9][0-9]{0,8}$/.test(String(annotation)) ? Number(annotation) : undefined;
}

/**
 * How many pods with shards may be down together. Any pods may share an item, so one copy has to be spared. With a
 * single copy it is still 1, because no pod could be drained or updated otherwise.
 */
export function mostPodsDown(copies: number): number {
  return Math.max(copies - 1, 1);
}

/** The number of copies in words, such as `2 copies of each item`. */
export function copiesOfEachItem(copies: number): string {
  return `${copies} ${copies === 1 ? 'copy' : 'copies'} of each item`;
}
