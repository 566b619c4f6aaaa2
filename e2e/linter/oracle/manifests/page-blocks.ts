import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { parse, parseAllDocuments } from 'yaml';

/** One entry of the comment `outcomes` on a page. Each oracle knows its own kinds, and the keys that they need. */
export interface Outcome {
  readonly kind: string;
  readonly [key: string]: unknown;
}

/** The example on a rule's page before or after its fix, with what Kubernetes or CoreDNS does with it. */
export interface PageBlock {
  readonly id: string;
  readonly heading: 'Incorrect' | 'Correct';
  readonly file: string;
  /** The line of the outcomes in the page, starting at 1. */
  readonly line: number;
  readonly yaml: string;
  readonly outcomes: readonly Outcome[];
}

const USUAL_OUTCOMES: readonly Outcome[] = [{ kind: 'runs' }];
const OUTCOMES = /^<!-- outcomes\n([^]*?)^-->$/m;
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

  const comment = OUTCOMES.exec(text);
  if (!comment) throw new Error(`${file} has no comment that begins with "<!-- outcomes"`);
  const { before, after = USUAL_OUTCOMES, ...others } = parse(comment[1]) ?? {};
  if (!Array.isArray(before) || !Array.isArray(after) || Object.keys(others).length > 0) {
    throw new Error(`${file}: the outcomes must be a list named "before", and optionally one named "after"`);
  }
  const line = lineAt(comment.index, text);
  return [
    { id, heading: 'Incorrect', file, line, yaml: without('+', lines), outcomes: before },
    { id, heading: 'Correct', file, line, yaml: without('-', lines), outcomes: after },
  ];
}

function without(mark: '+' | '-', lines: readonly string[]): string {
  const kept = lines.filter((line) => !line.startsWith(mark));
  return kept.map((line) => `${withLongTexts(line.replace(MARK, ''))}\n`).join('');
}

/** A page about a limit writes `<300 KiB of SQL>` in the place of a text of that size. */
function withLongTexts(line: string): string {
  return line.replace(/<(\d+) KiB of \w+>/, (_, kibibytes) => 'x'.repeat(Number(kibibytes) * 1024));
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
