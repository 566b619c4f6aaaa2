import { FAILSAFE_SCHEMA, load } from 'js-yaml';

/** Reads every scalar as it is written, because the usual schema would read the version 1.30 as 1.3. */
export function loadAsStrings(text: string, filename?: string): unknown {
  return load(text, { schema: FAILSAFE_SCHEMA, filename });
}
