import { findings } from './harness';
import { page } from './page';
import { PAGE_EXCEPTIONS } from './page-exceptions';
import { VERSIONS_BETWEEN } from '../../e2e/harness/build/programs';
import { claimsOf } from '../../e2e/linter/oracle/manifests/server-claim';
import { pages } from '../../scripts/docs/rule-page';
import { severityRangeOf } from '../../scripts/docs/rule-severities';
import { RULES } from '../../src/rules';
import { DNS_RULES } from '../../src/rules/dns';
import type { Rule } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';
import { PROVED_MINORS } from '../../src/rules/runner/target';
import { unannouncedRisks } from '../check/applied-fixes';
import { sample } from '../sample';

/** Pages about cluster DNS are held to more by the tests of their rules. */
const withPage = RULES.filter((rule) => pages().includes(rule.id) && !DNS_RULES.includes(rule)).map(
  (rule): [id: string, rule: Rule] => [rule.id, rule],
);

const VERSIONS = PROVED_MINORS.map((minor) => `1.${minor}`);
const NEXT_VERSIONS = [VERSIONS[0], `1.${PROVED_MINORS[1] + 1}`];

describe.each(sample(withPage, 25))('the documentation page of the rule %s', (id, rule) => {
  const { incorrect, correct } = page(id);
  const { others = [], minor = 28, clusterDomain = 'cluster.local' } = PAGE_EXCEPTIONS.get(id) ?? {};

  test('has an incorrect example that is reported only by this rule and by the rules listed as exceptions for the page', () => {
    const found = judge(incorrect.objects, RULES, { minor, clusterDomain }).map(({ finding }) => finding);
    expect([...new Set(found.map(({ ruleId }) => ruleId))].sort()).toEqual([id, ...others].sort());
    const own = found.filter(({ ruleId }) => ruleId === id);
    expect(findings(rule, [...incorrect.objects], minor, clusterDomain)).toEqual(own);
    for (const { severity } of own) expect(severityRangeOf(rule).severities).toContain(severity);
  });

  test('suggests no edit that diff would stop, unless the fix says what to do for an existing object', () => {
    expect(unannouncedRisks(incorrect.yaml, { minor, clusterDomain }).risks).toEqual([]);
  });

  test('has a correct example that no rule reports', () => {
    expect(
      judge(correct.objects, RULES, { minor, clusterDomain }).map(
        ({ finding: { ruleId, message } }) => `${ruleId}: ${message}`,
      ),
    ).toEqual([]);
  });

  const claims = [...claimsOf(incorrect.outcomes, VERSIONS, VERSIONS_BETWEEN)];
  test.each(claims)(
    "says that Kubernetes %s rejects the incorrect example if, and only if, the rule's finding cannot be acknowledged",
    (version, { verdict }) => {
      const own = findings(rule, [...incorrect.objects], Number(version.split('.')[1]), clusterDomain);
      if (own.length > 0) expect(own.some(({ acknowledgeable }) => !acknowledgeable)).toBe(verdict.kind === 'rejected');
    },
  );

  test('states the outcome of both examples for a range of versions that includes the next Kubernetes release', () => {
    for (const { outcomes } of [incorrect, correct]) expect(() => claimsOf(outcomes, NEXT_VERSIONS)).not.toThrow();
  });

  test('gives the outcome of both examples for each tested Kubernetes version, and none rejects the correct example', () => {
    expect([...claimsOf(incorrect.outcomes).keys()].sort()).toEqual(VERSIONS);
    expect([...claimsOf(correct.outcomes).keys()].sort()).toEqual(VERSIONS);
    expect(correct.outcomes.filter(({ kind }) => kind !== 'runs' && kind !== 'accepted')).toEqual([]);
  });
});

test('the list of exceptions to the tests of rule pages (PAGE_EXCEPTIONS) names only rules that have a page', () => {
  expect([...PAGE_EXCEPTIONS.keys()].filter((id) => !withPage.some(([known]) => known === id))).toEqual([]);
});
