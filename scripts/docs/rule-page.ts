import { existsSync, readFileSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import { constructSeveritiesOf } from './construct-severities';
import { severityRangeOf } from './rule-severities';
import { type Rule, SEVERITIES, type Severity } from '../../src/rules/rule';
import { PROVED_MINORS } from '../../src/rules/runner/target';

const FOLDER = join(resolve(__dirname, '../..'), 'docs/rules');

/** Headings of a page, in order. */
export const SECTIONS = ['Why', 'Example', 'When to turn it off', 'Source'];

/** Ids of the rules that have a page. */
export function pages(): string[] {
  return existsSync(FOLDER)
    ? readdirSync(FOLDER)
        .filter((name) => name.endsWith('.md'))
        .map((name) => name.slice(0, -'.md'.length))
        .sort()
    : [];
}

export function pageFile(id: string): string {
  return join(FOLDER, `${id}.md`);
}

export function readPage(id: string): string {
  return readFileSync(pageFile(id), 'utf8');
}

/** Whether the API server may reject some findings of the rule and accept others. */
export function hasOwnVerdicts(rule: Rule): boolean {
  const rows = rule.constraints ?? [];
  // Every version rejects a value of the wrong type.
  const byType = !rule.rejected?.(PROVED_MINORS[0]);
  if (rows.some((row) => row.rejected !== undefined || (byType && row.anyType))) return true;
  const functions = [rule.set, rule.all, rule.mismatch, ...rows.map((row) => 'faults' in row && row.faults)];
  return /\brejected\b/.test(functions.join(' '));
}

function inBold(severities: readonly Severity[]): string {
  const bold = severities.map((severity) => `**${severity}**`);
  return bold.length === 1 ? bold[0] : `${bold.slice(0, -1).join(', ')} or ${bold.at(-1)}`;
}

/** The rule whose warning the step `declared-claim` turns into an error. */
const RAISED_FOR_CONSTRUCTS = 'vct-unmounted';

/** What a synth reports differently from `check`. */
function synthSentences(rule: Rule): string[] {
  if (rule.id === RAISED_FOR_CONSTRUCTS) return ['If a construct declares the template, the severity is **error**.'];
  const ofProps = constructSeveritiesOf(rule.id);
  if (ofProps.length === 0 || ofProps.join() === severityRangeOf(rule).severities.join()) return [];
  const consequence = ofProps.includes('error') ? ' An error fails the synth.' : '';
  return [`If a construct finds this problem in its props, the severity is ${inBold(ofProps)}.${consequence}`];
}

/** The severities that `check` or a construct can give the findings of a rule, the most severe first. */
export function allSeveritiesOf(rule: Rule): Severity[] {
  const possible = [...severityRangeOf(rule).severities, ...constructSeveritiesOf(rule.id)];
  if (rule.id === RAISED_FOR_CONSTRUCTS) possible.push('error');
  return SEVERITIES.filter((severity) => possible.includes(severity));
}

/** The sentences that say which severities the rule can have. */
function severitySentences(rule: Rule): string {
  const { severities, mayLackProof, mayMissObject } = severityRangeOf(rule);
  return [
    `Its severity is ${inBold(severities)}.`,
    ...(mayLackProof
      ? ['Outside the constructs of this library, an error needs [proof](../reference/check.md#an-error-needs-proof).']
      : []),
    ...(mayMissObject ? ['With `--closed-world`, a missing object is an **error**.'] : []),
    ...synthSentences(rule),
  ].join('\n');
}

/** Keeps Markdown from reading `<name>` as a tag. Code stays as it is, because an entity would be printed there. */
export function withoutTags(text: string): string {
  return text.replace(/`[^`]*`|</g, (match) => (match === '<' ? '&lt;' : match));
}

/** The page with the heading, the first sentence and the source of its rule. The rest is written by hand. */
export function withRule(page: string, rule: Rule): string {
  const { id, title, source } = rule;
  const head = [
    '<!-- scripts/docs/rule-list.ts generates the head and the source. -->',
    '',
    `# ${id}`,
    '',
    `This rule checks that ${withoutTags(title)}.`,
    severitySentences(rule),
  ].join('\n');
  const body = page.slice(page.indexOf('\n## Why\n'), page.indexOf('\n## Source\n'));
  return `${head}\n${body}\n## Source\n\n${withoutTags(source)}\n`;
}
