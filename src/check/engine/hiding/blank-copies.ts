import {
  CHOICES,
  type Content,
  DIRECTORIES,
  IMAGE,
  NAME,
  OWN_COUNT,
  QUANTITY,
  TYPES_IN_WORKLOADS,
  contentOf,
} from './shown-fields';
import { type Json, isMap, map } from '../../../model/values/json';
import { isKnownChart } from '../../../model/values/server-words';
import { type KnownField, allFieldNames, fieldsOf, typeOfKind } from '../../../rules/fields/known-fields';
import { differsByTypo } from '../../../text/nearest';

/** Matches a stand-in. It is a valid name, label value and Base64 string, so that it causes few findings of its own. */
export const STAND_IN = /hidden\d{6,}/;

const NUMBERS = new Set(['int32', 'int64', 'int-or-text', 'quantity', 'quantities']);
const MAPS = new Set(['texts', 'bytes', 'quantities']);
/** The fields that every object has. They are described in the same way for each kind. */
const ANY_KIND = 'v1/ConfigMap';
const OF_ANY_KIND = ['apiVersion', 'kind', 'metadata'];

/**
 * Copies manifests with a stand-in for each value. Only the names, keys and other fields that `shown-fields.ts` lists
 * remain, so whatever is computed from the copies is safe to print. Equal values get the same stand-in, so that
 * selectors still match and a comparison still finds the changes.
 */
export class BlankCopies {
  /** The keys and strings that remain in the copies made so far. */
  readonly kept = new Set<string>();
  private readonly standIns = new Map<string, string>();
  /** The names of the objects, the words in those names, and the keys of ConfigMaps and Secrets. */
  private readonly names = new Set<string>();

  constructor(objects: readonly Json[]) {
    for (const { metadata, data, stringData } of objects) {
      const name = metadata?.name;
      if (typeof name === 'string' && NAME.test(name)) {
        for (const word of [name, ...name.split('-')]) this.names.add(word);
      }
      for (const [key, value] of Object.entries({ ...map(data), ...map(stringData) })) {
        if (isField(key, value)) this.names.add(key);
      }
    }
  }

  of(object: Json): Json {
    const type = typeOfKind(object.apiVersion, object.kind);
    if (type !== undefined) return this.struct(object, type);
    const entries = Object.entries(object);
    const common = Object.fromEntries(entries.filter(([key]) => OF_ANY_KIND.includes(key)));
    const own = Object.fromEntries(entries.filter(([key]) => !OF_ANY_KIND.includes(key)));
    return { ...this.struct(common, ANY_KIND), ...this.undescribed(own, TYPES_IN_WORKLOADS.get(object.kind)) };
  }

  private struct(value: Json, type: string): Json {
    if (!isMap(value)) return this.hidden(value);
    const fields = fieldsOf(type)!;
    return mapEntries(value, (key, item) => {
      const field = fields.get(key);
      if (field !== undefined) return [this.keep(key), this.field(item, field, contentOf(type, key))];
      // An unknown key may be the rest of a value with a colon or comma, or a line of a file that is not indented.
      const isMeantAsField = allFieldNames().has(key) || [...fields.keys()].some((name) => differsByTypo(key, name));
      return [isMeantAsField ? this.keep(key) : this.hidden(key), this.undescribed(item)];
    });
  }

  private field(value: Json, field: KnownField, content: Content): Json {
    if (field.list) {
      const item = { ...field, list: false };
      return Array.isArray(value) ? value.map((each) => this.field(each, item, content)) : this.hidden(value);
    }
    if (field.type !== undefined) return this.struct(value, field.type);
    // A status is not described.
    if (field.value?.endsWith('Status')) return this.undescribed(value);
    const isNumeric = NUMBERS.has(field.value ?? '');
    const scalar = (item: Json): Json => (isNumeric && typeof item === 'number' ? item : this.text(item, content));
    if (!MAPS.has(field.value ?? '') || !isMap(value)) return scalar(value);
    const isCount = (key: string, item: Json): boolean => typeof item === 'string' && OWN_COUNT.test(`${key}=${item}`);
    return mapEntries(value, (key, item) => [this.key(key, item), isCount(key, item) ? this.keep(item) : scalar(item)]);
  }

  /**
   * Copies a part of which the meaning is unknown, such as the values of a Helm release. Only its keys and the names
   * of well-known charts remain.
   *
   * @param types the types of the fields that are described after all, by their paths
   */
  private undescribed(value: Json, types?: Readonly<Record<string, string>>, path = ''): Json {
    if (Array.isArray(value)) return value.map((item) => this.undescribed(item));
    if (!isMap(value)) return this.hidden(value);
    return mapEntries(value, (key, item) => {
      if (key === 'chart' && isKnownChart(item)) return [this.keep(key), this.keep(item)];
      const isDescribed = types !== undefined && Object.hasOwn(types, path + key);
      const copy = isDescribed
        ? this.struct(item, types[path + key])
        : this.undescribed(item, types, types && `${path}${key}.`);
      return [this.key(key, item), copy];
    });
  }

  private key(key: string, value: Json): string {
    return isField(key, value) ? this.keep(key) : this.hidden(key);
  }

  private text(value: Json, content: Content): Json {
    if (typeof value !== 'string') return this.hidden(value);
    if (content !== 'path') return this.isShown(value, content) ? this.keep(value) : this.hidden(value);
    const isKnown = (part: string): boolean => DIRECTORIES.has(part) || this.names.has(part);
    const parts = value.split('/');
    if (parts.every(isKnown)) return this.keep(value);
    return parts.map((part) => (isKnown(part) ? part : this.hidden(part))).join('/');
  }

  private isShown(value: string, content: Exclude<Content, 'path'>): boolean {
    switch (content) {
      case 'name':
        return NAME.test(value);
      case 'image':
        return IMAGE.test(value);
      case 'quantity':
        return QUANTITY.test(value);
      case 'label':
        return CHOICES.has(value) || value.split('-').every((word) => this.names.has(word));
      case 'choice':
        return CHOICES.has(value);
      case 'value':
        return false;
    }
  }

  private keep(text: string): string {
    this.kept.add(text);
    return text;
  }

  /** The stand-in for a value. A list or mapping gets a single one, because its keys may be parts of a password. */
  private hidden(value: Json): Json {
    if (value === undefined || value === null || value === '' || typeof value === 'boolean') return value;
    const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
    return this.standIns.getOrInsertComputed(text, () => `hidden${String(this.standIns.size).padStart(6, '0')}`);
  }
}

/** Whether a key names a field. One without a value may be a password that YAML has read as a mapping: `{abc}`. */
function isField(key: string, value: Json): boolean {
  return NAME.test(key) && value !== null;
}

function mapEntries(value: object, change: (key: string, item: Json) => [string, Json]): Json {
  return Object.fromEntries(Object.entries(value).map(([key, item]) => change(key, item)));
}
