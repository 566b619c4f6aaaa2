// Finds the end of a value in text that may have syntax errors. When in doubt, the longer value is chosen.
import { isLiteral, isOrdinaryValue } from './names';
import type { Span } from './spans';

/** A string in double quotes, in single quotes, or in escaped quotes inside another string. */
const QUOTED = /(")((?:[^"\\\n]|\\.)*)"(?=$|[\s,;)\]}'\\/>])|(')((?:[^'\n]|'')*)'(?=$|[\s,;)\]}"\\/>])|(\\")(.*?)\\"/y;
const WORD = /(?:\\ |\S)*/y;
/** Trailing punctuation that closes the string, list or statement around a word. */
const CLOSING = /["'][\]},;]{0,9}$|;$/;
const FLOW_SCALAR = /.*?(?=,\s|,"|\}[\s,\]}]|\}?$)/my;
const ENCLOSED =
  /[rb]?(?<quotes>"""|''')|<<[-~]?["']?(?<label>[A-Z_]{2,40})["']?(?=\r?\n)|(?<list>[[(](?=\s*["'#]|[ \t]*\r?\n))/y;
const LIST_ITEMS = /(?:"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|#.*|[^\])])*/y;
const REST_OF_LINE = /.*/y;
const NEXT_LINE = /[\r\n]+([ \t]*).*/y;

function matchAt(pattern: RegExp, text: string, start: number): RegExpExecArray | null {
  pattern.lastIndex = start;
  return pattern.exec(text);
}

function spanAt(pattern: RegExp, text: string, start: number): Span {
  return { start, end: start + (matchAt(pattern, text, start)?.[0].length ?? 0) };
}

/** The content of the quoted string that begins at `start`, or undefined if none begins there. */
function quotedAt(text: string, start: number): Span | undefined {
  const match = matchAt(QUOTED, text, start);
  if (match === null) return undefined;
  const quote = match[1] ?? match[3] ?? match[5];
  return { start: start + quote.length, end: start + match[0].length - quote.length };
}

/** A quoted value, or the rest of the line. */
export function lineAt(text: string, start: number): Span {
  return quotedAt(text, start) ?? spanAt(REST_OF_LINE, text, start);
}

/** The command word or YAML list item that begins at `start`. */
export function wordAt(text: string, start: number): Span {
  const itemColumn = text.startsWith('- ', start - 2) ? columnOfKey(text, start - 2) : undefined;
  if (itemColumn !== undefined) return blockScalarAt(text, start, itemColumn);
  if (/^\\?["']/.test(text.slice(start, start + 2))) return lineAt(text, start);
  const word = matchAt(WORD, text, start)?.[0] ?? '';
  return { start, end: start + word.replace(CLOSING, '').length };
}

/** The value that begins at `start` in a flow mapping such as `{ a: b }`. */
export function flowScalarAt(text: string, start: number): Span {
  return quotedAt(text, start) ?? spanAt(FLOW_SCALAR, text, start);
}

/** A value of YAML, with the lines below it that are indented more than its key. */
export function blockScalarAt(text: string, start: number, keyColumn: number): Span {
  const quoted = quotedAt(text, start);
  if (quoted !== undefined) return quoted;
  let { end } = spanAt(REST_OF_LINE, text, start);
  // The items of a list need not be indented more than its key.
  const mayBeList = end === start;
  const belongs = ([line, { length }]: RegExpExecArray): boolean =>
    length > keyColumn || (mayBeList && length === keyColumn && line.trimStart().startsWith('- '));
  for (let next = matchAt(NEXT_LINE, text, end); next !== null && belongs(next); next = matchAt(NEXT_LINE, text, end)) {
    end += next[0].length;
  }
  return { start, end };
}

/** The column of a key, or undefined if anything but indentation, dashes and quotes precedes it on its line. */
export function columnOfKey(text: string, start: number): number | undefined {
  let at = start;
  while (at > 0 && ' \t\u00a0-"\''.includes(text[at - 1])) at--;
  return at === 0 || text[at - 1] === '\n' ? start - at : undefined;
}

/** The value of a YAML or JSON key, in block or flow style. */
export function scalarAt(text: string, start: number, keyStart: number): Span {
  const column = columnOfKey(text, keyStart);
  return column === undefined ? flowScalarAt(text, start) : blockScalarAt(text, start, column);
}

/** The span of the value of a secret name, unless that value is an ordinary one such as `enabled`. */
export function unlessOrdinary(name: string, text: string, value: Span | undefined): Span | undefined {
  return value && isOrdinaryValue(name, text.slice(value.start, value.end)) ? undefined : value;
}

/** The content of a value that may span lines: in triple quotes, a here-document, or a list in brackets. */
export function enclosedAt(text: string, start: number): Span | undefined {
  const match = matchAt(ENCLOSED, text, start);
  if (match === null) return undefined;
  const { quotes, label, list } = match.groups!;
  const from = start + match[0].length;
  if (list !== undefined) return spanAt(LIST_ITEMS, text, from);
  const end = text.indexOf(quotes ?? label, from);
  return { start: from, end: end < 0 ? text.length : end };
}

/** The literal value for each match of a global pattern. The search resumes after each value, to read nothing twice. */
export function valuesAfter(
  before: RegExp,
  text: string,
  valueOf: (match: RegExpExecArray) => Span | undefined,
): Span[] {
  const spans: Span[] = [];
  before.lastIndex = 0;
  for (let match = before.exec(text); match !== null; match = before.exec(text)) {
    const span = valueOf(match);
    if (span === undefined) continue;
    if (isLiteral(text.slice(span.start, span.end))) spans.push(span);
    before.lastIndex = Math.max(before.lastIndex, span.end);
  }
  return spans;
}
