import { type FieldPath, type Json, list, map, text } from '../../values/json';
import { hasCiphertext } from '../completion/replaced-values';
import { PodView } from '../pod-view';
import type { SetView } from '../set-view';

/** A ConfigMap or Secret that a pod refers to. */
export interface ConfigReference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** All fields of the reference, such as `key` and `items`. */
  readonly fields: Json;
}

/** What a volume, an entry of `envFrom` or a `valueFrom` refers to. */
export function referencesIn(holder: Json): ConfigReference[] {
  const { configMap, configMapRef, configMapKeyRef, secret, secretRef, secretKeyRef, projected } = map(holder);
  if (projected) return list(projected.sources).flatMap(referencesIn);
  const ofSecret = secret ?? secretRef ?? secretKeyRef;
  const fields = map(ofSecret ?? configMap ?? configMapRef ?? configMapKeyRef);
  const name = text(fields.secretName ?? fields.name);
  return name === undefined ? [] : [{ kind: ofSecret ? 'Secret' : 'ConfigMap', name, fields }];
}

/** A key of a ConfigMap or Secret. */
export interface DataEntry {
  /** The value as a container gets it. */
  readonly content: string;
  readonly object: Json;
  readonly path: FieldPath;
  readonly secret: boolean;
}

/** The keys of a ConfigMap or Secret; undefined if it is not in the manifests. Only a `PodView` opens Secrets. */
export function entriesAt(set: SetView, { kind, name }: ConfigReference): ReadonlyMap<string, DataEntry> | undefined {
  const findIn = (each: SetView) => each.all.find(kind, each.namespace, name);
  if (kind === 'Secret' && !(set instanceof PodView)) return undefined;
  const object = findIn(set) ?? (set instanceof PodView ? findIn(set.other) : undefined);
  return object && entriesOf(object);
}

const decoded = new WeakMap<Json, ReadonlyMap<string, DataEntry>>();

/** The decoded entries of a ConfigMap or Secret. Cached, because many StatefulSets may share the object. */
export function entriesOf(object: Json): ReadonlyMap<string, DataEntry> {
  const known = decoded.get(object);
  if (known) return known;
  const secret = object.kind === 'Secret';
  const [encodedField, plainField] = secret ? ['data', 'stringData'] : ['binaryData', 'data'];
  const entries = new Map<string, DataEntry>();
  for (const field of [encodedField, plainField]) {
    for (const [key, value] of Object.entries(map(object[field]))) {
      const written = text(value);
      if (written === undefined) continue;
      // SOPS replaces the base64 text with its own, which must stay recognizable.
      const isEncoded = field === encodedField && !hasCiphertext(written);
      const content = isEncoded ? Buffer.from(written, 'base64').toString() : written;
      entries.set(key, { content, object, path: [field, key], secret });
    }
  }
  decoded.set(object, entries);
  return entries;
}
