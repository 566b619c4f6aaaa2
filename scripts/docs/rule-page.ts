import { existsSync, readFileSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import type { Rule } from '../../src/rules/rule';
import { PROVED_MINORS } from '../../src/rules/runner/target';

const FOLDER = join(resolve(__dirname, '../..'), 'docs/rules');

/** Headings of a page, in order. */
export const SECTIONS = ['Why', 'Incorrect', 'Correct', 'When to turn it off', 'Source'];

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

/** Whether a finding of the rule may carry a severity or a verdict of its own. */
export function differs(rule: Rule, field: 'severity' | 'rejected'): boolean {
  const rows = rule.constraints ?? [];
  // Every version rejects a value of the wrong type.
  const byType = field === 'rejected' && !rule.rejected?.(PROVED_MINORS[0]);
  if (rows.some((row) => row[field] !== undefined || (byType && row.anyType))) return true;
  const functions = [rule.set, rule.all, rule.mismatch, ...rows.map((row) => 'faults' in row && row.faults)];
  return new RegExp(`\\b${field}\\b`).test(functions.join(' '));
}

/** The page with the heading, the first sentence and the source of its rule. The rest is written by hand. */
export function withRule(page: string, rule: Rule): string {
  const { id, severity, title, source } = rule;
  const varies = differs(rule, 'severity') ? ', unless the finding says otherwise' : '';
  const head = [
    '<!-- Head and source are written by scripts/docs/rule-list.ts from src/rules; the rest by hand. -->',
    '',
    `# ${id}`,
    '',
    `This rule checks that ${title.replace(/</g, '&lt;')}. Its severity is **${severity}**${varies}.`,
  ].join('\n');
  const body = page.slice(page.indexOf('\n## Why\n'), page.indexOf('\n## Source\n'));
  return `${head}\n${body}\n## Source\n\n${source.replace(/</g, '&lt;')}\n`;
}
