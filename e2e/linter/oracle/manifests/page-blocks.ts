import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';

/** The example on a rule's page before or after its fix, with the page's statement about what Kubernetes does. */
export interface PageBlock {
  readonly id: string;
  readonly heading: 'Incorrect' | 'Correct';
  readonly file: string;
  /** The line of the statement in the page, starting at 1. */
  readonly line: number;
  readonly yaml: string;
  readonly statement: string;
}

const USUAL_STATEMENT = 'Kubernetes accepts it and runs its pods';
const DIFF = /^```diff\n([^]*?)\n```$/gm;
/** Each line of the diff begins with a mark and a space, unless it is empty. */
const MARK = /^[-+ ] |^[-+]?$/;

/** The incorrect and the correct manifest of a page, which are the two sides of its diff. */
export function blocksOf(id: string, file: string, text: string): PageBlock[] {
  const diffs = [...text.matchAll(DIFF)];
  if (diffs.length !== 1) throw new Error(`${file} needs one diff block, but it has ${diffs.length}`);
  const lines = diffs[0][1].split('\n');
  const unmarked = lines.find((line) => !MARK.test(line));
  if (unmarked) throw new Error(`${file}: "${unmarked}" must begin with "- ", "+ " or two spaces`);

  const before = statementAfter('Before the fix:', text);
  if (!before) throw new Error(`${file} has no text block after "Before the fix:"`);
  const after = statementAfter('After the fix:', text) ?? {
    line: lineAt(diffs[0].index, text),
    statement: USUAL_STATEMENT,
  };
  return [
    { id, heading: 'Incorrect', file, yaml: without('+', lines), ...before },
    { id, heading: 'Correct', file, yaml: without('-', lines), ...after },
  ];
}

function without(mark: '+' | '-', lines: readonly string[]): string {
  const kept = lines.filter((line) => !line.startsWith(mark));
  return kept.map((line) => `${line.replace(MARK, '')}\n`).join('');
}

function statementAfter(label: string, text: string): Pick<PageBlock, 'line' | 'statement'> | undefined {
  const opening = `\n${label}\n\n\`\`\`text\n`;
  if (!text.includes(opening)) return undefined;
  const start = text.indexOf(opening) + opening.length;
  return { line: lineAt(start, text), statement: text.slice(start, text.indexOf('\n```', start)) };
}

function lineAt(offset: number, text: string): number {
  return text.slice(0, offset).split('\n').length;
}

/** Parses the documents of an example, and throws if it is not valid YAML. */
export function objectsOf({ yaml }: PageBlock): any[] {
  return parseAllDocuments(yaml).map((document) => {
    if (document.errors.length > 0) throw document.errors[0];
    return document.toJS();
  });
}

/** The pages in a folder whose rule ids are wanted. */
export function pagesIn(folder: string, wanted: (id: string) => boolean): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .map((name) => name.slice(0, -'.md'.length))
    .filter(wanted)
    .sort();
}

export function readBlocks(folder: string, id: string): PageBlock[] {
  const file = join(folder, `${id}.md`);
  return blocksOf(id, file, readFileSync(file, 'utf8'));
}
