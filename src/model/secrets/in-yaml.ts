// Finds secrets in the source text of a manifest. No YAML parser is used, because reports also quote documents that a
// parser rejects and values that it drops.
import { spansInText } from './in-text';
import { isSecretName } from './names';
import { Span, endOf, merged } from './spans';
import { pairAt } from './user-pairs';
import { blockScalarAt, flowScalarAt, scalarAt, unlessOrdinary, valuesAfter } from './value-extent';

/** The `name` or `value` key of a variable or header, even if misspelt or without a colon, or a list item's start. */
const PART_OF_ITEM =
  /\bname["']?:?\s*["']?([\w.-]+)|\b(v[alue]{2,5}s?)\b["']?(?: ?[:=][ \t]*| )|^[ \t]*- |\{(?=\s*["']?\w+["']?:\s|")/gim;
/** An item of a list that begins with `name=`; its value ends where the item does. */
const NAMED_ITEM = /(?:^([ \t]*)- +(?:[|>][-+]?\s+)?|[[,] ?)(["']?([\w.-]{2,200})=)/gm;
const SECRET_KIND = /\bkind\W{1,9}Secret\b|\bstringData\b/i;
const DATA_KEY = /(?:^([ \t-]*)|[{,] ?)["']?(?:string_?|binary)?data["']?(?::[ \t]*|$)/gim;
/** A top-level key of a Secret, which marks the end of its data. */
const OTHER_KEY = /^([ \t-]*)(?:apiVersion|kind|metadata|type|immutable|data|stringData):/;
const ENTRY = /^[ \t]*["']?[\w.-]+["']?:(?:[ \t]+|$)/;

/** Finds the secrets in one YAML or JSON document, which need not be valid. */
export function spansInYaml(text: string): Span[] {
  return merged([
    ...spansInText(text),
    ...namedValues(text),
    ...namedItems(text),
    ...(SECRET_KIND.test(text) ? secretData(text) : []),
  ]);
}

/** The `value` beside a secret `name`, in either order, and the passwords in the value of any other name. */
function namedValues(text: string): Span[] {
  const items = [{ name: '', secretName: '', values: [] as number[] }];
  for (const match of text.matchAll(PART_OF_ITEM)) {
    const [, name, value] = match;
    const item = items[items.length - 1];
    if (name !== undefined) {
      Object.assign(item, { name, secretName: item.secretName || (isSecretName(name) ? name : '') });
    } else if (value !== undefined) {
      item.values.push(match.index!);
    } else {
      items.push({ name: '', secretName: '', values: [] });
    }
  }
  const itemByKey = new Map(items.flatMap((item) => item.values.map((key) => [key, item] as const)));
  return valuesAfter(PART_OF_ITEM, text, (match) => {
    const item = itemByKey.get(match.index);
    if (item === undefined || item.name === '') return undefined;
    if (item.secretName !== '') return unlessOrdinary(item.secretName, text, scalarAt(text, endOf(match), match.index));
    return pairAt(item.name, text, endOf(match));
  });
}

function namedItems(text: string): Span[] {
  return valuesAfter(NAMED_ITEM, text, (match) => {
    const [, indent, head, name] = match;
    const start = endOf(match);
    if (!isSecretName(name) || /^"?\$[({A-Z]/.test(text.slice(start, start + 3))) return undefined;
    const item =
      indent === undefined
        ? flowScalarAt(text, start - head.length)
        : blockScalarAt(text, start - head.length, indent.length);
    return unlessOrdinary(name, text, { start, end: item.end });
  });
}

function secretData(text: string): Span[] {
  const spans: Span[] = [];
  for (const match of text.matchAll(DATA_KEY)) {
    const start = endOf(match);
    if (start < (spans.at(-1)?.end ?? 0)) continue;
    for (const span of text[start] === '{'
      ? flowValues(text, start)
      : blockValues(text, start, match[1]?.length ?? 0)) {
      spans.push(span);
    }
  }
  return spans;
}

function* flowValues(text: string, start: number): Generator<Span> {
  const next = /:\s*|\}/g;
  next.lastIndex = start;
  for (let match = next.exec(text); match !== null && match[0] !== '}'; match = next.exec(text)) {
    const value = flowScalarAt(text, endOf(match));
    next.lastIndex = value.end;
    yield value;
  }
}

/** The values in a Secret's data, up to the Secret's next field. Wrongly indented lines still count as data. */
function* blockValues(text: string, start: number, column: number): Generator<Span> {
  const lines = /([ \t]*)(.+)/g;
  lines.lastIndex = start;
  let keyColumn: number | undefined;
  for (const match of text.matchAll(lines)) {
    const [line, indent, content] = match;
    if ((OTHER_KEY.exec(line)?.[1].length ?? Infinity) <= column) return;
    const key = indent.length <= (keyColumn ?? Infinity) ? ENTRY.exec(line)?.[0] : undefined;
    if (key !== undefined) keyColumn ??= indent.length;
    if (content.trim() !== '') yield { start: match.index! + (key ?? indent).length, end: endOf(match) };
  }
}
