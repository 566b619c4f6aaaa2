import type * as checkers from '../checker';

let loaded: typeof checkers | undefined;

/** Loads the checker and its parser on first use, not on import. */
export function checker(): typeof checkers {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return loaded ??= require('../checker');
}
