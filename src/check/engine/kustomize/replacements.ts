import { type Resource, type Targets, UNKNOWN, updated, withStrings } from './resource';
import { type FieldPath, type Json, list, map, text, valueAt } from '../../../model/values/json';

const DEFAULT_FIELD = 'metadata.name';

/** Applies one entry of `replacements`, which copies a field of one object into fields of others. */
export function applyReplacement(replacement: Json, targets: Targets): void {
  const value = replacement.sourceValue ?? valueOfSource(map(replacement.source), targets) ?? UNKNOWN;
  for (const { select, reject, fieldPaths = [DEFAULT_FIELD], options } of list(replacement.targets).map(map)) {
    const rejected = new Set(list(reject).flatMap((each) => targets.of(map(each))));
    for (const resource of targets.of(map(select)).filter((each) => !rejected.has(each))) {
      for (const path of list(fieldPaths).flatMap((field) => pathsOf(resource.object, field))) {
        resource.object = updated(resource.object, path, (old) => replaced(old, value, map(options)));
      }
      resource.hasUnknownValue ||= value === UNKNOWN;
    }
  }
}

/** Fills in `$(NAME)` for each entry of `vars`. */
export function applyVariables(variables: readonly Json[], resources: readonly Resource[], targets: Targets): void {
  const values = new Map<unknown, Json>();
  for (const { name, objref, fieldref } of variables.map(map)) {
    const source = { ...map(objref), fieldPath: fieldref?.fieldPath ?? fieldref?.fieldpath };
    values.set(name, valueOfSource(source, targets));
  }
  for (const resource of resources) {
    const filledIn = (reference: string, name: string): string => {
      if (!values.has(name)) return reference;
      // Even a known value is not what the file says, so no message should quote it.
      resource.hasUnknownValue = true;
      return text(values.get(name)) ?? UNKNOWN;
    };
    resource.object = withStrings(resource.object, (value) => value.replace(/\$\(([\w.-]+)\)/g, filledIn));
  }
}

function valueOfSource(source: Json, targets: Targets): Json {
  const object = targets.of(source)[0]?.object;
  // The content of a Secret must not reach a field that a message may quote.
  const [path] = pathsOf(object, source.fieldPath ?? DEFAULT_FIELD);
  if (path === undefined || (object?.kind === 'Secret' && path[0] !== 'metadata')) return undefined;
  const value = valueAt(object, path);
  const { delimiter, index = 0 } = map(source.options);
  return text(delimiter) && Number.isInteger(index) ? text(value)?.split(delimiter)[index] : value;
}

function replaced(old: Json, value: Json, { delimiter, index = 0 }: Json): Json {
  if (typeof value === 'object') return value;
  // A field keeps its type.
  if (typeof old === 'number' && /^\d+$/.test(String(value))) return Number(value);
  if (typeof old !== 'string') return value;
  if (!text(delimiter) || !Number.isInteger(index)) return String(value);
  const parts = old.split(delimiter);
  if (index < 0) parts.unshift(value);
  else parts.splice(index, 1, value);
  return parts.join(delimiter);
}

/** The fields that a path such as `spec.containers.[name=db].env.*.value` names in an object. */
function pathsOf(object: Json, field: unknown): FieldPath[] {
  const steps = text(field)?.match(/\[[^\]]*\]|(?:\\\.|[^.[])+/g) ?? [];
  let paths: FieldPath[] = steps.length > 0 ? [[]] : [];
  for (const step of steps) {
    const plain = step.replace(/^\[|\]$|\\/g, '');
    paths = paths.flatMap((path) => keysOf(valueAt(object, path), plain).map((key) => [...path, key]));
  }
  return paths;
}

function keysOf(holder: Json, step: string): FieldPath {
  if (!Array.isArray(holder)) return step === '*' || step.includes('=') ? [] : [step];
  const [key, value] = step.split('=');
  const isMeant = (item: Json, i: number): boolean =>
    value === undefined
      ? step === '*' || step === String(i)
      : [value, Number(value)].includes(key ? item?.[key] : item);
  return holder.flatMap((item, i) => (isMeant(item, i) ? i : []));
}
