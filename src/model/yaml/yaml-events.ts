import {
  EVENT_ALIAS,
  EVENT_MAPPING,
  EVENT_POP,
  EVENT_SCALAR,
  EVENT_SEQUENCE,
  SCALAR_STYLE_DOUBLE_QUOTED,
  SCALAR_STYLE_PLAIN,
  SCALAR_STYLE_SINGLE_QUOTED,
  YAMLException,
  getScalarValue,
  parseEvents,
} from 'js-yaml';
import { Unreadable } from './input-problem';
import { invisibleAt, nameOf, typed } from '../../text/invisible';
import { explained } from '../../text/message';

/** Far more than any object of Kubernetes has, and few enough that no reader runs out of stack. */
const MAX_DEPTH = 500;
/** Each costs a reading of the document. */
const MAX_REPAIRS = 200;

/** Ends of lines in YAML 1.1, of the same length as the one that the parser knows; pasted from the web, nobody sees them. */
const LINE_BREAKS = /[\u0085\u2028\u2029]/g;

export type YamlEvent = ReturnType<typeof parseEvents>[number];
export type ScalarEvent = Extract<YamlEvent, { valueStart: number }>;

/** Parser events with the text that they refer to. Offsets are also valid in the original text. */
export interface YamlEvents {
  readonly events: readonly YamlEvent[];
  readonly text: string;
}

/** What a document is made of, in the order of its text. */
export function yamlEvents(text: string): YamlEvents {
  try {
    return parsed(text);
  } catch (error) {
    throw new Unreadable(invisibleCause(error, text) ?? wideColon(error, text) ?? problemOf(error, text));
  }
}

/** @throws YAMLException */
function parsed(text: string): YamlEvents {
  let read = text.replace(LINE_BREAKS, '\n');
  for (let repairs = 0; ; repairs++) {
    try {
      return { events: parseEvents(withLetters(read), { maxDepth: MAX_DEPTH }), text: read };
    } catch (error) {
      const repaired = repairs < MAX_REPAIRS ? indented(read, error) : undefined;
      if (repaired === undefined) throw error;
      read = repaired;
    }
  }
}

/**
 * The text with a line of a flow collection or quoted scalar joined to the line before, where YAML 1.2 wants it indented
 * further and the YAML of kubectl does not: `]` below the key. Every offset stays what it is.
 */
function indented(text: string, error: unknown): string | undefined {
  if (!(error instanceof YAMLException) || error.reason !== 'deficient indentation' || !error.mark) return undefined;
  const end = text.lastIndexOf('\n', error.mark.position - 1);
  if (end < 0) return undefined;
  const start = text.lastIndexOf('\n', end - 1) + 1;
  const before = text.slice(start, end).replace(/(^|\s)#[^"']*$/, (comment) => ' '.repeat(comment.length));
  return `${text.slice(0, start)}${before} ${text.slice(end + 1)}`;
}

/** To kubectl a byte order mark after the first character is text, while the parser skips it at the start of a line. */
function withLetters(text: string): string {
  return text.includes('\ufeff', 1) ? text[0] + text.slice(1).replaceAll('\ufeff', '\u2060') : text;
}

// eslint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\ufffe\uffff]/;

/** So many lines before the one that cannot be read may hold the cause. */
const LINES_BEFORE = 5;

/** Blames an invisible character, if the text parses further without it. */
function invisibleCause(error: unknown, text: string): Unreadable['problem'] | undefined {
  if (invisibleAt(text) < 0) return undefined;
  const place = placeOf(error, text);
  let first: number | undefined;
  let end = text.indexOf('\n', place);
  if (end < 0) end = text.length;
  for (let i = 0; i <= LINES_BEFORE && end >= 0; i++) {
    const start = text.lastIndexOf('\n', end - 1) + 1;
    const line = text.slice(start, end);
    const at = invisibleAt(line);
    if (at >= 0 && isReadFurther(`${text.slice(0, start)}${typed(line)}${text.slice(end)}`, place)) {
      return invisible(text, start + at);
    }
    if (at >= 0) first = start + at;
    end = start - 1;
  }
  // Each line of a list may have one, and none of them is the only cause.
  return first !== undefined && isReadFurther(typed(text), place) ? invisible(text, first) : undefined;
}

/** Blames a full-width colon after a key, if the text parses further with an ASCII colon. */
function wideColon(error: unknown, text: string): Unreadable['problem'] | undefined {
  if (!text.includes('\uff1a')) return undefined;
  const place = placeOf(error, text);
  const lines = text
    .slice(0, text.indexOf('\n', place) + 1 || undefined)
    .split('\n')
    .slice(0, -1);
  const from = Math.max(0, lines.length - 1 - LINES_BEFORE);
  const start = lines.slice(0, from).reduce((sum, { length }) => sum + length + 1, 0);
  const found = /^[ \t]*(?:- +)*["']?[\w./-]+["']?(?=\uff1a)/m.exec(text.slice(start));
  const offset = found ? start + found.index + found[0].length : text.length;
  if (offset > place || !isReadFurther(`${text.slice(0, offset)}: ${text.slice(offset + 1)}`, place)) return undefined;
  return {
    id: 'yaml-syntax',
    offset,
    message: explained(
      'there is a full-width colon (U+FF1A) here, which YAML reads as ordinary text',
      'kubectl rejects the whole file',
    ),
    fix: 'replace it with : and a space',
  };
}

function invisible(text: string, offset: number): Unreadable['problem'] {
  return {
    id: 'yaml-syntax',
    offset,
    message: explained(
      `there is a ${nameOf(text[offset])} here, which is invisible and which YAML reads as text`,
      'kubectl rejects the whole file',
    ),
    fix:
      text[offset] === '\ufeff'
        ? 'delete it; concatenated files can each start with one'
        : 'delete it, or type a space in its place',
  };
}

/** Whether the repaired text parses beyond the place of the original error. */
function isReadFurther(text: string, place: number): boolean {
  try {
    parsed(text);
    return true;
  } catch (error) {
    return placeOf(error, text) > place;
  }
}

function placeOf(error: unknown, text: string): number {
  return Math.min(error instanceof YAMLException ? (error.mark?.position ?? 0) : 0, text.length);
}

function problemOf(error: unknown, text: string): Unreadable['problem'] {
  const reason = error instanceof YAMLException ? error.reason : String(error);
  const offset = placeOf(error, text);
  // The errors of js-yaml have no code; this one names the option, in the version that is bundled.
  if (reason.includes('maxDepth')) {
    return {
      id: 'yaml-syntax',
      offset,
      message: explained(
        `the document is nested more than ${MAX_DEPTH} levels deep`,
        'no Kubernetes object is that deep',
      ),
      fix: 'look for brackets that are never closed',
    };
  }
  if (CONTROL.test(text[offset] ?? '')) {
    const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
    return {
      id: 'yaml-syntax',
      offset,
      message: explained(`the control character U+${code} is not allowed in YAML`, 'kubectl rejects the whole file'),
      fix: 'delete it, or write it as an escape in double quotes',
    };
  }
  const fence = /^```.*$/m.exec(text);
  if (fence) {
    return {
      id: 'yaml-syntax',
      offset: fence.index,
      message: explained('a Markdown code fence is not valid YAML', 'kubectl rejects the whole file'),
      fix: 'delete the lines that begin with ```',
    };
  }
  const tab = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset + 1).includes('\t');
  return {
    id: 'yaml-syntax',
    offset,
    message: explained(`this is not valid YAML: ${reason}`, 'kubectl rejects the whole file'),
    fix: tab
      ? 'indent with spaces, because YAML does not allow tabs there'
      : 'correct the line, or quote the value if it is a string',
  };
}

export const isScalar = (event: YamlEvent): event is ScalarEvent => event.type === EVENT_SCALAR;
export const isMapping = (event: YamlEvent) => event.type === EVENT_MAPPING;
export const isSequence = (event: YamlEvent) => event.type === EVENT_SEQUENCE;
export const isAlias = (event: YamlEvent): event is Extract<YamlEvent, { type: typeof EVENT_ALIAS }> =>
  event.type === EVENT_ALIAS;
export const isEnd = (event: YamlEvent) => event.type === EVENT_POP;

/** Whether a scalar is unquoted and untagged, so that its meaning depends on how it looks. */
export const isPlain = (event: ScalarEvent) => event.style === SCALAR_STYLE_PLAIN && event.tagStart < 0;

/** Whether a scalar is in quotes. */
export const isQuoted = (event: ScalarEvent) =>
  event.style === SCALAR_STYLE_SINGLE_QUOTED || event.style === SCALAR_STYLE_DOUBLE_QUOTED;

/** Whether a scalar is written beside its key, as a block below it is not. */
export const isInline = (event: ScalarEvent) => event.valueStart >= 0 && event.style <= SCALAR_STYLE_DOUBLE_QUOTED;

/** The text of a scalar without its quotes, folds and escapes. */
export function scalarText(text: string, event: ScalarEvent): string {
  if (event.valueStart < 0) return '';
  return event.fast ? text.slice(event.valueStart, event.valueEnd) : getScalarValue(text, event);
}

/** Name of the anchor that a node carries or an alias means; undefined without one. */
export function anchorName(text: string, event: YamlEvent): string | undefined {
  return 'anchorStart' in event && event.anchorStart >= 0 ? text.slice(event.anchorStart, event.anchorEnd) : undefined;
}

/** `!!str` for whatever spelling of a standard tag; empty without a tag. */
export function tagOf(text: string, event: YamlEvent): string {
  if (!('tagStart' in event) || event.tagStart < 0) return '';
  const tag = text.slice(event.tagStart, event.tagEnd);
  return tag.replace(/^!<(.*)>$/, '$1').replace(/^tag:yaml\.org,2002:/, '!!');
}
