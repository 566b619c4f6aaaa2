import { type Resource, type Targets, updated } from './resource';
import { type Json, isMap, list, map, text, valueAt } from '../../../model/values/json';

/** The lists that a strategic merge patch merges, with the keys that identify their items. It replaces other lists. */
const MERGE_KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ['containers', ['name']],
  ['initContainers', ['name']],
  ['env', ['name']],
  ['volumes', ['name']],
  ['imagePullSecrets', ['name']],
  ['volumeMounts', ['mountPath']],
  ['volumeDevices', ['devicePath']],
  ['ports', ['containerPort', 'port']],
  ['hostAliases', ['ip']],
  ['topologySpreadConstraints', ['topologyKey']],
]);

/**
 * Applies one entry of `patches`.
 *
 * @param documents the content of the patch; undefined if it cannot be read
 */
export function applyPatch(documents: readonly Json[] | undefined, target: Json, targets: Targets): void {
  if (documents === undefined) {
    for (const resource of targets.of(map(target))) resource.isUncertain = true;
    return;
  }
  for (const patch of documents) {
    const { name, namespace } = map(patch.metadata);
    for (const resource of targets.of(isMap(target) ? target : { kind: patch.kind, name, namespace })) {
      if (Array.isArray(patch)) applyOperations(resource, patch);
      else resource.object = merged(resource.object, withoutIdentity(patch));
    }
  }
}

/** The kind and name in a patch only select its target. */
function withoutIdentity(patch: Json): Json {
  return { ...without(patch, 'apiVersion', 'kind'), metadata: without(patch.metadata, 'name', 'namespace') };
}

/** The result of a strategic merge patch; undefined if the patch deletes the value. */
function merged(value: Json, patch: Json, field = ''): Json {
  if (Array.isArray(patch)) return mergedList(list(value), patch, MERGE_KEYS.get(field));
  if (!isMap(patch)) return patch ?? undefined;
  if (patch.$patch === 'delete') return undefined;
  const fields = new Map(Object.entries(patch.$patch === 'replace' ? {} : map(value)));
  for (const key of Object.keys(patch).filter((each) => !each.startsWith('$'))) {
    const result = merged(fields.get(key), patch[key], key);
    if (result === undefined) fields.delete(key);
    else fields.set(key, result);
  }
  return Object.fromEntries(fields);
}

/** As in Kustomize, the items of the patch come first. The order matters to `$(NAME)` and to later JSON patches. */
function mergedList(items: readonly Json[], patch: readonly Json[], keys: readonly string[] | undefined): Json[] {
  const given = patch.filter((item) => item?.$patch !== 'replace' || Object.keys(item).length > 1);
  if (keys === undefined || given.length < patch.length) return given;
  const idOf = (item: Json): unknown => keys.map((key) => item?.[key]).find((id) => id !== undefined);
  const byId = new Map(items.map((item) => [idOf(item), item]));
  const patchedIds = new Set(given.map(idOf));
  return [
    ...given.flatMap((item) => merged(byId.get(idOf(item)), item) ?? []),
    ...items.filter((item) => !patchedIds.has(idOf(item))),
  ];
}

/** Applies a JSON patch (RFC 6902). */
function applyOperations(resource: Resource, operations: readonly Json[]): void {
  const name = text(resource.object.metadata?.name) ?? '';
  for (const { op, path, from, value } of operations.map(map)) {
    const [target, source] = [path, from].map(keysOfPointer);
    if (op === 'test' || target.length === 0) continue;
    const added = op === 'move' || op === 'copy' ? valueAt(resource.object, source) : value;
    if (op === 'move') resource.object = withRemoved(resource.object, source);
    if (op === 'remove' || op === 'replace') resource.object = withRemoved(resource.object, target);
    if (op !== 'remove') resource.object = withAdded(resource.object, target, added);
  }
  if (resource.object.metadata?.name !== name) resource.formerNames = [name, ...resource.formerNames];
}

function keysOfPointer(pointer: unknown): string[] {
  const [, ...keys] = (text(pointer) ?? '').split('/');
  return keys.map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
}

function withRemoved(object: Json, path: readonly string[]): Json {
  const key = path.at(-1)!;
  return updated(object, path.slice(0, -1), (holder) =>
    Array.isArray(holder) ? holder.filter((_, i) => i !== Number(key)) : without(holder, key),
  );
}

function withAdded(object: Json, path: readonly string[], value: Json): Json {
  const key = path.at(-1)!;
  return updated(object, path.slice(0, -1), (holder) => {
    if (key === '-') return [...list(holder), value];
    if (!Array.isArray(holder)) return { ...map(holder), [key]: value };
    return [...holder.slice(0, Number(key)), value, ...holder.slice(Number(key))];
  });
}

function without(value: Json, ...keys: string[]): Json {
  return Object.fromEntries(Object.entries(map(value)).filter(([key]) => !keys.includes(key)));
}
