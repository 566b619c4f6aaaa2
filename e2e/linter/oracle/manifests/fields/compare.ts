import type { Finding } from '../../../../../src/rules/finding';

/** The result of comparing our findings with the API server's verdict. */
export type Outcome =
  | { readonly kind: 'agreed' }
  /** The API server rejects the object, but we report no error. */
  | { readonly kind: 'missed'; readonly said: string }
  /** The API server rejects the object, but all our errors can be acknowledged as if it were accepted. */
  | { readonly kind: 'understated'; readonly said: string; readonly rules: readonly string[] }
  /** We say that the API server rejects the object, but it accepts it. */
  | { readonly kind: 'wrong'; readonly rules: readonly string[] }
  /** We report an error for an object that the API server accepts, because it fails later. */
  | { readonly kind: 'stricter'; readonly rules: readonly string[] };

/**
 * @param found all findings of our rules for the objects
 * @param said the API server's error for the changed object, if it rejected it
 */
export function compare(found: readonly Finding[], said: string | undefined): Outcome {
  const errors = found.filter(({ severity }) => severity === 'error');
  const claimed = errors.filter(({ acknowledgeable }) => !acknowledgeable);
  const rules = (of: readonly Finding[]) => [...new Set(of.map(({ ruleId }) => ruleId))];
  if (said !== undefined) {
    if (claimed.length > 0) return { kind: 'agreed' };
    return errors.length > 0 ? { kind: 'understated', said, rules: rules(errors) } : { kind: 'missed', said };
  }
  if (claimed.length > 0) return { kind: 'wrong', rules: rules(claimed) };
  return errors.length > 0 ? { kind: 'stricter', rules: rules(errors) } : { kind: 'agreed' };
}
