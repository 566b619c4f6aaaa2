// A Namespace can hold the data of other apps, and PVCs whose StatefulSet is gone. The manifests show neither.
import type { AppliedBy } from '../../check/engine/settings/applied-by';
import { NEVER_PRUNED } from '../../model/identity/labels';
import { syncOptionsIn } from '../../model/identity/sync-options';
import { isKept, keepAnnotationOf } from '../../model/objects/pruning';
import { type Json, map, text } from '../../model/values/json';
import { hazard, ofWholeObject } from '../changes/change';
import { objectField } from '../changes/field';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

const LOSS = 'every StatefulSet and PVC in it, also those of other apps';

/** Reports each Namespace that loses an annotation against its deletion. The later change that deletes it may be no diff. */
export function reportUnkeptNamespaces({ objectChanges, settings }: Renderings, results: Results): void {
  for (const { old, next, newStored } of objectChanges) {
    if (old?.kind !== 'Namespace' || next === undefined) continue;
    const remaining = protectionsOf(newStored, settings.appliedBy);
    const lost = protectionsOf(old, settings.appliedBy).filter((each) => !remaining.includes(each));
    if (lost.length === 0) continue;
    const message = `the Namespace loses ${lost.join(', ')}: removing it or deleting its app then deletes ${LOSS}`;
    const path = ['metadata', 'annotations'];
    results.add(next, {
      ...ofWholeObject(hazard('diff-namespace-unkept', message)),
      fix: 'keep the annotations, which Keep.annotations() returns, unless the namespace has no data that you need',
      path,
      before: path,
      identity: { what: 'annotations', values: lost },
    });
  }
}

/** Lists a removed Namespace in which the manifests have no data, unless an annotation keeps it. */
export function reviewRemovedNamespace(old: Json, { settings }: Renderings, results: Results): void {
  if (isKept(old, settings.appliedBy)) return;
  const message = `is removed from the manifests, so pruning deletes it with ${LOSS}; check in the cluster that it has none`;
  results.addReviewEntries(old, [{ topic: 'data', field: objectField(old), message }]);
  results.markReported(old);
}

/** Each value of an object by which the tool keeps it, as `key: value`. If the tool is unknown, those of all tools. */
function protectionsOf(object: Json, appliedBy: AppliedBy | undefined): string[] {
  const annotations = map(object.metadata?.annotations);
  const keys = Object.keys(NEVER_PRUNED).filter((key) => !appliedBy || key === keepAnnotationOf(appliedBy));
  return keys.flatMap((key) => {
    const present = syncOptionsIn(text(annotations[key]) ?? '');
    const keeping = syncOptionsIn(NEVER_PRUNED[key]).filter((value) => present.includes(value));
    return keeping.map((value) => `"${key}: ${value}"`);
  });
}
