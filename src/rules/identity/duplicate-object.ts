import { serviceViews } from '../../model/objects/network/services';
import { type ObjectSet, identityOf, namespaceOf } from '../../model/objects/object-set';
import { referencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { append } from '../../model/values/collections';
import { type Json, map, shown } from '../../model/values/json';
import { isEmptySelector } from '../../model/values/selector';
import { explained } from '../../text/message';
import { proofOfUse } from '../readers/uses';
import type { Rule } from '../rule';

export const duplicateObject: Rule = {
  id: 'duplicate-object',
  severity: 'error',
  title: 'no two objects that belong to a StatefulSet have the same kind, name and namespace',
  source: 'an apply of two objects with one name is an update of the first with the second',
  all: (all, report) => {
    const first = new Map<string, Json>();
    const copies = new Map<Json, Json[]>();
    for (const object of all.objects) {
      const key = identityOf(object);
      if (key === undefined) continue;
      const earlier = first.get(key);
      if (earlier === undefined) first.set(key, object);
      else append(copies, earlier, object);
    }
    if (copies.size === 0) return;
    const ownerOf = owners(all);
    for (const [original, others] of copies) {
      const set = [original, ...others].map(ownerOf).find(Boolean);
      if (!set && !isBudget(original)) continue;
      for (const object of others) {
        report({
          object,
          path: ['metadata', 'name'],
          set,
          related: original,
          proof: proofOfUse(set !== undefined && !hasSameContent(object, original)),
          message: explained(
            `${object.kind} ${shown(object.metadata.name)} is defined ${others.length + 1} times in namespace ${shown(namespaceOf(object))}`,
            'an apply silently overwrites the first with the last',
          ),
          fix: 'give each its own name, or merge them into one',
        });
      }
    }
  },
};

/** Whether nothing is lost if one object overwrites the other. The order of keys does not matter. */
function hasSameContent(one: Json, other: Json): boolean {
  if (one === null || other === null || typeof one !== 'object' || typeof other !== 'object') return one === other;
  return Object.keys({ ...one, ...other }).every((key) => hasSameContent(one[key], other[key]));
}

/** Whether an object is a PodDisruptionBudget with a selector. Its duplicates are reported even without its pods. */
function isBudget(object: Json): boolean {
  return object.kind === 'PodDisruptionBudget' && !isEmptySelector(cleaned(map(object.spec).selector));
}

/** Builds a lookup from an object to the StatefulSet that it belongs to. Only needed if there are duplicates. */
function owners(all: ObjectSet): (object: Json) => SetView | undefined {
  const known = new Map<Json, SetView>(all.sets.map((set) => [set.object, set]));
  for (const { service, set } of serviceViews(all)) known.set(service, set);
  for (const set of all.sets) {
    if (set.autoscaler) known.set(set.autoscaler, set);
    for (const { kind, name } of referencesOf(set)) {
      const object = all.find(kind, set.namespace, name);
      if (object) known.set(object, set);
    }
  }
  const selected = (object: Json, selector: Json) =>
    isEmptySelector(cleaned(selector)) ? undefined : all.setsSelectedBy(namespaceOf(object), cleaned(selector))[0];
  return (object) => known.get(object) ?? selected(object, podSelectorOf(object));
}

function podSelectorOf(object: Json): Json {
  if (object.kind === 'NetworkPolicy') return map(object.spec).podSelector;
  return isBudget(object) ? map(object.spec).selector : undefined;
}
