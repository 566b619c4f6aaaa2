import { type ApiObject, Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { NEVER_PRUNED } from '../../model/identity/labels';
import { neverPrunedValue } from '../../model/objects/storage/keep-annotations';
import { map } from '../../model/values/json';
import { ClusterContext } from '../cluster-context';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

const mergedValues = new WeakSet<object>();

/**
 * Merges the annotations by which Argo CD, Flux and Helm keep a StatefulSet with its own annotations. Call it again at
 * each synth, because the user may have replaced one of them since.
 *
 * A StatefulSet that has left the manifests still runs, so Argo CD goes on showing its app as out of sync.
 */
export function neverPrune({ metadata }: ApiObject): void {
  const declared = map(declaredEntries(metadata).annotations);
  for (const key of Object.keys(NEVER_PRUNED)) {
    const own = declared[key];
    if (mergedValues.has(own)) continue;
    const merged = Lazy.any({ produce: () => neverPrunedValue(key, resolvedValue(own)) });
    mergedValues.add(merged);
    metadata.addAnnotation(key, merged);
  }
}

/** A chart that names no cluster may be applied to each. */
export function isInClusterOf(workload: IConstruct, object: ApiObject): boolean {
  const [ofWorkload, ofObject] = [workload, object].map(({ node }) => node.tryGetContext(ClusterContext.CLUSTER));
  return ofWorkload === undefined || ofObject === undefined || ofWorkload === ofObject;
}
