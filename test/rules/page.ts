import { findings, parse } from './harness';
import { blocksOf, type Outcome, type PageBlock } from '../../e2e/linter/oracle/manifests/page-blocks';
import { readPage, SECTIONS } from '../../scripts/docs/rule-page';
import { RULES } from '../../src/rules';
import type { Finding } from '../../src/rules/finding';
import type { Rule } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';

/** The page of a rule: its YAML, and what it says that CoreDNS makes of it. */
export interface Page {
  readonly incorrect: Example;
  readonly correct: Example;
  /** The paragraph that tells the reader what happens, as one line. */
  readonly result: string;
  readonly headings: readonly string[];
  readonly source: string;
}

export interface Example {
  readonly yaml: string;
  readonly objects: readonly any[];
  readonly outcomes: readonly Outcome[];
}

/** The page of a rule in docs/rules. */
export function page(id: string): Page {
  const text = readPage(id);
  const section = (name: string) => text.split(/^## /m).find((part) => part.startsWith(`${name}\n`)) ?? '';
  const [incorrect, correct] = blocksOf(id, `${id}.md`, text).map(example);
  return {
    incorrect,
    correct,
    result: /^Without the fix, [^]*?(?=\n\n)/m.exec(text)?.[0].replaceAll('\n', ' ') ?? '',
    headings: [...text.matchAll(/^## (.+)$/gm)].map(([, heading]) => heading),
    source: section('Source').slice('Source\n\n'.length).trim(),
  };
}

function example({ yaml, outcomes }: PageBlock): Example {
  let objects: any[] | undefined;
  return {
    yaml,
    get objects() {
      return (objects ??= parse(yaml));
    },
    outcomes,
  };
}

/** Laws that every page keeps; a rule's test calls it, then says what else holds. */
export function holdsForPage(rule: Rule, expected: Partial<Finding>): void {
  const read = page(rule.id);

  test('reports the incorrect example of its documentation page, which no other rule reports', () => {
    const found = judge(read.incorrect.objects, RULES, { minor: 28, clusterDomain: 'cluster.local' }).map(
      ({ finding }) => finding,
    );
    expect(found).toEqual([
      expect.objectContaining({
        ruleId: rule.id,
        severity: rule.severity,
        kind: 'ConfigMap',
        acknowledgeable: true,
        ...expected,
      }),
    ]);
    expect(findings(rule, [...read.incorrect.objects])).toEqual(found);
  });

  test('has a correct example on its documentation page that no rule reports', () => {
    expect(judge(read.correct.objects, RULES, { minor: 28, clusterDomain: 'cluster.local' })).toEqual([]);
  });

  test('has a documentation page with all the standard sections in order', () => {
    expect(read.headings).toEqual(SECTIONS);
  });
}

/** What one rule says of a Corefile in the ConfigMap `coredns`. */
export function ofCorefile(rule: Rule, text: string): Finding[] {
  return ofKeys(rule, 'coredns', { Corefile: text });
}

/** What one rule says of a ConfigMap with these texts. */
export function ofKeys(rule: Rule, name: string, data: Record<string, string>): Finding[] {
  return findings(rule, [configMap(name, data)]);
}

/** A ConfigMap of cluster DNS. */
export function configMap(
  name: string,
  data: Record<string, unknown>,
  namespace: string | undefined = 'kube-system',
): any {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data };
}

/** kubeadm's server block with these lines in place of its cache. */
export function corefile(cache: string, ttl = 30): string {
  return `.:53 {\n  errors\n  kubernetes cluster.local in-addr.arpa {\n    ttl ${ttl}\n  }\n${cache}\n  forward . /etc/resolv.conf\n}\n`;
}

/** Message by message, the place in front taken off. */
export function places(found: readonly Finding[]): string[] {
  return found.map(({ message }) => /^line \d+, column \d+/.exec(message)![0]);
}
