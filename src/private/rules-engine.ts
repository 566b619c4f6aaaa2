import type * as engines from '../rules/engine';

/** The rules and what runs them. */
export type Engine = typeof engines;

let loaded: Engine | undefined;

/** Loaded when a synth first needs the rules, not when the library is imported. */
export function rulesEngine(): Engine {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return loaded ??= require('../rules/engine');
}
