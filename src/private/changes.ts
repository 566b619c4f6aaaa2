import type * as comparers from '../changes';

let loaded: typeof comparers | undefined;

/** Loads the diff code on first use, not on import. */
export function changes(): typeof comparers {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return loaded ??= require('../changes');
}
