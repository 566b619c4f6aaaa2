import {
  CHOMPING_STRIP,
  COLLECTION_STYLE_FLOW,
  EVENT_ALIAS,
  EVENT_MAPPING,
  EVENT_POP,
  EVENT_SCALAR,
  EVENT_SEQUENCE,
  SCALAR_STYLE_DOUBLE_QUOTED,
  SCALAR_STYLE_FOLDED_BLOCK,
  SCALAR_STYLE_LITERAL_BLOCK,
  SCALAR_STYLE_PLAIN,
  SCALAR_STYLE_SINGLE_QUOTED,
  YAMLException,
  getScalarValue,
  parseEvents,
} from 'js-yaml';
import { Unreadable, markedAsFreeOfInput, syntaxProblem } from './input-problem';
import { strictText } from './strict-text';
import { invisibleAt, nameOf, typed } from '../../text/invisible';
import { explained } from '../../text/message';

/** Far deeper than any Kubernetes object, but shallow enough that recursive code does not overflow the stack. */
const MAX_DEPTH = 500;
/** Text that may parse without an error, but with another meaning than kubectl gives it, such as `[a:]`. */
const COLON_BEFORE_BRACKET = /[^"]:[,[\]{}]/;

/** Invisible line breaks of YAML 1.1, often pasted from web pages. Replacing them with LF keeps all offsets. */
const LINE_BREAKS = /[\u0085\u2028\u2029]/g;

export type YamlEvent = ReturnType<typeof parseEvents>[number];
export type ScalarEvent = Extract<YamlEvent, { valueStart: number }>;

/** Parser events with the text that they refer to. Offsets are also valid in the original text. */
export interface YamlEvents {
  readonly events: readonly YamlEvent[];
  readonly text: string;
}

/** Parses YAML into events in source order. Throws `Unreadable` for a syntax error. */
export function yamlEvents(text: string): YamlEvents {
  try {
    return parsed(text);
  } catch (error) {
    throw new Unreadable(invisibleCause(error, text) ?? wideColon(error, text) ?? problemOf(error, text));
  }
}

/** Takes back the line break that the parser assumes after a block scalar at the very end of a text. */
export function withEndAsWritten({ events, text }: YamlEvents): YamlEvents {
  if (/[\r\n]/.test(text.slice(-1))) return { events, text };
  const lastLine = Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1;
  const asWritten = (event: YamlEvent): YamlEvent => {
    if (!isScalar(event) || event.valueEnd < text.length) return event;
    if (event.style !== SCALAR_STYLE_LITERAL_BLOCK && event.style !== SCALAR_STYLE_FOLDED_BLOCK) return event;
    const endsWithContent = event.indent >= 0 && text.length - lastLine > event.indent;
    return endsWithContent ? { ...event, chomping: CHOMPING_STRIP } : { ...event, valueEnd: lastLine };
  };
  return { events: events.map(asWritten), text };
}

/** @throws YAMLException */
function parsed(text: string): YamlEvents {
  const read = text.replace(LINE_BREAKS, '\n');
  if (!COLON_BEFORE_BRACKET.test(read)) {
    try {
      return { events: eventsOf(read), text: read };
    } catch (error) {
      if (!(error instanceof YAMLException)) throw error;
    }
  }
  const strict = strictText(read);
  const isRewritten = (event: YamlEvent): event is ScalarEvent =>
    isScalar(event) && strict.slice(event.valueStart, event.valueEnd) !== read.slice(event.valueStart, event.valueEnd);
  const events = eventsOf(strict).map((event) => (isRewritten(event) ? { ...event, fast: false } : event));
  return { events, text: read };
}

function eventsOf(text: string): YamlEvent[] {
  return parseEvents(withInnerBomsReplaced(text), { maxDepth: MAX_DEPTH });
}

/** Replaces byte order marks after the first character: kubectl reads them as text, but js-yaml may skip them. */
function withInnerBomsReplaced(text: string): string {
  return text.includes('\ufeff', 1) ? text[0] + text.slice(1).replaceAll('\ufeff', '\u2060') : text;
}

// eslint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\ufffe\uffff]/;

/** How many lines before a syntax error are searched for its cause. */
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
  // Several lines may each have an invisible character, so also try removing all of them at once.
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
  return syntaxProblem(offset, {
    what: 'there is a full-width colon (U+FF1A) here, which YAML reads as ordinary text',
    fix: 'replace it with : and a space',
  });
}

function invisible(text: string, offset: number): Unreadable['problem'] {
  return syntaxProblem(offset, {
    what: `there is a ${nameOf(text[offset])} here, which is invisible and which YAML reads as text`,
    safeWhat: 'there is an invisible character here, which YAML reads as text',
    fix:
      text[offset] === '\ufeff'
        ? 'delete it; concatenated files can each start with one'
        : 'delete it, or type a space in its place',
  });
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

/** The parser's reasons are fixed sentences, except for three that quote a tag after a colon or in double quotes. */
const QUOTED_TAG = /(?:: | (?:for )?").*/s;

function problemOf(error: unknown, text: string): Unreadable['problem'] {
  const reason = error instanceof YAMLException ? error.reason : String(error);
  const offset = placeOf(error, text);
  // js-yaml's errors have no codes. In the bundled version, the message for this error names the option.
  if (reason.includes('maxDepth')) {
    return markedAsFreeOfInput({
      id: 'yaml-syntax',
      offset,
      message: explained(
        `the document is nested more than ${MAX_DEPTH} levels deep`,
        'no Kubernetes object is that deep',
      ),
      fix: 'look for brackets that are never closed',
    });
  }
  if (CONTROL.test(text[offset] ?? '')) {
    const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
    return syntaxProblem(offset, {
      what: `the control character U+${code} is not allowed in YAML`,
      safeWhat: 'there is a control character here, which is not allowed in YAML',
      fix: 'delete it, or write it as an escape in double quotes',
    });
  }
  const fence = /^```.*$/m.exec(text);
  if (fence) {
    return syntaxProblem(fence.index, {
      what: 'a Markdown code fence is not valid YAML',
      fix: 'delete the lines that begin with ```',
    });
  }
  const tab = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset + 1).includes('\t');
  return syntaxProblem(offset, {
    what: `this is not valid YAML: ${reason}`,
    safeWhat:
      error instanceof YAMLException
        ? `this is not valid YAML: ${reason.replace(QUOTED_TAG, '')}`
        : 'this is not valid YAML',
    fix: tab
      ? 'indent with spaces, because YAML does not allow tabs there'
      : 'correct the line, or quote the value if it is a string',
  });
}

export const isScalar = (event: YamlEvent): event is ScalarEvent => event.type === EVENT_SCALAR;
export const isMapping = (event: YamlEvent) => event.type === EVENT_MAPPING;
export const isSequence = (event: YamlEvent) => event.type === EVENT_SEQUENCE;
export const isAlias = (event: YamlEvent): event is Extract<YamlEvent, { type: typeof EVENT_ALIAS }> =>
  event.type === EVENT_ALIAS;
export const isEnd = (event: YamlEvent) => event.type === EVENT_POP;

/** Whether an event opens a mapping in braces or a list in brackets. */
export const opensFlow = (event: YamlEvent): boolean =>
  (event.type === EVENT_MAPPING || event.type === EVENT_SEQUENCE) && event.style === COLLECTION_STYLE_FLOW;

/** Whether a scalar is unquoted and untagged, so that its meaning depends on how it looks. */
export const isPlain = (event: ScalarEvent) => event.style === SCALAR_STYLE_PLAIN && event.tagStart < 0;

export const isQuoted = (event: ScalarEvent) =>
  event.style === SCALAR_STYLE_SINGLE_QUOTED || event.style === SCALAR_STYLE_DOUBLE_QUOTED;

/** Whether a scalar is plain or quoted, rather than empty or a block scalar (`|`, `>`). */
export const isInline = (event: ScalarEvent) => event.valueStart >= 0 && event.style <= SCALAR_STYLE_DOUBLE_QUOTED;

/** The text of a scalar without its quotes, folds and escapes. */
export function scalarText(text: string, event: ScalarEvent): string {
  if (event.valueStart < 0) return '';
  const written = text.slice(event.valueStart, event.valueEnd);
  if (event.fast) return written;
  if (event.style !== SCALAR_STYLE_DOUBLE_QUOTED || !written.includes("\\'")) return getScalarValue(text, event);
  // Only kubectl knows the escape of a single quote.
  const known = written.replace(/\\./gs, (escape) => (escape === "\\'" ? "'" : escape));
  return getScalarValue(known, { ...event, valueStart: 0, valueEnd: known.length });
}

/** The name of the anchor that a node defines or an alias refers to, if any. */
export function anchorName(text: string, event: YamlEvent): string | undefined {
  return 'anchorStart' in event && event.anchorStart >= 0 ? text.slice(event.anchorStart, event.anchorEnd) : undefined;
}

/** A node's tag, with standard tags in their short form such as `!!str`. Empty if the node has no tag. */
export function tagOf(text: string, event: YamlEvent): string {
  if (!('tagStart' in event) || event.tagStart < 0) return '';
  const tag = text.slice(event.tagStart, event.tagEnd);
  return tag.replace(/^!<(.*)>$/, '$1').replace(/^tag:yaml\.org,2002:/, '!!');
}
