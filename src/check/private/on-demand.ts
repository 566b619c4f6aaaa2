/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type * as Checker from '../engine';

/** Loads the checker and its YAML libraries at the first use, because loading modules is a large part of a small synth. */
export const checker = (): typeof Checker => require('../engine');
