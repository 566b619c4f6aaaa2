import type { InputProblem } from './input-problem';
import { ScalarEvent, YamlEvent, isAlias, isEnd, isMapping, isScalar, scalarText, yamlEvents } from './yaml-events';
import { invisibleAt, isTechnical, nameOf, revealed } from '../../text/invisible';
import { explained } from '../../text/message';

/** The replacement for a character that could not be decoded. */
const LOST = '\ufffd';
const ODD = /[\ufffd\u00ab\u00bb\u2013\u2014\u2018-\u201f]/;
/** Keys whose values are prose or file contents. */
const TEXTS = new Set(['annotations', 'data', 'stringData', 'description']);
/** Keys whose values a shell or a program splits at spaces. */
const COMMANDS = new Set(['command', 'args', 'env']);
const SHOWN = 40;
/** Typographic quotes, and the dash that word processors substitute for the hyphens before an option. */
const TYPESET = /^["']?[\u2018-\u201f\u00ab\u00bb][!-~]*[\u2018-\u201f\u00ab\u00bb]$|^[\u2013\u2014]+-?[a-z]/i;

interface WrittenScalar {
  readonly event: ScalarEvent;
  readonly isKey: boolean;
  /** The keys on the path from the document's root to the scalar. */
  readonly keys: readonly string[];
}

/** Finds invisible characters, and those that an editor or a wrong encoding has replaced. */
export function* unexpectedCharacters(text: string): Generator<InputProblem> {
  if (!ODD.test(text) && invisibleAt(text) < 0) return;
  const read = yamlEvents(text);
  for (const written of scalars(read.text, read.events)) {
    const { valueStart: start, valueEnd: end } = written.event;
    if (start < 0) continue;
    const raw = read.text.slice(start, end);
    const lost = raw.indexOf(LOST);
    if (lost >= 0) yield undecodedCharacter(raw, lost, start);
    const hidden = invisibleAt(raw);
    if (hidden >= 0 && matters(written, raw)) yield invisibleCharacter(raw, hidden, start, written.isKey);
    else if (TYPESET.test(raw) && !written.keys.some((key) => TEXTS.has(key))) yield typographicCharacter(raw, start);
  }
}

function matters({ isKey, keys }: WrittenScalar, raw: string): boolean {
  if (!isTechnical(raw)) return false;
  return (
    isKey || (!keys.some((key) => TEXTS.has(key)) && (!/[ \n]/.test(raw) || keys.some((key) => COMMANDS.has(key))))
  );
}

function undecodedCharacter(raw: string, at: number, start: number): InputProblem {
  return {
    id: 'yaml-lost-letter',
    offset: start + at,
    message: explained(
      `${quoted(raw, at)} has a character that is invalid in the encoding of the file`,
      `the applied value has ${LOST} in its place`,
    ),
    fix: 'type the character again, and save the file as UTF-8',
  };
}

function invisibleCharacter(raw: string, at: number, start: number, isKey: boolean): InputProblem {
  return {
    id: 'yaml-odd-letter',
    offset: start + at,
    message:
      `${quoted(raw, at)} contains a ${nameOf(raw[at])}, which is invisible but which Kubernetes reads as part of ` +
      `the ${isKey ? 'key' : 'value'}`,
    fix: 'delete it, or type a space in its place',
    subjects: { invisible: { character: nameOf(raw[at]), text: quoted(raw, at) } },
  };
}

function typographicCharacter(raw: string, start: number): InputProblem {
  return {
    id: 'yaml-odd-letter',
    offset: start,
    message: `${quoted(raw, 0)} has ${/^[\u2013\u2014]/.test(raw) ? 'a typographic dash' : 'typographic quotes'}, which Kubernetes reads as part of the value`,
    fix: 'retype it with plain ASCII characters',
  };
}

/** A quoted excerpt of the line around an offset, with invisible characters escaped. */
function quoted(raw: string, at: number): string {
  const line = raw.slice(raw.lastIndexOf('\n', at) + 1).split('\n', 1)[0];
  const from = Math.max(0, at - raw.lastIndexOf('\n', at) - 1 - SHOWN / 2);
  return `"${revealed(line.slice(from, from + SHOWN).replace(/^[ \t]+/, ''))}"`;
}

/** Every scalar of a document, in its order. */
function scalars(text: string, events: readonly YamlEvent[]): WrittenScalar[] {
  const found: WrittenScalar[] = [];
  let at = 1;
  const node = (keys: readonly string[], isKey: boolean): void => {
    const event = events[at++];
    if (isScalar(event)) found.push({ event, isKey, keys });
    if (isScalar(event) || isAlias(event)) return;
    while (events[at] !== undefined && !isEnd(events[at])) {
      if (!isMapping(event)) {
        node(keys, false);
        continue;
      }
      const key = events[at];
      node(keys, true);
      node(isScalar(key) ? [...keys, scalarText(text, key)] : keys, false);
    }
    at++;
  };
  if (events.length > 1) node([], false);
  return found;
}
