import { secretsIn } from './in-objects';
import { spansInText } from './in-text';
import { isLiteral } from './names';
import { isPlainValue } from './plain-values';
import { type ShippedScripts, withoutOwnScripts, withoutSchemas } from './searched-parts';
import type { Span } from './spans';
import { revealed } from '../../text/invisible';
import { Json, list, map, text as textOf } from '../values/json';

/** Shorter secrets are not searched for, because they would match by chance. */
const SHORTEST = 6;
/** Messages truncate quoted values to fewer characters than this. */
const CUT_WITHIN = 80;
const SEPARATOR = /[./_-]/;
const REFERENCE = /\$(?:\(\w+\)|\{\w+\}|\w+)/g;
/** Example passwords and other words that are too common in manifests to hide. */
const COMMON = ['password', 'secret', 'default', 'localhost', 'cluster', 'cluster.local'];
/** Words from well-known label keys, which suggested fixes mention even if the manifests do not. */
const OF_LABELS = ['kubernetes', 'instance', 'component', 'version', 'hostname', 'topology'];
/** A value that may be an ordinary word. */
const WORD = /^[A-Za-z][a-z]{0,15}$/;

/** A value that may be the name of a setting, or a part of one. */
const WORDS = /^[A-Za-z]{1,40}(?:[._-][A-Za-z]{1,40}){0,9}$/;
/** The name of a setting in a file or command: a flag, an XML element, a key, or the first word of a directive. */
const SETTING_NAME =
  /(?:(?<![\w-])--|<)([\w.-]+)|(?<![\w.:/-])([\w.-]+)["']?(?:[ \t]*=(?=[^=\n])|:(?:(?=\s)|(?<=":)))|\n[ \t]*([\w.-]+)[ \t]+(?=\S)/g;

/** The forms, escaped and unescaped, in which a value may appear in a message or a line of YAML. */
export function spellings(value: string): string[] {
  if (/^[\w.+/=-]+$/.test(value)) return [value];
  const escaped = JSON.stringify(value).slice(1, -1);
  return [
    ...new Set([value, value.trim(), escaped, revealed(value), revealed(escaped), value.replace(/'/g, "''")]),
  ].filter((each) => each !== '');
}

/**
 * Collects the secret values in manifests, to find repetitions of them elsewhere. Values that also name an object, a
 * container or an image are excluded: `image: [hidden]:17` would reveal that the password is "postgres". So are
 * words such as `enabled`, and words that are part of a selector or of the name of a setting, port or volume.
 */
export class KnownValues {
  /** The secrets, indexed by their first characters so that a search does not get slower with their number. */
  private readonly byStart = new Map<string, { readonly lengths: Set<number>; readonly values: Set<string> }>();

  constructor(manifests: readonly Json[], shippedScripts?: ShippedScripts) {
    const objects = manifests.map(withoutSchemas);
    const values = new Set([
      ...objects.flatMap((object) => secretValues(withoutOwnScripts(object, shippedScripts))),
      ...objects.flatMap(containersOf).flatMap(referredValues),
    ]);
    if (values.size === 0) return;
    const names = new Set([...COMMON, ...objects.flatMap(publicNames)]);
    const words = [...values].some((value) => WORDS.test(value)) ? structuralWords(objects) : new Set();
    for (const value of values) {
      const isPartOfName = WORDS.test(value) && value.split(SEPARATOR).every((word) => words.has(word));
      if (names.has(value.trim()) || isPlainValue(value) || isPartOfName) continue;
      if (isLiteral(value)) spellings(value).forEach((each) => this.add(each));
    }
  }

  /** Finds the known secrets in `text`, including those that are truncated with an ellipsis. */
  spansIn(text: string): Span[] {
    const spans: Span[] = [];
    if (this.byStart.size === 0) return spans;
    for (let start = 0; start + SHORTEST <= text.length; start++) {
      const length = this.lengthAt(text, start);
      if (length === 0 || isPartOfWord(text, { start, end: start + length })) continue;
      spans.push({ start, end: start + length });
      start += length - 1;
    }
    return spans;
  }

  private lengthAt(text: string, start: number): number {
    const known = this.byStart.get(text.slice(start, start + SHORTEST));
    if (known === undefined) return 0;
    const [head, rest] = text.slice(start, start + CUT_WITHIN).split('…');
    if (rest !== undefined && [...known.values].some((value) => value.startsWith(head))) return head.length;
    return Math.max(
      0,
      ...[...known.lengths].filter(
        (length) => start + length <= text.length && known.values.has(text.slice(start, start + length)),
      ),
    );
  }

  private add(value: string): void {
    if (value.length < SHORTEST) return;
    const start = value.slice(0, SHORTEST);
    const known = this.byStart.get(start) ?? { lengths: new Set(), values: new Set() };
    known.lengths.add(value.length);
    known.values.add(value);
    this.byStart.set(start, known);
  }
}

/** Whether a match is only part of a longer word, like `replica` in `replicas`. MySQL's `-pSECRET` is an exception. */
function isPartOfWord(text: string, { start, end }: Span): boolean {
  if (!WORD.test(text.slice(start, end)) || text[end] === '…') return false;
  const before = text.slice(Math.max(0, start - 3), start);
  return /[A-Za-z]/.test(text.charAt(end)) || (/[A-Za-z]$/.test(before) && !/(-p|\\[nrt]|%\w\w)$/.test(before));
}

/** The words in keys, selectors and the names of settings. Secrets are skipped: a stray colon can make a password a key. */
function structuralWords(objects: readonly Json[]): Set<string> {
  const texts = new Set<string>(OF_LABELS);
  const collect = (value: Json, parent: string): void => {
    if (typeof value === 'string' && /[\s=<]|^--/.test(value)) {
      for (const [, flag, key, directive] of (value.includes('\n') ? `\n${value}` : value).matchAll(SETTING_NAME)) {
        texts.add(flag ?? key ?? directive);
      }
    }
    if (value === null || typeof value !== 'object') return;
    if (Array.isArray(value)) return value.forEach((item) => collect(item, parent));
    for (const [key, item] of Object.entries(value)) {
      texts.add(key);
      const isStructural =
        /^(selector|matchLabels)$/.test(parent) || (key === 'name' && /^(ports|volumeMounts|env)$/.test(parent));
      // A referenced key such as `postgres-password`. A single word is skipped, as it may be a misplaced password.
      const isWantedKey =
        key === 'key' && /^(secretKeyRef|configMapKeyRef|items)$/.test(parent) && /[.-]/.test(String(item));
      if ((isStructural || isWantedKey) && typeof item === 'string') texts.add(item);
      collect(item, key);
    }
  };
  for (const object of objects) if (object?.kind !== 'Secret') collect(object, '');
  return new Set([...texts].flatMap((text) => text.split(SEPARATOR)));
}

function secretValues(object: Json): string[] {
  return secretsIn(object).flatMap(({ path, value }) => {
    const plain = object.kind === 'Secret' && path[0] === 'data' ? Buffer.from(value, 'base64').toString() : value;
    // A Secret may hold a URL or a file with a password in it.
    return [value, plain, ...spansInText(plain).map(({ start, end }) => plain.slice(start, end))];
  });
}

/** A variable of any name is a secret if it is used as one: `--requirepass $(WORD)`. */
function referredValues(container: Json): string[] {
  const variables = new Map(list(container?.env).map((variable) => [variable?.name, textOf(variable?.value)]));
  if (variables.size === 0) return [];
  const written = JSON.stringify(container);
  const expanded = written.replace(REFERENCE, (reference) =>
    JSON.stringify(variables.get(reference.replace(/\W/g, '')) ?? reference).slice(1, -1),
  );
  return expanded === written ? [] : secretsIn(JSON.parse(expanded)).map(({ value }) => value);
}

function containersOf(object: Json): Json[] {
  const { containers, initContainers } = map(object?.spec?.template?.spec);
  return [...list(containers), ...list(initContainers)];
}

function publicNames(object: Json): string[] {
  const { name, namespace } = map(object?.metadata);
  const containers = containersOf(object).flatMap((container) => [container?.name, container?.image]);
  return [name, namespace, ...containers]
    .filter((each) => typeof each === 'string')
    .flatMap((each) => [each, ...each.split(/[/:-]/)]);
}
