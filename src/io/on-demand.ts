/* eslint-disable @typescript-eslint/no-require-imports -- an import would load this module with the library */
import type * as StatedVersion from './stated-version';

// Loading modules is a large part of a small synth, and most apps read no YAML.
export const versionReader = (): typeof StatedVersion => require('./stated-version');
