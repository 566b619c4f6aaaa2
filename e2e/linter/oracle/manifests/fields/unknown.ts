import { Place, placesOf, valueAt, withValue } from './field-path';
import { formatPath } from '../../../../../src/model/values/json';
import { KNOWN } from '../../../../../src/rules/fields/known';

/** An object with added fields that the API server may not know. They are set to null, which every field accepts. */
export interface Strange {
  readonly object: any;
  /** The paths of the added fields. */
  readonly added: readonly string[];
}

/** No API has such a field. */
const NOBODYS = 'fieldThatNobodyHas';
/** How many fields are added at once. The API server reports at most a hundred unknown fields. */
const AT_ONCE = 80;

/**
 * The field names of all versions, by type. They are parsed here rather than by the rules' own parser, so that the test
 * is independent of it.
 */
const TYPES = new Map(
  KNOWN.trim()
    .split('\n')
    .map((line): [string, Map<string, string>] => {
      const [type, ...fields] = line.split(' ');
      return [
        type,
        new Map(fields.map((field): [string, string] => [/^\w+/.exec(field)![0], /:\*?(.+)$/.exec(field)?.[1] ?? ''])),
      ];
    }),
);

/** The API type at a path of an object, or undefined for a scalar or a map with user-defined keys. */
export function typeAt(object: any, place: Place): string | undefined {
  let type: string | undefined = `${object.apiVersion}/${object.kind}`;
  for (const key of place) if (typeof key === 'string') type = TYPES.get(type ?? '')?.get(key);
  return TYPES.has(type ?? '') ? type : undefined;
}

/**
 * Adds fields to each struct of the object: every field that some Kubernetes version has there, and one that no version
 * has.
 */
export function strangeFields(object: any): Strange[] {
  const wanted = placesOf(object).flatMap((place) => {
    const value = valueAt(object, place);
    if (value === null || typeof value !== 'object' || Array.isArray(value)) return [];
    const type = typeAt(object, place);
    // A map with user-defined keys cannot have unknown fields.
    if (type === undefined) return [];
    return [...TYPES.get(type)!.keys(), NOBODYS]
      .filter((name) => !(name in value))
      .map((name): Place => [...place, name]);
  });
  return Array.from({ length: Math.ceil(wanted.length / AT_ONCE) }, (_, i) =>
    wanted.slice(i * AT_ONCE, (i + 1) * AT_ONCE),
  ).map((places) => ({
    object: places.reduce((now, place) => withValue(now, place, null), object),
    added: places.map(formatPath),
  }));
}

/** Extracts the unknown fields from the error for a request with strict field validation. */
export function unknownIn(said: string): string[] {
  return [...said.matchAll(/unknown field "([^"]+)"/g)].map(([, field]) => field);
}
