// Finds secrets in configuration files where the setting's name is not directly before the value. The patterns use
// bounded repetition, so that matching takes linear time.
import { describesSecret, isLiteral, isSecretName } from './names';
import { looksLikeSetting } from './plain-values';
import { type Span, endOf } from './spans';
import { blockScalarAt, flowScalarAt, lineAt, unlessOrdinary, valuesAfter } from './value-extent';

/** In each pattern, the first group is the property's name, and its value follows the match. */
const XML_PROPERTIES = [
  // Hadoop's form: `<name>…</name><value>…</value>`.
  /<(?:name|key)>\s{0,80}([\w.-]{2,200})\s{0,80}<\/\w+>(?:\s{0,200}<(?!value)\w+>[^<]{0,1000}<\/\w+>){0,3}\s{0,200}<(?:value|string)>/g,
  /\b(?:name|key)=["']([\w.-]{2,200})["']\s{0,80}>/g,
  /<([\w.-]{2,200})\s[^<>]{0,200}(?<!\/)>/g,
];
const XML_ATTRIBUTES = /\b(?:name|key)=["']([\w.-]{2,200})["']\s{1,80}value=(?=["'])/g;
const XML_TEXT = /(?:<!\[CDATA\[[^]{0,1000}?\]\]>|[^<])*/y;

/** The end of the name of a mapping or section in which every value is a secret, whatever its key. */
const OF_SECRETS = /admins|logins|passwords|tokens|secrets|credentials|api[-_]?keys/;
const MAP_OF_USERS = new RegExp(`(?:users|(?<!service[-_]?)accounts|${OF_SECRETS.source})$`, 'i');
const MAY_HAVE_LOGINS = new RegExp(`users|accounts|${OF_SECRETS.source}`, 'i');
const OPENS_MAP = /(?<![\w.-])([\w.-]{5,80})["']?(?::[ \t]*(?=\r?\n)|(?::| ?=)?[ \t]*(\{))/g;
/** A section of an INI or TOML file with its lines. `[users]` is not one, because Grafana has settings there. */
const SECTION = new RegExp(
  `^[ \\t]*\\[([\\w.-]{0,80}(?:${OF_SECRETS.source}))\\].*((?:\\r?\\n(?![ \\t]*\\[).*)*)`,
  'gim',
);
const SECTION_KEY = /^[ \t]*["']?([\w.@-]{1,80})["']?[ \t]*[=:][ \t]*/gm;
const LINE = /\r?\n([ \t]*)(?:(- +)?["']?([\w.@-]{1,80})["']?:(?:[ \t]+|(?=\S)))?.*/y;
const FLOW_KEY = /\s*,?\s*["']?([\w.@-]{1,80})["']?(?::|[ \t]*=>?)\s*/y;
/** Keys that describe a user or the map, and are not the name of a user. */
const FIELD =
  /^(?:(?:user)?name|user|roles?|groups?|[ug]?id|e?mail|databases?|db|host|file|path|type|tags|home|shell)$|[a-z]Name$|Secret$/;
/** Values that are not passwords: a YAML structure, a comment, or a number of up to three digits. */
const NO_PASSWORD = /^(?:[{[#&*]|\d{1,3}$)/;

/** Finds the values of XML properties with secret names, and the passwords in YAML or JSON maps of users. */
export function spansInSettings(text: string): Span[] {
  return [...(text.includes('<') ? inXml(text) : []), ...spansOfLogins(text)];
}

/**
 * Whether `key: value` in the mapping of this name is a user with a password, as `bob: x` is under `users`. Keys such
 * as `password` are found by their name.
 */
export function isLogin(mapName: string, key: string, value: string): boolean {
  const isUser = MAP_OF_USERS.test(mapName) && !FIELD.test(key) && !isSecretName(key) && !describesSecret(key);
  return isUser && isLiteral(value) && !NO_PASSWORD.test(value.trim()) && !looksLikeSetting(value);
}

function inXml(text: string): Span[] {
  const valuesOf = (before: RegExp, valueAt: (start: number) => Span): Span[] =>
    valuesAfter(before, text, (match) =>
      isSecretName(match[1]) ? unlessOrdinary(match[1], text, valueAt(endOf(match))) : undefined,
    );
  const textAt = (start: number): Span => {
    XML_TEXT.lastIndex = start;
    return { start, end: start + XML_TEXT.exec(text)![0].length };
  };
  return [
    ...XML_PROPERTIES.flatMap((before) => valuesOf(before, textAt)),
    ...valuesOf(XML_ATTRIBUTES, (start) => flowScalarAt(text, start)),
  ];
}

interface MapEntry extends Span {
  readonly key: string;
}

/** Finds the values in `text` for which {@link isLogin} is true. */
export function spansOfLogins(text: string): Span[] {
  if (!MAY_HAVE_LOGINS.test(text)) return [];
  const spans: Span[] = [];
  for (const match of text.matchAll(OPENS_MAP)) {
    const [, name, brace] = match;
    if (!MAP_OF_USERS.test(name) || match.index! < (spans.at(-1)?.end ?? 0)) continue;
    const entries = brace === '{' ? flowEntries(text, endOf(match)) : blockEntries(text, match);
    for (const { key, start, end } of entries) {
      if (isLogin(name, key, text.slice(start, end))) spans.push({ start, end });
    }
  }
  return [...spans, ...[...text.matchAll(SECTION)].flatMap(loginsOfSection)];
}

function loginsOfSection(section: RegExpMatchArray): Span[] {
  const [, name, lines] = section;
  const offset = endOf(section) - lines.length;
  return [...lines.matchAll(SECTION_KEY)].flatMap((match) => {
    const { start, end } = lineAt(lines, endOf(match));
    return isLogin(name, match[1], lines.slice(start, end)) ? { start: offset + start, end: offset + end } : [];
  });
}

/** The entries between braces, up to the first that holds a structure. */
function* flowEntries(text: string, from: number): Generator<MapEntry> {
  FLOW_KEY.lastIndex = from;
  for (let match = FLOW_KEY.exec(text); match !== null; match = FLOW_KEY.exec(text)) {
    if ('{['.includes(text.charAt(endOf(match)))) return;
    const value = flowScalarAt(text, endOf(match));
    FLOW_KEY.lastIndex = value.start > endOf(match) ? value.end + 1 : value.end;
    yield { key: match[1], ...value };
  }
}

/** The entries directly below a key. In a list, these are the first entries of its items. */
function* blockEntries(text: string, opening: RegExpMatchArray): Generator<MapEntry> {
  const column = opening.index! - text.lastIndexOf('\n', opening.index) - 1;
  let ownIndent: number | undefined;
  LINE.lastIndex = endOf(opening);
  for (let match = LINE.exec(text); match !== null; match = LINE.exec(text)) {
    const [line, { length: indent }, dash = '', key] = match;
    if (/^\s*(?:#|$)/.test(line)) continue;
    const isOutside = indent < column || (indent === column && !line.trimStart().startsWith('- '));
    if (isOutside) return;
    ownIndent ??= indent;
    if (key === undefined || indent !== ownIndent) continue;
    const start = match.index + /^[^:]*:[ \t]*/.exec(line)![0].length;
    if (start < endOf(match)) yield { key, ...blockScalarAt(text, start, indent + dash.length) };
  }
}
