import { type ApiObject, Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { NEVER_PRUNED, OUTLIVES_APP } from '../../model/identity/labels';
import { neverPrunedValue } from '../../model/objects/storage/keep-annotations';
import { map } from '../../model/values/json';
import { ClusterContext } from '../cluster-context';
import { isInApp } from '../stages/in-tree';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

/** The workloads with `preventDeletion` for whose sake an object is kept. */
const keepersOf = new WeakMap<ApiObject, Set<IConstruct>>();
const mergedValues = new WeakSet<object>();

/**
 * Merges the annotations by which Argo CD, Flux and Helm keep an object with the object's own annotations. Call it
 * again at each synth, because the user may have replaced one of them since.
 *
 * The values are lazy, so that the object gets its own annotations back if the workload is removed from the app.
 */
export function neverPrune(object: ApiObject, workload: IConstruct): void {
  const keepers = (keepersOf.get(object) ?? new Set()).add(workload);
  keepersOf.set(object, keepers);
  const declared = map(declaredEntries(object.metadata).annotations);
  // A StatefulSet that has left the manifests still runs, so Argo CD must show the app as out of sync.
  const annotations = object.kind === 'StatefulSet' ? NEVER_PRUNED : OUTLIVES_APP;
  for (const key of Object.keys(annotations)) {
    const own = declared[key];
    if (mergedValues.has(own)) continue;
    const merged = Lazy.any({
      produce: () => (keepers.values().some(isInApp) ? neverPrunedValue(key, resolvedValue(own)) : own),
    });
    mergedValues.add(merged);
    object.metadata.addAnnotation(key, merged);
  }
}

/** A chart that names no cluster may be applied to each. */
export function isInClusterOf(workload: IConstruct, object: ApiObject): boolean {
  const [ofWorkload, ofObject] = [workload, object].map(({ node }) => node.tryGetContext(ClusterContext.CLUSTER));
  return ofWorkload === undefined || ofObject === undefined || ofWorkload === ofObject;
}
