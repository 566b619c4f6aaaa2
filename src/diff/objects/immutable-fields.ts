import { type FieldPath, type Json, map, valueAt } from '../../model/values/json';
import { changedKeys, differences, isSame } from '../engine/differences';
import { isLive, lastApplied } from '../engine/kept';
import { type Pair, groupOf } from '../engine/pairs';

/** A changed field that the API server does not let an update change. */
export interface ImmutableChange {
  readonly path: FieldPath;
  /** The old and the new value. They are left out for the keys of a ConfigMap or Secret. */
  readonly from?: Json;
  readonly to?: Json;
  /** The changed keys of a ConfigMap or Secret. `path` leads to the first of them. */
  readonly keys?: readonly string[];
}

/**
 * The top-level fields that can never change, with their defaults, by API group and kind. e2e/linter/oracle sends a change of
 * each to real API servers.
 */
const IMMUTABLE: ReadonlyMap<string, Readonly<Record<string, Json>>> = new Map(
  Object.entries({
    '/Secret': { type: 'Opaque' },
    'storage.k8s.io/StorageClass': {
      provisioner: undefined,
      parameters: {},
      reclaimPolicy: 'Delete',
      volumeBindingMode: 'Immediate',
    },
    'scheduling.k8s.io/PriorityClass': { value: 0, preemptionPolicy: 'PreemptLowerPriority' },
    'node.k8s.io/RuntimeClass': { handler: undefined },
  }),
);

/** The fields of a PersistentVolume's spec that are not the source of the volume. */
const BESIDE_SOURCE = new Set([
  'accessModes',
  'capacity',
  'claimRef',
  'mountOptions',
  'nodeAffinity',
  'persistentVolumeReclaimPolicy',
  'storageClassName',
  'volumeAttributesClassName',
  'volumeMode',
]);

/** The changes that the API server rejects in an object that diff does not compare field by field. */
export function immutableChanges(pair: Pair): ImmutableChange[] {
  const { old, next } = pair;
  if (old === undefined || next === undefined || isSame(old, next)) return [];
  const type = `${groupOf(next)}/${next.kind}`;
  const fixed = Object.entries(IMMUTABLE.get(type) ?? {}).map(([field, implied]) => ({
    path: [field],
    from: old[field] ?? implied,
    to: next[field] ?? implied,
  }));
  const isFrozen = (type === '/Secret' || type === '/ConfigMap') && old.immutable === true;
  const candidates = [
    ...fixed,
    ...(isFrozen ? [{ path: ['immutable'], from: true, to: next.immutable }] : []),
    ...(type === '/PersistentVolume' ? fieldsOfVolume(map(old.spec), map(next.spec)) : []),
    ...(/^rbac\.authorization\.k8s\.io\/(Cluster)?RoleBinding$/.test(type) ? roleOfBinding(pair) : []),
  ];
  return [
    ...candidates.filter(({ path, from, to }) => !isSame(from, to) && !isLeftInPlace(path, pair)),
    ...(isFrozen ? changedContent(pair) : []),
  ];
}

/** Whether only the live object has a field. An apply removes it only if an earlier manifest had it. */
function isLeftInPlace(path: FieldPath, { old, next }: Pair): boolean {
  return isLive(old) && [next, lastApplied(old)].every((object) => valueAt(object, path) === undefined);
}

function fieldsOfVolume(old: Json, next: Json): ImmutableChange[] {
  const sources = changedKeys(old, next).filter((field) => !BESIDE_SOURCE.has(field));
  const ofSources = sources.flatMap((field) => {
    const path = ['spec', field];
    return differences(old[field], next[field], path, path);
  });
  // An omitted field is the same as an empty one. The Secret for expansion may be added to an existing volume.
  const isAllowed = ({ path, from, to }: ImmutableChange): boolean =>
    (!from && !to) || (path[2] === 'controllerExpandSecretRef' && from === undefined);
  return [
    ...ofSources.filter((each) => !isAllowed(each)),
    { path: ['spec', 'volumeMode'], from: old.volumeMode ?? 'Filesystem', to: next.volumeMode ?? 'Filesystem' },
  ];
}

function roleOfBinding({ old, next }: Pair): ImmutableChange[] {
  return ['kind', 'name'].map((field) => ({
    path: ['roleRef', field],
    from: old.roleRef?.[field],
    to: next.roleRef?.[field],
  }));
}

/** One change for all keys of a ConfigMap or Secret whose bytes differ. */
function changedContent(pair: Pair): ImmutableChange[] {
  const [before, after] = [pair.old, pair.next].map(storedKeysOf);
  const changed = [...new Map([...before, ...after])].filter(
    ([key, { path }]) => before.get(key)?.stored !== after.get(key)?.stored && !isLeftInPlace(path, pair),
  );
  return changed.length === 0 ? [] : [{ path: changed[0][1].path, keys: changed.map(([key]) => key) }];
}

interface StoredKey {
  readonly path: FieldPath;
  /** The field in which the API server stores the value, and its bytes. */
  readonly stored: string;
}

/** The API server merges a Secret's `stringData` into `data`, but keeps a ConfigMap's two fields apart. */
function storedKeysOf(object: Json): Map<string, StoredKey> {
  const isSecret = object.kind === 'Secret';
  const [encoded, plain] = isSecret ? ['data', 'stringData'] : ['binaryData', 'data'];
  const keys = new Map<string, StoredKey>();
  for (const field of [encoded, plain]) {
    for (const [key, value] of Object.entries(map(object[field]))) {
      const bytes = Buffer.from(String(value ?? ''), field === encoded ? 'base64' : 'utf8');
      keys.set(key, { path: [field, key], stored: `${isSecret ? 'data' : field} ${bytes.toString('base64')}` });
    }
  }
  return keys;
}
