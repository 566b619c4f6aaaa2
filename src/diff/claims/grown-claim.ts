import { changesOfClaim } from './claim';
import { withRejectedExpansion } from './volume-expansion';
import { GROWN_LABEL } from '../../model/identity/labels';
import { type Json, map } from '../../model/values/json';
import type { FieldChange } from '../changes/change';
import { nameOf } from '../changes/object-names';
import { isGrown } from '../manifests/grown';
import type { Renderings } from '../manifests/renderings';
import { updateOf, withWrittenValues } from '../manifests/update';

/**
 * Compares a PVC that `growTo` adds to the manifests with the PVC that the StatefulSet controller has already created
 * for the running pod.
 *
 * @returns undefined for any other object
 */
export function judgeGrownClaim(next: Json, renderings: Renderings): FieldChange[] | undefined {
  const { before, after, minor } = renderings;
  const set = isGrown(next) ? after.of(next) : undefined;
  const template = set && before.templateOf(after.viewOf(set).namespace, nameOf(next));
  if (template === undefined) return undefined;
  const { [GROWN_LABEL]: _, ...labels } = map(next.metadata.labels);
  const created = { ...next, metadata: { ...next.metadata, labels }, spec: template.spec };
  const update = updateOf(created, next, minor);
  const changes = changesOfClaim({ old: update.oldStored, next: update.newStored, minor });
  return withRejectedExpansion(changes, next, renderings).map((change) => withWrittenValues(change, update));
}
