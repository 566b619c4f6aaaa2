import { type ApiObject, Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { NEVER_PRUNED, OUTLIVES_APP } from '../../model/identity/labels';
import { keptByDefaultValue, neverPrunedValue } from '../../model/objects/storage/keep-annotations';
import { map } from '../../model/values/json';
import { ClusterContext } from '../cluster-context';
import { isInApp } from '../stages/in-tree';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

/** The workloads for whose sake an object is kept. */
interface Keepers {
  /** Those with `preventDeletion`, which overrules the object's own annotations. */
  readonly insisting: Set<IConstruct>;
  readonly byDefault: Set<IConstruct>;
}

const keepersOf = new WeakMap<ApiObject, Keepers>();
const mergedValues = new WeakSet<object>();

/** Makes Argo CD, Flux and Helm keep an object, whatever its own annotations say. */
export function neverPrune(object: ApiObject, workload: IConstruct): void {
  annotate(object).insisting.add(workload);
}

/** Makes Argo CD, Flux and Helm keep an object, unless its own annotations say otherwise. */
export function keepByDefault(object: ApiObject, workload: IConstruct): void {
  annotate(object).byDefault.add(workload);
}

/** A chart that names no cluster may be applied to each. */
export function isInClusterOf(workload: IConstruct, object: ApiObject): boolean {
  const clusterOf = ({ node }: IConstruct): unknown => node.tryGetContext(ClusterContext.CLUSTER);
  return [undefined, clusterOf(workload)].includes(clusterOf(object));
}

/**
 * Merges the annotations that keep an object with its own. This runs again at each synth, because the user may have
 * replaced one of them since.
 *
 * The values are lazy, so that the object gets its own annotations back if the workload is removed from the app.
 */
function annotate(object: ApiObject): Keepers {
  const keepers = keepersOf.get(object) ?? { insisting: new Set(), byDefault: new Set() };
  keepersOf.set(object, keepers);
  const declared = map(declaredEntries(object.metadata).annotations);
  // A StatefulSet that has left the manifests still runs, so Argo CD must show the app as out of sync.
  const annotations = object.kind === 'StatefulSet' ? NEVER_PRUNED : OUTLIVES_APP;
  for (const key of Object.keys(annotations)) {
    const own = declared[key];
    if (mergedValues.has(own)) continue;
    const merged = Lazy.any({ produce: () => valueFor(keepers, key, own) });
    mergedValues.add(merged);
    object.metadata.addAnnotation(key, merged);
  }
  return keepers;
}

function valueFor({ insisting, byDefault }: Keepers, key: string, own: unknown): unknown {
  if (insisting.values().some(isInApp)) return neverPrunedValue(key, resolvedValue(own));
  return byDefault.values().some(isInApp) ? keptByDefaultValue(key, resolvedValue(own)) : own;
}
