import type * as parts from './synth-only';

let loaded: typeof parts | undefined;

/** Loads, on first use, the code that only a synth needs: checks of whole declarations, and the formatting of findings. */
export function synthOnly(): typeof parts {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return loaded ??= require('./synth-only');
}
