import { readFileSync } from 'fs';
import { resolve } from 'path';

/** A page of the manual, with the text that it should have. */
export type Guide = readonly [path: string, text: string];

/** The text with new content between `<!-- mark -->` and `<!-- /mark -->`. */
export function withSection(text: string, mark: string, content: string): string {
  const [open, close] = [`<!-- ${mark} -->`, `<!-- /${mark} -->`];
  const [start, end] = [text.indexOf(open), text.indexOf(close)];
  if (start < 0 || end < start) {
    throw new Error(`the guide has no place for the table: write ${open} and ${close} there`);
  }
  return `${text.slice(0, start)}${open}\n${content}${text.slice(end)}`;
}

/** Reads a page, given relative to docs/guides, and replaces its marked section. Writes nothing. */
export function guideWith(name: string, mark: string, content: string): Guide {
  const path = resolve(__dirname, '../../../docs/guides', name);
  return [path, withSection(readFileSync(path, 'utf8'), mark, content)];
}

export function markdownTable(head: readonly string[], rows: ReadonlyArray<readonly string[]>): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |\n`;
  return `${line(head)}|${'---|'.repeat(head.length)}\n${rows.map(line).join('')}`;
}
