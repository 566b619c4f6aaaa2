import type { Report } from './report';
import { scalarLength } from './scalar-length';
import type { Finding } from '../../rules/finding';

/** Matches the alternative YAML lines in a fix, if what follows them asks for no further change. */
const LINES = /(?<=^|^write |^set | or )([\w./-]+): ("[^"]*"|\[[^\]]*\]|\{.*\}|[^\s,;]+)(?=$|,? or |( instead\b)| with | before | to | on the | \()/g;
/** A longer line, such as minified JSON, is unreadable. */
const LONGEST = 200;
const QUOTED = /^put it in quotes: (".*")$/;
const KEY = /^did you mean ([\w-]+)\?/;
const WORD = /^write ([^\s,]+)(?:$|, which )/;
const CHILDREN = /^\s*(?:#.*)?$/;

/** The corrected source line, or the line to add. Undefined if the fix needs more than one line, or the layout of the source does not allow it. */
export function correctedLine(finding: Finding, { lineOf }: Pick<Report, 'lineOf'>): string | undefined {
  const { column = 1, fix } = finding;
  const source = lineOf(finding);
  if (source.trim() === '' || source.length > LONGEST) return undefined;
  const place = { before: source.slice(0, column - 1), rest: source.slice(column - 1) };
  const quoted = QUOTED.exec(fix)?.[1];
  if (quoted !== undefined) return replaced(place, quoted);
  const key = lastKey(finding.path);
  const meant = KEY.exec(fix)?.[1];
  if (meant !== undefined) return key === undefined ? undefined : renamed(place, key, meant);
  const lines = [...fix.matchAll(LINES)];
  if (lines.length === 0) return otherWord(source, finding);
  if (key === undefined) return undefined;
  const [, name, value, instead] = lines.find(([, each]) => each === key) ?? lines[0];
  const scalar = new RegExp(`(^|[\\s{,])(["']?)${escaped(key)}\\2:\\s+$`).exec(place.before);
  if (scalar !== null && (name === key || instead !== undefined)) {
    const before = name === key ? place.before : `${place.before.slice(0, scalar.index)}${scalar[1]}${name}: `;
    return replaced({ before, rest: place.rest }, recased(place.rest, fix) ?? value);
  }
  return scalar === null ? added(finding, lineOf, place.rest, { name, value }) : undefined;
}

interface Place {
  readonly before: string;
  readonly rest: string;
}

/** Among the values that a fix offers, the one that differs from the written one by case alone. */
function recased(rest: string, fix: string): string | undefined {
  const written = rest.slice(0, scalarLength(rest)).replace(/["']/g, '');
  return fix.match(/\b[A-Z]\w*/g)?.find((word) => word !== written && word.toLowerCase() === written.toLowerCase());
}

function replaced({ before, rest }: Place, value: string): string | undefined {
  const length = scalarLength(rest);
  return length === 0 ? undefined : `${before}${value}${rest.slice(length)}`;
}

function renamed({ before, rest }: Place, from: string, to: string): string | undefined {
  if (rest.startsWith(`${from}:`)) return `${before}${to}${rest.slice(from.length)}`;
  const at = before.lastIndexOf(`${from}:`);
  return at < 0 || /[\w-]$/.test(before.slice(0, at)) ? undefined : `${before.slice(0, at)}${to}${before.slice(at + from.length)}${rest}`;
}

/** Replaces one word of the line: the one that the message begins with. */
function otherWord(source: string, { message, fix }: Finding): string | undefined {
  const word = WORD.exec(fix)?.[1];
  const wrong = /^"([^"]+)"/.exec(message)?.[1];
  if (word === undefined || wrong === undefined) return undefined;
  const parts = source.split(wrong);
  // Other members of a list may be wrong in the same way, each under a different name.
  const isAlone = source.split(wrong.slice(Math.max(wrong.indexOf('.'), 0))).length === 2;
  return parts.length === 2 && isAlone ? parts.join(word) : undefined;
}

/** A line for what is not written yet, below the key that the finding points at, as its other lines are indented. */
function added(finding: Finding, lineOf: Report['lineOf'], rest: string, { name, value }: { readonly name: string; readonly value: string }): string | undefined {
  const { column = 1, line = 1, path } = finding;
  const parent = /^(["']?)([\w./-]+)\1:/.exec(rest);
  if (parent === null || parent[2] === name || !CHILDREN.test(rest.slice(parent[0].length)) || !path.split('.').slice(-2).includes(parent[2])) return undefined;
  const next = lineOf({ ...finding, line: line + 1 });
  const indent = /^ */.exec(next)![0];
  return indent.length >= column && /^["'\w]/.test(next.slice(indent.length)) ? `${indent}${name}: ${value}` : undefined;
}

function lastKey(path: string): string | undefined {
  const found = /(?:^|\.)([A-Za-z_]\w*)$|\["([^"]+)"\]$/.exec(path);
  return found?.[1] ?? found?.[2];
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&');
}
