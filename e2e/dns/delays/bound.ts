/** The range in which a measured delay must lie, in seconds. */
export interface Bound {
  readonly least: number;
  readonly most: number;
}

/** Nothing is cached, so the next query gets the current state. One second allows for the watch and a busy machine. */
export const AT_ONCE: Bound = { least: 0, most: 1 };
/** A negative answer is cached for one second. */
export const ONE_SECOND: Bound = { least: 0, most: 1.5 };
/** An answer is cached for five seconds. */
export const FIVE_SECONDS: Bound = { least: 1, most: 6 };
/** An answer is cached for thirty seconds. */
export const HALF_A_MINUTE: Bound = { least: 20, most: 31 };

/**
 * The time that the controllers of a busy machine need to copy a pod's status into its EndpointSlice. No cache is
 * involved.
 */
export const BY_WATCH: Bound = { least: 0, most: 5 };

/** The bound for two caches in a row, whose delays add up. */
export function added(one: Bound, other: Bound): Bound {
  return { least: Math.max(one.least, other.least), most: one.most + other.most };
}

export function within(seconds: number, { least, most }: Bound): boolean {
  return seconds >= least && seconds <= most;
}

export function boundText({ least, most }: Bound): string {
  return least > 0 ? `${least} to ${most}` : `<= ${most}`;
}
