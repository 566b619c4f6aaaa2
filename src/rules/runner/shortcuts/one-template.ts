import { Family, familiesOf } from './families';
import { alike, isOrdinary } from './shape';
import { POD_NAME_LABEL } from '../../../model/identity/labels';
import { ObjectSet, namespaceOf } from '../../../model/objects/object-set';
import { addNew } from '../../../model/values/collections';
import { map, text } from '../../../model/values/json';
import type { Json, Target } from '../../rule';

/** The objects of one declaration, in the order in which every declaration has them. */
export type Group = readonly Json[];

/** The name of the one StatefulSet of a group. */
interface Named {
  readonly set: Family['set'];
  readonly objects: Group;
}

/** The group as a family, if it is independent of any renamed copy: each of its selectors requires a label whose value is the set's name. */
export function closedFamily(group: Group, target: Target): Named | undefined {
  const families = familiesOf(new ObjectSet(group), target);
  if (families?.length !== 1) return undefined;
  const [family] = families;
  const { set, objects } = family;
  if (objects.length !== group.length || set.autoscaler !== undefined || !isOrdinary(family, target)) return undefined;
  const selectors = [
    set.selector?.matchLabels,
    ...set.services.map((service) => service.spec?.selector),
    ...set.budgets.map((budget) => budget.spec?.selector?.matchLabels),
  ];
  const requiresName = (labels: unknown) =>
    Object.entries(map(labels)).some(([key, value]) => key !== POD_NAME_LABEL && value === set.name);
  return selectors.every(requiresName) ? { set, objects: group } : undefined;
}

/** Whether all groups differ from a closed family by the name of their set alone, and no two of them claim one name. */
export function allTwins(closed: Named, groups: readonly Group[], target: Target): boolean {
  const at = closed.objects.indexOf(closed.set.object);
  const taken = new Set<string>();
  const free = (key: string) => addNew(taken, key);
  return groups.every((group) => {
    const set = group[at];
    const name = text(set?.metadata?.name) ?? '';
    const twin = { set: { name, pod: map(set?.spec?.template?.spec) }, objects: group };
    return (
      free(`set ${name}`) &&
      isOrdinary(twin, target) &&
      alike(closed, twin) &&
      group.every((object) => free(`${object.kind} ${namespaceOf(object)}/${text(object.metadata?.name)}`))
    );
  });
}
