/* eslint-disable @typescript-eslint/no-require-imports -- an import would load these modules with the library */
import type * as Changes from '../pipeline';

/** Loads the comparison and its YAML libraries at the first use, because loading modules is a large part of a small synth. */
export const changes = (): typeof Changes => require('../pipeline');
