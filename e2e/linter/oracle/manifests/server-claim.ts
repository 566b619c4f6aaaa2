import { FORMS } from './forms';
import { Form } from './forms/form';
import { checkKeys, OutcomeKeys } from './outcome-keys';
import type { Outcome } from './page-blocks';
import { VERSIONS } from './versions';

/** What Kubernetes does with the objects of an example. */
export type Verdict =
  | { readonly kind: 'rejected'; readonly text: string }
  | { readonly kind: 'accepted' }
  | { readonly kind: 'runs' }
  | {
      readonly kind: 'stops';
      readonly pods: number;
      readonly of?: number;
      readonly set?: string;
      readonly event?: string;
    }
  | { readonly kind: 'crashes'; readonly text: string };

/** An observation that a page claims once the pods run, and the test for it. */
export interface Seen {
  readonly text: string;
  readonly form: Form;
  readonly words: readonly string[];
}

/** What a page claims for one Kubernetes version. */
export interface ServerClaim {
  readonly verdict: Verdict;
  readonly seen: readonly Seen[];
  /** What the test cluster lacks to show the failure, such as a real kubelet. */
  readonly needs?: string;
}

const KEYS: Readonly<Record<Verdict['kind'], OutcomeKeys>> = {
  rejected: { required: ['text'] },
  accepted: { optional: ['seen', 'needs'] },
  runs: { optional: ['seen', 'needs'] },
  stops: { required: ['pods'], optional: ['of', 'set', 'event'] },
  crashes: { required: ['text'] },
};

const minorOf = (version: string): number => Number(version.split('.')[1]);

/**
 * Reads the outcomes of an example. Each is about every version, unless it has `version` or `since`. Throws if one
 * cannot be proved with these versions.
 *
 * @param required the versions that must have a verdict
 * @param optional further versions, which get a claim only if an outcome covers them
 */
export function claimsOf(
  outcomes: readonly Outcome[],
  required: readonly string[] = VERSIONS,
  optional: readonly string[] = [],
): Map<string, ServerClaim> {
  const claims = new Map<string, ServerClaim>();
  for (const { version: only, since, ...outcome } of outcomes) {
    const isCovered = (version: string): boolean => {
      if (only !== undefined) return version === only;
      return since === undefined || minorOf(version) >= minorOf(String(since));
    };
    if (!required.some(isCovered)) throw new Error(`Kubernetes ${only ?? since} is not tested`);
    for (const version of [...required, ...optional].filter(isCovered)) {
      if (claims.has(version)) throw new Error(`Kubernetes ${version} has two outcomes`);
      claims.set(version, claimOf(outcome));
    }
  }
  const missing = required.filter((version) => !claims.has(version));
  if (missing.length > 0) throw new Error(`nothing is said of Kubernetes ${missing.join(' and ')}`);
  return claims;
}

function claimOf(outcome: Outcome): ServerClaim {
  checkKeys(outcome, KEYS);
  const { seen = [], needs, ...verdict } = outcome as Verdict & { seen?: string[]; needs?: string };
  return { verdict, seen: seen.map(seenOf), needs };
}

function seenOf(text: string): Seen {
  for (const form of FORMS) {
    const match = form.pattern.exec(text);
    if (match) return { text, form, words: match.slice(1) };
  }
  throw new Error(`nothing proves "${text}": write one of the forms of e2e/linter/oracle/manifests/forms`);
}
