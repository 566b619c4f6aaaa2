import { FORMS } from './forms';
import { Form } from './forms/form';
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
  /** The part of the claim that the API alone cannot show, with the component that it needs, such as a kubelet. */
  readonly beyond?: string;
}

const VERDICTS: ReadonlyArray<readonly [RegExp, (words: string[]) => Partial<ServerClaim>]> = [
  [/^rejects? it: (.+)$/, ([text]) => ({ verdict: { kind: 'rejected', text } })],
  [/^accepts? it$/, () => ({ verdict: { kind: 'accepted' } })],
  [
    /^accepts? it and crash(?:es)? kube-controller-manager: (.+)$/,
    ([text]) => ({ verdict: { kind: 'crashes', text } }),
  ],
  [/^accepts? it and runs? its pods$/, () => ({ verdict: { kind: 'runs' } })],
  [/^accepts? it and runs? its pods, but (.+)$/, ([text]) => ({ verdict: { kind: 'runs' }, seen: [seenOf(text)] })],
  [
    /^accepts? it and runs? its pods; (the failure needs (?:a|an|the)? ?[^:]+: .+)$/,
    ([beyond]) => ({ verdict: { kind: 'runs' }, beyond }),
  ],
  [
    /^accepts? it; (the failure needs (?:a|an|the)? ?[^:]+: .+)$/,
    ([beyond]) => ({ verdict: { kind: 'accepted' }, beyond }),
  ],
  [/^accepts? it, but (.+)$/, ([text]) => ({ verdict: { kind: 'accepted' }, seen: [seenOf(text)] })],
  [
    /^accepts? it and creates? no pod(?: of StatefulSet ([^\s:]+))?(?:: (.+))?$/,
    ([set, event]) => ({ verdict: { kind: 'stops', pods: 0, set, event } }),
  ],
  [
    /^accepts? it and creates? only (\d+) of (\d+) pods(?: of StatefulSet ([^\s:]+))?(?:: (.+))?$/,
    ([pods, of, set, event]) => ({ verdict: { kind: 'stops', pods: Number(pods), of: Number(of), set, event } }),
  ],
];

const LINE = /^Kubernetes (?:(1\.\d+) (and later )?)?(.+)$/;
const THEN = /^then: (.+)$/;

const minorOf = (version: string): number => Number(version.split('.')[1]);

/**
 * Reads the statement below an example. A line is about every version, unless it names one ("Kubernetes 1.28 …") or the
 * first of several ("Kubernetes 1.34 and later …"). Throws if a line cannot be proved with these versions.
 *
 * @param required the versions that must have a verdict
 * @param optional further versions, which get a claim only if a line covers them
 */
export function claimsOf(
  statement: string,
  required: readonly string[] = VERSIONS,
  optional: readonly string[] = [],
): Map<string, ServerClaim> {
  const claims = new Map<string, ServerClaim>();
  for (const line of statement.trim().split('\n')) {
    const [, named, andLater, sentence] = LINE.exec(line) ?? refuse(line);
    const isCovered = (version: string): boolean => {
      if (named === undefined) return true;
      return andLater ? minorOf(version) >= minorOf(named) : version === named;
    };
    if (!required.some(isCovered)) refuse(line);
    for (const version of [...required, ...optional].filter(isCovered)) {
      claims.set(version, withLine(claims.get(version), version, line, sentence));
    }
  }
  const missing = required.filter((version) => !claims.has(version));
  if (missing.length > 0) throw new Error(`nothing is said of Kubernetes ${missing.join(' and ')}`);
  return claims;
}

function withLine(known: ServerClaim | undefined, version: string, line: string, sentence: string): ServerClaim {
  const then = THEN.exec(sentence);
  if (then && !known) throw new Error(`"${line}" comes before the verdict of Kubernetes ${version}`);
  if (then) return { ...known!, seen: [...known!.seen, seenOf(then[1])] };
  if (known) {
    throw new Error(
      `Kubernetes ${version} has two verdicts; write what is seen afterwards as "Kubernetes ${version} then: …"`,
    );
  }
  for (const [form, read] of VERDICTS) {
    const match = form.exec(sentence);
    if (match) return { seen: [], verdict: { kind: 'accepted' }, ...read(match.slice(1)) };
  }
  return refuse(line);
}

function seenOf(text: string): Seen {
  for (const form of FORMS) {
    const match = form.pattern.exec(text);
    if (match) return { text, form, words: match.slice(1) };
  }
  throw new Error(`nothing proves "${text}": write one of the forms of e2e/linter/oracle/manifests/forms`);
}

function refuse(line: string): never {
  throw new Error(
    `nothing proves "${line}": write one of the sentences of e2e/linter/oracle/manifests/server-claim.ts`,
  );
}
