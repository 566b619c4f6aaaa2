import { type ApiObject, Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { NEVER_PRUNED } from '../../model/identity/labels';
import { neverPrunedValue } from '../../model/objects/storage/deletion-policies';
import { map } from '../../model/values/json';
import { isInApp } from '../stages/in-tree';
import { declaredEntries } from '../values/plain';
import { resolvedValue } from '../values/tokens';

/** The workloads for whose sake an object is kept. */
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
  for (const key of Object.keys(NEVER_PRUNED)) {
    const own = declared[key];
    if (mergedValues.has(own)) continue;
    const merged = Lazy.any({
      produce: () => ([...keepers].some(isInApp) ? neverPrunedValue(key, resolvedValue(own)) : own),
    });
    mergedValues.add(merged);
    object.metadata.addAnnotation(key, merged);
  }
}
