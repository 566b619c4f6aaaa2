import { timestampIn } from './timestamps';
import { type Json, isMap, list, text } from '../../../model/values/json';
import { AliasedText } from '../../../model/yaml/alias-budget';
import { documents } from '../../../model/yaml/documents';
import { Unreadable } from '../../../model/yaml/input-problem';
import { readDocument } from '../../../model/yaml/read-document';
import {
  isEnd,
  isMapping,
  isPlain,
  isScalar,
  isSequence,
  opensFlow,
  scalarText,
  tagOf,
  yamlEvents,
} from '../../../model/yaml/yaml-events';

/** Kustomize has a parser of its own, which decides for itself what it rejects. */
const LENIENT = { isLenient: true };

const MERGE_TAG = /!!merge|:merge>/;
const ANCHOR = /(?:^|[\s[{,:?])&[\w-]/;
const LINE_SEPARATOR = /[\u2028\u2029]/;
const OLD_BOOLEAN = /^(y|yes|on|n|no|off)$/i;
const LONG_INTEGER = /^[1-9]\d{15,19}$/;
/** JSON allows these characters in a string, but YAML refuses them or takes them for line breaks. */
const NOT_FOR_YAML = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** The values of all documents in a text; undefined unless all of it can be read. */
export function valuesOf(written: string, aliased: AliasedText = new AliasedText(written)): Json[] | undefined {
  const values: Json[] = [];
  try {
    for (const chunk of documents(written)) {
      const { value, unread } = readDocument(chunk.text, { aliased, endsAsWritten: true, ...LENIENT });
      if (chunk.problem !== undefined || unread !== undefined) return undefined;
      if (value !== undefined && value !== null) values.push(value);
    }
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
  return values;
}

/** Whether the aliases in a text stand for more than we read. Kustomize would expand them without a limit. */
export function expandsTooFar(written: string): boolean {
  if (!written.includes('&') || !written.includes('*') || !ANCHOR.test(written)) return false;
  const aliased = new AliasedText(written);
  valuesOf(written, aliased);
  return aliased.isTooLong;
}

/** The values in a kustomization file or in the configuration of plugins; undefined if Kustomize may read others. */
function settingsIn(written: string): Json[] | undefined {
  const values = valuesOf(written);
  if (values === undefined || hasEncodedTag(written) || hasSeparatorInValue(written)) return undefined;
  // Kustomize converts its settings to YAML and back, which may turn an ordinary key into a merge key.
  return JSON.stringify(values).includes('"<<":') ? undefined : values;
}

/** The values in a kustomization file; undefined if Kustomize may read others. */
export function kustomizationValuesIn(written: string): Json[] | undefined {
  // Kustomize does not split this file before it parses it, so a byte order mark after a separator is ordinary text.
  const [first, second] = documents(written);
  return second?.text.startsWith('\ufeff') && valuesOf(first.text)?.length === 0 ? undefined : settingsIn(written);
}

/** Kustomize reads only the first document of a kustomization file, even if that is empty. The text must be valid YAML. */
export function startsWithEmptyDocument(written: string): boolean {
  const [first, second] = documents(written);
  if (second === undefined) return false;
  // Comments before the first separator are not a document.
  const { value } = readDocument(first.text, LENIENT);
  return !isMap(value === undefined ? readDocument(second.text, LENIENT).value : value);
}

/** The configurations of generators or transformers in a text; undefined if Kustomize may read it differently. */
export function pluginsIn(written: string): Json[] | undefined {
  const values = settingsIn(written);
  if (values === undefined || !values.every(isMap) || hasAmbiguousKeys(written)) return undefined;
  return [...documents(written)]
    .flatMap(({ text: document }) => valuesOf(withStringsQuoted(document)) ?? [])
    .flatMap(withListItems);
}

/** A line of JSON, which has the same value for every YAML parser, since it has no tags, anchors or unquoted strings. */
export function jsonForYaml(value: Json): string {
  const escaped = (letter: string): string => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(value).replace(NOT_FOR_YAML, escaped)}\n`;
}

/** Kustomize decodes a tag such as `!!bin%61ry`, and our reader does not. */
function hasEncodedTag(written: string): boolean {
  if (!written.includes('!') || !written.includes('%')) return false;
  return [...documents(written)].some((chunk) => {
    const { events, text: read } = yamlEvents(chunk.text);
    return events.some((event) => tagOf(read, event).includes('%'));
  });
}

/** Kustomize keeps these characters in a value, and our reader makes line feeds of them. */
function hasSeparatorInValue(written: string): boolean {
  if (!LINE_SEPARATOR.test(written)) return false;
  return [...documents(written)].some((chunk) =>
    yamlEvents(chunk.text)
      .events.filter(isScalar)
      .some(({ valueStart, valueEnd }) => LINE_SEPARATOR.test(chunk.text.slice(valueStart, valueEnd))),
  );
}

/** Kustomize reads the configuration of a plugin with another parser than kubectl. This quotes what that one reads differently. */
function withStringsQuoted(document: string): string {
  const { events, text: read } = yamlEvents(document);
  let [quoted, from] = ['', 0];
  let flowDepth = 0;
  for (const event of events) {
    if (flowDepth > 0 ? isMapping(event) || isSequence(event) : opensFlow(event)) flowDepth++;
    if (flowDepth > 0 && isEnd(event)) flowDepth--;
    if (!isScalar(event) || !isPlain(event)) continue;
    const string = stringInPlugin(scalarText(read, event), flowDepth > 0);
    if (string === undefined) continue;
    quoted += `${document.slice(from, event.valueStart)}"${string}"`;
    from = event.valueEnd;
  }
  return quoted + document.slice(from);
}

/** A long integer would lose digits as a number, and only fits a field that takes a string. */
function stringInPlugin(plain: string, isInFlow: boolean): string | undefined {
  // Kustomize prints the configuration before it reads it. In braces or brackets, that puts quotes around a time of day.
  if (isInFlow && plain.includes(':')) return undefined;
  return OLD_BOOLEAN.test(plain) || LONG_INTEGER.test(plain) ? plain : timestampIn(plain);
}

function withListItems(value: Json): Json[] {
  return text(value?.kind)?.endsWith('List') ? list(value.items).flatMap(withListItems) : [value].filter(isMap);
}

/** Kustomize has two YAML parsers, which disagree about repeated keys and about the precedence of a merge key. */
function hasAmbiguousKeys(written: string): boolean {
  const hasDuplicates = [...documents(written)].some(
    (chunk) => readDocument(chunk.text, LENIENT).duplicates.length > 0,
  );
  return hasDuplicates || MERGE_TAG.test(written) || hasMergeKey(written);
}

/** A script in a patch may contain `<<` too. If that is replaced, only a merge key becomes a new key. */
function hasMergeKey(written: string): boolean {
  if (!written.includes('<<')) return false;
  const marked = valuesOf(written.replaceAll('<<', 'merge-key'));
  return marked === undefined || JSON.stringify(marked).includes('"merge-key":');
}
