import { AUTOSCALER, AUTOSCALER_V1 } from './autoscaler';
import { PERSISTENT_VOLUME_CLAIM } from './claim';
import { CONFIG_MAP, NAMESPACE, SECRET, SERVICE_ACCOUNT, WITHOUT_DATA } from './configuration';
import { BUDGET, NETWORK_POLICY } from './policies';
import { SERVICE } from './service';
import type { Struct } from './shape';
import { STATEFUL_SET } from './stateful-set';
import { STORAGE_CLASS } from './storage-class';
import type { ShapeMismatch } from './walk';
import { isClusterDns } from '../../model/objects/hosts/cluster-dns-config';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, formatPath, shown } from '../../model/values/json';
import { owningSet } from '../readers/owning-set';

/** The kinds whose fields are validated. */
export const KINDS: ReadonlyArray<readonly [kind: string, shape: Struct, version?: string]> = [
  ['Service', SERVICE],
  ['StatefulSet', STATEFUL_SET],
  ['PodDisruptionBudget', BUDGET],
  ['NetworkPolicy', NETWORK_POLICY],
  ['HorizontalPodAutoscaler', AUTOSCALER, 'autoscaling/v2'],
  ['HorizontalPodAutoscaler', AUTOSCALER_V1, 'autoscaling/v1'],
  ['PersistentVolumeClaim', PERSISTENT_VOLUME_CLAIM],
  ['StorageClass', STORAGE_CLASS, 'storage.k8s.io/v1'],
  ['Namespace', NAMESPACE],
  ['ServiceAccount', SERVICE_ACCOUNT],
  ['ConfigMap', CONFIG_MAP],
  ['Secret', SECRET],
];

/** Calls `visit` for every object whose kind is in `KINDS`, with the shape to validate it against. */
export function eachDescribed(all: ObjectSet, visit: (object: Json, shape: Struct) => void): void {
  for (const [kind, shape, version] of KINDS) {
    const holdsData = kind === 'ConfigMap' || kind === 'Secret';
    for (const object of all.ofKind(kind)) {
      if (version !== undefined && object.apiVersion !== version) continue;
      // The data of a ConfigMap or Secret may be large, so validate it only if a StatefulSet or the cluster DNS uses
      // it.
      visit(object, holdsData && !owningSet(all, object) && !isClusterDns(object) ? WITHOUT_DATA : shape);
    }
  }
}

const isLong = (value: unknown) =>
  value !== null && typeof value === 'object' && !Array.isArray(value) && shown(value).endsWith('…');

/** Field and value, for a message. The values of a Secret must not reach logs. */
export function describeMismatch(object: Json, { path, value, unreadable }: ShapeMismatch): string {
  if (path.length === 0) return `the ${object.kind} has an invalid combination of values`;
  const field = typeof path.at(-1) === 'number' ? formatPath(path.slice(-2)) : String(path.at(-1));
  if (value === undefined) return `${field} is missing`;
  if (object.kind === 'Secret') return `${field} has a value that is not shown here`;
  // Do not print an object that is so long that it would be truncated.
  if (isLong(value)) return unreadable ? `${field} is a mapping` : `${field} has an invalid combination of values`;
  return `${field} is ${shown(value)}`;
}
