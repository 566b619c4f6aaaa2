import { append } from '../../../model/values/collections';
import { type FieldPath, type Json, isMap, map, text } from '../../../model/values/json';

/** Stands for a value that Kustomize takes from something that is not in the input. */
export const UNKNOWN = '${SET_BY_KUSTOMIZE}';

/** Objects of a build that are not in the input: `unread` as in a remote base, or `generated` by a chart or a plugin. */
export type Gap = 'unread' | 'generated';

/** An object on its way through a build. */
export interface Resource {
  /** The object as its file has it; undefined for one that Kustomize generates. */
  readonly written?: Json;
  /** The object so far. Builds share it, so a step replaces it and never modifies it. Undefined once it is deleted. */
  object: Json;
  /** The names that it had before a prefix or suffix was added. Patches and references may still use them. */
  formerNames: readonly string[];
  /** Whether some field contains `UNKNOWN`. */
  hasUnknownValue?: boolean;
  /** Whether a step that we cannot follow, such as a plugin, may have changed any of its fields. */
  isUncertain?: boolean;
  /** The gaps in which the objects that belong to it may be. */
  gaps?: readonly Gap[];
}

export function namesOf({ object, formerNames }: Resource): string[] {
  return [text(object?.metadata?.name) ?? '', ...formerNames];
}

/** Finds the resources that the target of a patch or a replacement selects. */
export class Targets {
  private readonly byName = new Map<string, Resource[]>();

  constructor(private readonly resources: readonly Resource[]) {
    for (const resource of resources) {
      for (const name of new Set(namesOf(resource))) append(this.byName, name, resource);
    }
  }

  of(target: Json): Resource[] {
    const isPlainName = /^[\w-]+$/.test(text(target.name) ?? '');
    const candidates = isPlainName ? (this.byName.get(target.name) ?? []) : this.resources;
    return candidates.filter((resource) => resource.object !== undefined && isSelected(resource, target));
  }
}

function isSelected(resource: Resource, target: Json): boolean {
  const { apiVersion, kind, metadata } = resource.object;
  const [version, group = ''] = (text(apiVersion) ?? '').split('/').reverse();
  const namespaces = [metadata?.namespace, resource.written?.metadata?.namespace];
  return (
    matches(target.kind, kind) &&
    matches(target.group, group) &&
    matches(target.version, version) &&
    namesOf(resource).some((name) => matches(target.name, name)) &&
    namespaces.some((namespace) => matches(target.namespace, namespace ?? 'default')) &&
    meetsSelector(target.labelSelector, map(metadata?.labels)) &&
    meetsSelector(target.annotationSelector, map(metadata?.annotations))
  );
}

/** The fields of a target are regular expressions for the whole value. */
function matches(pattern: unknown, value: unknown): boolean {
  if (typeof pattern !== 'string' || pattern === '' || pattern === value) return true;
  try {
    return new RegExp(`^(?:${pattern})$`).test(text(value) ?? '');
  } catch {
    return false;
  }
}

/** Evaluates a selector in the syntax of kubectl, such as `app=db,tier in (a,b),!canary`. */
function meetsSelector(selector: unknown, labels: Record<string, unknown>): boolean {
  const requirements = text(selector)?.match(/(?:[^,(]|\([^)]*\))+/g) ?? [];
  return requirements.every((requirement) => {
    const [, not, key, operator, values] = /^\s*(!?)\s*([^\s=!]*)\s*(==?|!=|in|notin)?(.*)$/s.exec(requirement)!;
    if (operator === undefined) return Object.hasOwn(labels, key) === (not === '');
    const isListed = values.split(',').some((value) => value.replace(/[\s()]/g, '') === labels[key]);
    return operator === '!=' || operator === 'notin' ? !isListed : isListed;
  });
}

/** Returns a copy in which one field has another value. Missing mappings on the way are created. */
export function updated(at: Json, [key, ...rest]: FieldPath, change: (value: Json) => Json): Json {
  if (key === undefined) return change(at);
  if (Array.isArray(at)) return at.map((item, i) => (i === Number(key) ? updated(item, rest, change) : item));
  const fields = map(at);
  return { ...fields, [key]: updated(Object.hasOwn(fields, key) ? fields[key] : undefined, rest, change) };
}

/** Where a string is: its key, the mapping that has this key, and the key of that mapping. Lists are passed over. */
export interface StringPlace {
  readonly key?: string;
  readonly holder?: Json;
  readonly holderKey?: string;
}

/** Returns a copy in which every string has gone through `change`. */
export function withStrings(
  at: Json,
  change: (value: string, place: StringPlace) => string,
  place: StringPlace = {},
): Json {
  if (typeof at === 'string') return change(at, place);
  if (Array.isArray(at)) return at.map((item) => withStrings(item, change, place));
  if (!isMap(at)) return at;
  return Object.fromEntries(
    Object.keys(at).map((key) => [key, withStrings(at[key], change, { key, holder: at, holderKey: place.key })]),
  );
}
