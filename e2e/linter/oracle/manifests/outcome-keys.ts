import type { Outcome } from './page-blocks';

/** The keys that one kind of outcome has besides `kind`. */
export interface OutcomeKeys {
  readonly required?: readonly string[];
  readonly optional?: readonly string[];
}

/** Throws for an unknown kind and for a missing or unknown key, because a typo would leave a claim untested. */
export function checkKeys({ kind, ...values }: Outcome, byKind: Readonly<Record<string, OutcomeKeys>>): void {
  const kinds = Object.keys(byKind);
  if (!kinds.includes(kind)) throw new Error(`the kind "${kind}" is unknown: write one of ${kinds.join(', ')}`);
  const { required = [], optional = [] } = byKind[kind];
  const missing = required.find((key) => (values[key] ?? '') === '');
  if (missing) throw new Error(`the kind "${kind}" needs the key "${missing}"`);
  const unknown = Object.keys(values).find((key) => !required.includes(key) && !optional.includes(key));
  if (unknown) throw new Error(`the kind "${kind}" has no key "${unknown}"`);
}
