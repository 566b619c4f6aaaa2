import { entriesOf } from '../../model/objects/containers/config-sources';
import { serviceViews } from '../../model/objects/network/services';
import { referencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { addNew } from '../../model/values/collections';
import { type FieldPath, type Json, map, text } from '../../model/values/json';
import { unresolvedTokenIn } from '../../model/values/placeholders';
import { type TemplateFault, templateLeftover } from '../../model/values/template-leftovers';
import { TextKind, hasEmptyPart, isObject, isPointer, unfilledPart } from '../../model/values/unfilled-text';
import { causing, type Message } from '../../text/message';
import type { Problem, Report, Rule } from '../rule';

/** Fields that hold the name of an object. */
const NAMES = new Set([
  'name',
  'namespace',
  'serviceName',
  'storageClassName',
  'serviceAccountName',
  'priorityClassName',
  'claimName',
  'secretName',
  'hostname',
  'subdomain',
]);
/** Container fields whose strings are often assembled by code. */
const ARGUMENTS = new Set(['command', 'args', 'value']);
/** Label maps. Their values are short names, so `undefined` within one must come from a bug. */
const WORDS = new Set(['labels', 'matchLabels', 'nodeSelector']);

const MISSING = [
  'a value was missing when the string was built',
  'look for a variable that is not set or a misspelt name in the code that builds the string',
] as const;
const OBJECT = [
  'an object was put into the string instead of its value',
  'put the value itself into the string; a value that is only known later cannot be part of a string',
] as const;
const ADDRESS = [
  'a memory address was put into the string instead of the value',
  'put the value itself into the string; in Go, write *peers if peers is a pointer',
] as const;

const OF_TEMPLATE: Readonly<Record<TemplateFault, readonly [cause: string, fix: string]>> = {
  missing: ['a value was missing when the template was rendered', 'set the value, or correct its name in the template'],
  format: [
    'a template printed a value in a format that does not fit it',
    'convert the value in the template, for example with int, toString or toYaml in Helm',
  ],
  number: [
    'a template printed a large number as a float',
    'put the number in quotes in the values, or convert it with int64 in the template',
  ],
  unrendered: ['a template was not rendered', 'write the value itself, or pass the text through tpl in Helm'],
};

export const missingValue: Rule = {
  id: 'missing-value',
  severity: 'error',
  proof: 'in-use',
  title: 'no string contains a missing value, as in redis:undefined, and no list of strings has a missing item',
  source:
    'ECMAScript, Template Literals and Array.prototype.join; run of encoding/json of Go: null in a list of texts is read as an empty string; pkg.go.dev/fmt (Format errors)',
  all: (all, report) => {
    for (const { service, set } of serviceViews(all)) {
      const name = text(map(service.metadata).name) ?? '';
      const word = unfilledPart(name, 'name');
      // Skip a Service that is named after a broken StatefulSet name or serviceName, which is reported itself.
      const isCovered =
        word === undefined ||
        [set.serviceName, set.name].some(
          (own) => own !== undefined && unfilledPart(own, 'name') !== undefined && name.startsWith(own),
        );
      if (!isCovered) {
        report({ object: service, path: ['metadata', 'name'], word, set, ...messageAndFix('name', name, word) });
      }
    }
    // The backups of a server run in CronJobs, and the name of their bucket is often a token.
    for (const object of all.ofKind('CronJob')) {
      tokensBelow(object, object.spec, ['spec']).forEach((each) => report(each));
    }
    const read = new Set<Json>();
    for (const set of all.sets) {
      ofSet(set, report);
      for (const { kind, name } of referencesOf(set)) {
        const object = kind === 'ConfigMap' || kind === 'Secret' ? all.find(kind, set.namespace, name) : undefined;
        // Check each ConfigMap or Secret once, even if several StatefulSets use it.
        if (object === undefined || !addNew(read, object)) continue;
        if (kind === 'Secret') ofSecret(object, set, report);
        else ofConfigMap(object, set, report);
      }
    }
  },
};

function ofConfigMap(object: Json, set: SetView, report: Report): void {
  for (const [key, value] of Object.entries(map(object.data))) {
    const word = unfilledPart(text(value) ?? '', 'text');
    const field = `${key} of ConfigMap ${object.metadata.name}`;
    const problem =
      word === undefined
        ? (ofToken(field, text(value) ?? '') ?? ofTemplate(field, text(value) ?? ''))
        : { word, ...messageAndFix(field, String(value), word) };
    if (problem !== undefined) report({ object, path: ['data', key], set, ...problem });
  }
}

/** Checks a Secret. A password can be any string, so only a token is an error, and no message quotes the value. */
function ofSecret(object: Json, set: SetView, report: Report): void {
  for (const [key, { content, path }] of entriesOf(object)) {
    const token = ofToken(`${key} of Secret ${object.metadata.name}`, content);
    if (token) report({ object, path, set, ...token });
    const fault = templateLeftover(content)?.fault;
    const word = unfilledPart(content, 'text');
    const explanation = fault ? OF_TEMPLATE[fault] : word && causeOf(word);
    if (!explanation) continue;
    const [cause, fix] = explanation;
    const message = causing(`${key} of Secret ${object.metadata.name} seems to contain a placeholder`, cause);
    report({ object, path, set, severity: 'warning', message, fix });
  }
}

function ofSet(set: SetView, report: Report): void {
  // Broken names that were reported. Names are visited first, so that strings derived from them are not reported too.
  const names = new Set<string>();
  const visit = (value: unknown, path: Array<string | number>, kind: TextKind) => {
    if (typeof value === 'string') {
      const own =
        names.size > 0 && (kind === 'text' || kind === 'argument')
          ? [...names].reduce((rest, name) => rest.replaceAll(name, 'x'), value)
          : value;
      const word = names.size > 0 && names.has(value) ? undefined : unfilledPart(own, kind);
      if (word === undefined) {
        const isNewToken = unresolvedTokenIn(own) !== undefined && (kind !== 'name' || addNew(names, value));
        if (isNewToken) report({ object: set.object, path: [...path], ...ofToken(fieldOf(path), value)! });
        if (kind === 'image' && hasEmptyPart(value)) {
          report({ object: set.object, path: [...path], ...emptyPart(value) });
        }
        const leftover = kind === 'argument' ? ofTemplate(fieldOf(path), value) : undefined;
        if (leftover !== undefined) report({ object: set.object, path: [...path], ...leftover });
        return;
      }
      if (kind === 'name') names.add(value);
      report({
        object: set.object,
        path: [...path],
        word,
        severity: isPointer(word) ? 'warning' : undefined,
        ...messageAndFix(fieldOf(path), value, word),
      });
    } else if (Array.isArray(value)) {
      const texts = value.every((item) => item === null || typeof item !== 'object');
      value.forEach((item, i) => {
        path.push(i);
        if (texts && (item ?? undefined) === undefined) {
          report({ object: set.object, path: [...path], ...emptyPlace(path) });
        } else {
          visit(item, path, kind);
        }
        path.pop();
      });
    } else if (value !== null && typeof value === 'object') {
      for (const key of Object.keys(value)) {
        path.push(key);
        visit((value as Json)[key], path, kindOf(key, path));
        path.pop();
      }
    }
  };
  visit(set.name, ['metadata', 'name'], 'name');
  visit(map(set.object.metadata).namespace, ['metadata', 'namespace'], 'name');
  set.claims.forEach((claim, i) =>
    visit(map(claim.metadata).name, ['spec', 'volumeClaimTemplates', i, 'metadata', 'name'], 'name'),
  );
  visit(set.object, [], 'text');
}

function kindOf(key: string, path: FieldPath): TextKind {
  if (WORDS.has(String(path.at(-2)))) return 'name';
  if (key === 'image') return 'image';
  if (NAMES.has(key)) return 'name';
  return ARGUMENTS.has(key) ? 'argument' : 'text';
}

function fieldOf(path: FieldPath): string {
  return String(path.filter((key) => typeof key === 'string').at(-1));
}

function tokensBelow(object: Json, value: Json, path: FieldPath): Problem[] {
  if (typeof value === 'string') {
    const token = ofToken(fieldOf(path), value);
    return token ? [{ object, path, ...token }] : [];
  }
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(map(value));
  return entries.flatMap(([key, item]) => tokensBelow(object, item, [...path, key]));
}

function ofToken(field: string, value: string): Pick<Problem, 'word' | 'isToken' | 'message' | 'fix'> | undefined {
  const word = unresolvedTokenIn(value);
  if (word === undefined) return undefined;
  return {
    word,
    isToken: true,
    message: causing(`${field} has a token that was not resolved`, 'the pods get that text instead of the value'),
    fix: 'deploy the stack with an output for the token, and then synthesize the manifests with its resolver, such as AwsCdkResolver',
  };
}

function ofTemplate(field: string, value: string): Pick<Problem, 'word' | 'severity' | 'message' | 'fix'> | undefined {
  const { word, fault } = templateLeftover(value) ?? {};
  return word && fault
    ? { word, severity: 'warning', ...messageAndFix(field, value, word, OF_TEMPLATE[fault]) }
    : undefined;
}

function messageAndFix(
  field: string,
  value: string,
  word: string,
  [cause, fix] = causeOf(word),
): { readonly message: Message; readonly fix: string } {
  const at = value.indexOf(word);
  const excerpt = value.length > 80 ? `…${value.slice(Math.max(0, at - 40), at + word.length + 20)}…` : value;
  return { message: causing(`${field} is ${JSON.stringify(excerpt)}`, `${cause}, and ${word} is in its place`), fix };
}

function emptyPart(image: string): { readonly message: Message; readonly fix: string } {
  const [cause, fix] = MISSING;
  return {
    message: causing(
      `image is ${JSON.stringify(image)}`,
      `${cause}, and nothing is in its place, so the container runtime cannot parse the image name`,
    ),
    fix,
  };
}

function emptyPlace(path: FieldPath): { readonly message: Message; readonly fix: string } {
  const field = String(path.at(-2));
  const hasNumbers = field === 'supplementalGroups' || path.at(-3) === 'exitCodes';
  const [replacement, written] = hasNumbers ? ['zero', '0'] : ['an empty string', '""'];
  return {
    message: causing(
      `item ${Number(path.at(-1)) + 1} of ${field} is missing`,
      `the API server puts ${replacement} in its place, and the pods get that`,
    ),
    fix: `give the value, or remove the item; if you mean ${replacement}, write ${written}`,
  };
}

function causeOf(word: string): readonly string[] {
  if (isPointer(word)) return ADDRESS;
  return isObject(word) ? OBJECT : MISSING;
}
