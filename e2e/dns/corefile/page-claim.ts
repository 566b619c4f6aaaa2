import { checkKeys, OutcomeKeys } from '../../linter/oracle/manifests/outcome-keys';
import type { Outcome } from '../../linter/oracle/manifests/page-blocks';

/** What a page in docs/rules claims that CoreDNS does with a Corefile. */
export type Claim =
  | { readonly kind: 'refused'; readonly text: string }
  | { readonly kind: 'kept'; readonly seconds: number }
  | { readonly kind: 'answers'; readonly rcode: string; readonly name: string }
  | { readonly kind: 'denies-return'; readonly denied: boolean };

const KEYS: Readonly<Record<Claim['kind'], OutcomeKeys>> = {
  // CoreDNS does not start, and logs this text.
  'refused': { required: ['text'] },
  // A negative answer for a pod stays in the cache for this long.
  'kept': { required: ['seconds'] },
  'answers': { required: ['rcode', 'name'] },
  // Whether a pod that has come back still gets a negative answer.
  'denies-return': { required: ['denied'] },
};

/** Reads the outcome of an example, and throws if it cannot be tested. */
export function claimOf(outcomes: readonly Outcome[]): Claim {
  if (outcomes.length !== 1) throw new Error(`a Corefile needs one outcome, but it has ${outcomes.length}`);
  checkKeys(outcomes[0], KEYS);
  return outcomes[0] as Claim;
}
