import { spansInCommand } from './in-commands';
import { isLogin } from './in-settings';
import { spansInText } from './in-text';
import { spansInYaml } from './in-yaml';
import { isLiteral, isOrdinaryValue, isSecretName, isSecretSetting, isValueKey } from './names';
import { namesIdentifier, withRandomTokens } from './random-tokens';
import { HIDDEN, Span, hideSpans, merged, within } from './spans';
import { passwordsOfPairs } from './user-pairs';
import { FieldPath, Json, list, valueAt } from '../values/json';

/** A secret in a manifest: the whole value of the field, or a part of it. */
export interface FoundSecret {
  readonly path: FieldPath;
  readonly value: string;
}

interface LocatedSecret extends FoundSecret {
  readonly text: string;
  readonly start: number;
}

/** A field of a manifest. */
export interface ManifestField {
  readonly object: Json;
  readonly path: FieldPath;
}

/** Information from the surrounding manifest that decides whether a value is secret. */
interface ValueContext {
  /**
   * Why the value is secret.
   *
   * - `name`: its key is a secret name, so its literal strings are secret.
   * - `value`: it belongs to a variable with a secret name, even if YAML parsed it as a structure, such as `{abc}`.
   * - `data`, `entry`: it is the data of a Secret or an entry in that data, regardless of content.
   */
  readonly secretBy?: 'name' | 'value' | 'data' | 'entry';
  /** For an argument: the parts that are secret in the context of the whole command. */
  readonly spans?: readonly Span[];
  /** For `args`: the container's `command`, which precedes them. */
  readonly program?: string;
  /** The name of the variable that has this value, or else its key. */
  readonly name?: string;
  readonly isVariable?: boolean;
}

type Visitor = (text: string, spans: readonly Span[], path: FieldPath, context: ValueContext) => void;

const PLAIN: ValueContext = {};
/** How many preceding arguments are examined to decide whether an argument is a secret. */
const LONGEST_COMMAND = 50;
/** `--password=` or `PASSWORD=`, at the start of an item. */
const NAMED_ITEM = /^(-*)([\w.-]+)=/;
const OPEN_FIELDS_OF_SECRET = new Set(['apiVersion', 'kind', 'metadata', 'type', 'immutable']);
/** Matches a string that may contain a manifest, as the last-applied-configuration annotation does. */
const MANIFEST = /\b(?:value|kind)"?:/;

/** The secrets in a manifest, or in a value treated as the content of `field`. Paths are relative to `value`. */
export function secretsIn(value: Json, field?: ManifestField): FoundSecret[] {
  const found: FoundSecret[] = [];
  visit(value, contextAt(field), [], (text, spans, path, context) => {
    for (const { start, end } of spansToHide(text, spans, context)) {
      found.push({ path: [...path], value: text.slice(start, end) });
    }
  });
  return found;
}

/** Like `secretsIn()`, but skips words that merely look random, and adds each secret's field text and offset. */
export function locatedSecretsIn(value: Json, field?: ManifestField): LocatedSecret[] {
  const found: LocatedSecret[] = [];
  visit(value, contextAt(field), [], (text, spans, path) => {
    for (const { start, end } of spans) found.push({ path: [...path], value: text.slice(start, end), text, start });
  });
  return found;
}

/**
 * Copies a manifest, or the value of one of its fields, with each secret replaced by `[hidden]`.
 *
 * @param more finds further secrets in each string
 */
export function masked(value: Json, field?: ManifestField, more: (text: string) => Span[] = () => []): Json {
  // Copy through JSON, so that two YAML aliases of one anchor become separate values.
  const copy = { value: value !== null && typeof value === 'object' ? JSON.parse(JSON.stringify(value)) : value };
  visit(copy.value, contextAt(field), ['value'], (text, spans, path, context) => {
    const all = [...spansToHide(text, spans, context), ...more(text)];
    if (all.length > 0) {
      valueAt(copy, path.slice(0, -1))[path[path.length - 1]] = hideSpans(text, all);
    }
  });
  return copy.value;
}

/** Hides secrets in a JSON patch operation. Its path does not name the variable or argument, so any may be secret. */
export function maskedPatch(operation: Json): Json {
  const path = String(operation.path);
  const mayBeSecret =
    isScalar(operation.value) && (/\/(?:env|args|command|httpHeaders)\//.test(path) || isSecretName(path));
  return { ...operation, value: mayBeSecret ? HIDDEN : masked(operation.value) };
}

function contextAt(field: ManifestField | undefined): ValueContext {
  let context = PLAIN;
  let at = field?.object;
  for (const key of field?.path ?? []) {
    if (typeof key === 'string') {
      context = contextOf(at ?? {}, key, context);
    } else if (key < list(at).length) {
      context = contextsOfItems(at.slice(Math.max(0, key - LONGEST_COMMAND), key + 1), context).at(-1)!;
    }
    at = at?.[key];
  }
  return context;
}

function contextOf(parent: Json, key: string, outer: ValueContext): ValueContext {
  if (outer.secretBy === 'data' || outer.secretBy === 'entry') return { secretBy: 'entry' };
  // A reference to a Secret also has `kind: Secret`, but with a `name` at the same level.
  const isSecret = (parent.kind === 'Secret' || parent.kind === 'secret') && parent.name === undefined;
  if (key === 'stringData' || (isSecret && !OPEN_FIELDS_OF_SECRET.has(key))) return { secretBy: 'data' };
  if (key === 'command') return { program: '' };
  if (key === 'args') return { program: list(parent.command).filter(isScalar).join(' ') };
  if (typeof parent.name === 'string' && isValueKey(key)) {
    return isSecretName(parent.name)
      ? { secretBy: 'value', name: parent.name }
      : { name: parent.name, isVariable: true };
  }
  if (isScalar(parent[key]) && isLogin(outer.name ?? '', key, String(parent[key]))) return { secretBy: 'name' };
  // A ConfigMap's keys are often variables.
  return isSecretName(key) ? { secretBy: 'name', name: key } : { name: key, isVariable: outer.name === 'data' };
}

function visit(value: Json, context: ValueContext, path: Array<string | number>, visitor: Visitor): void {
  if (isScalar(value)) {
    visitor(String(value), spansOf(String(value), context), path, context);
  } else if (value === null || typeof value !== 'object') {
    return;
  } else if (context.secretBy === 'value' || context.secretBy === 'entry' || context.spans !== undefined) {
    const text = JSON.stringify(value);
    visitor(text, [{ start: 0, end: text.length }], path, context);
  } else if (Array.isArray(value)) {
    contextsOfItems(value, context).forEach((ofItem, i) => {
      path.push(i);
      visit(value[i], ofItem, path, visitor);
      path.pop();
    });
  } else {
    for (const key of Object.keys(value)) {
      path.push(key);
      visit(value[key], contextOf(value, key, context), path, visitor);
      path.pop();
    }
  }
}

function spansToHide(text: string, spans: readonly Span[], { name = '' }: ValueContext): readonly Span[] {
  const all = withRandomTokens(text, spans);
  // A key that names an identifier exempts only a single word. A file under such a key may still contain tokens.
  return all !== spans && namesIdentifier(name) && !/\s/.test(text.trim()) ? spans : all;
}

function spansOf(text: string, { secretBy, spans = [], name = '', isVariable }: ValueContext): readonly Span[] {
  if (text === '') return [];
  const isSecretByName = secretBy !== undefined && isLiteral(text) && !isOrdinaryValue(name, text);
  if (secretBy === 'data' || secretBy === 'entry' || isSecretByName) {
    return [{ start: 0, end: text.length }];
  }
  const own = MANIFEST.test(text) ? spansInYaml(text) : spansInText(text);
  const pairs = isVariable && !text.trim().includes('\n') ? passwordsOfPairs(name, text) : [];
  return spans.length + pairs.length === 0 ? own : merged([...own, ...spans, ...pairs]);
}

/**
 * The context of each list item. Earlier items can make an item secret, as in `["--requirepass", "x"]`. Such a secret
 * extends to the end of its item, even if it contains spaces.
 */
function contextsOfItems(items: readonly Json[], outer: ValueContext): ValueContext[] {
  if (!items.some(isScalar)) return items.map(() => outer);
  const { program = '' } = outer;
  const words = items.map((item) => (isScalar(item) ? String(item).replace(/[\s"',;\\]/g, '_') || '""' : '_'));
  const ofCommand = merged(spansInCommand([program, ...words].join(' ')));
  let end = program.length;
  return words.map((word, i) => {
    const start = end + 1;
    end = start + word.length;
    const spans = [...within(ofCommand, { start, end }), ...valueOfNamedItem(word, outer)];
    return spans.length === 0 || isReference(items[i]) ? outer : { ...outer, spans };
  });
}

function valueOfNamedItem(item: string, { program }: ValueContext): Span[] {
  const match = NAMED_ITEM.exec(item);
  if (match === null) return [];
  const [{ length: start }, dashes, name] = match;
  // In a command, `PGPASSWORD=x psql` is a script.
  const isScript = program !== undefined && dashes === '';
  return !isScript && isSecretSetting(name, item.slice(start)) ? [{ start, end: item.length }] : [];
}

function isReference(item: Json): boolean {
  return typeof item === 'string' && !isLiteral(item);
}

function isScalar(value: Json): boolean {
  return typeof value === 'string' || typeof value === 'number';
}
