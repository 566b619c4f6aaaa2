import type { Concern } from './concern';
import { protectionName } from '../../model/identity/names';
import { append } from '../../model/values/collections';
import { type Json, list } from '../../model/values/json';
import { isSame } from '../engine/differences';
import { describedField } from '../engine/field';
import { nameOf } from '../engine/object-names';
import type { Pair } from '../engine/pairs';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';
import { isRenamed } from '../objects/renamed';

const KINDS = new Set(['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding']);
const RISK = 'a mistaken kubectl delete or a prune can then delete the StatefulSet, its PVCs and its namespace';

/** Lists for review each StatefulSet that remains, but loses the policy or the binding of `deletionProtection`. */
export function reviewDeletionProtection({ paired, before }: Renderings, results: Results): void {
  const lostByName = new Map<string, Pair[]>();
  for (const pair of paired.others) {
    if (KINDS.has(pair.old?.kind) && stopsProtecting(pair)) append(lostByName, nameOf(pair.old), pair);
  }
  if (lostByName.size === 0) return;
  for (const { old, next } of paired.pairs) {
    // A StatefulSet that is removed or renamed has a hazard of its own.
    if (old?.kind !== 'StatefulSet' || next === undefined || isRenamed(old, next)) continue;
    const lost = lostByName.get(protectionName(nameOf(old), before.namespaceOf(old)));
    if (lost === undefined) continue;
    const objects = lost.map((pair) => pair.next ?? pair.old);
    for (const object of objects) results.markReported(object);
    results.addConcerns(next, [concernAbout(objects)]);
  }
}

function stopsProtecting({ old, next }: Pair): boolean {
  if (next === undefined) return true;
  const effectOf = ({ spec }: Json): Json => [
    list(spec?.validationActions).includes('Deny'),
    spec?.policyName,
    spec?.paramRef?.name,
    spec?.paramRef?.namespace,
  ];
  return list(old.spec?.validationActions).includes('Deny') && !isSame(effectOf(old), effectOf(next));
}

function concernAbout(objects: readonly Json[]): Concern {
  const covers = objects.map((object) => ({ object, path: [] }));
  return { topic: 'data', field: describedField('deletionProtection'), message: `is turned off; ${RISK}`, covers };
}
