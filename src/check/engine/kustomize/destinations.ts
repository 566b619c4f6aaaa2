// An object without a namespace is assumed to be in that of the others, but its Application or Kustomization may show
// that it goes elsewhere. This drops the findings that rest only on the wrong assumption.
import { Appliers } from './appliers';
import { type RunRules, goneAmong } from './neighbours';
import { CLUSTER_SCOPED, assumeNamespace, hasAssumedNamespace, namespaceOf } from '../../../model/objects/object-set';
import type { Json } from '../../../model/values/json';
import { type Judged, RULES } from '../../../rules/engine';
import { type Group, objectsOf } from '../input/groups';
import { rendersManifests } from '../input/unrendered-objects';

/** @param found the findings of each group by itself */
export function resolvedByDestinations(found: ReadonlyMap<Group, readonly Judged[]>, run: RunRules): Judged[] {
  const groups = [...found.keys()];
  if (!groups.some((group) => objectsOf(group).some(rendersManifests))) return [];
  const appliers = new Appliers(groups, new Set(groups.flatMap(({ top }) => top?.folder ?? [])));
  const builtIn = new Set(RULES.map(({ id }) => id));
  return [...found].flatMap(([group, findings]) => {
    const suspects = findings.filter(({ finding }) => builtIn.has(finding.ruleId));
    const moved = suspects.length === 0 ? new Map<Json, Json>() : copiesInDestinations(group, appliers);
    return moved.size === 0 ? [] : goneAmong(objectsOf(group), suspects, run, moved);
  });
}

function copiesInDestinations(group: Group, appliers: Appliers): Map<Json, Json> {
  const applierAt = appliers.in(group);
  const copies = new Map<Json, Json>();
  for (const { object, source } of group.objects.filter((each) => statesNoNamespace(each.object))) {
    const namespace = source && applierAt(source.file)?.namespace;
    if (!namespace || namespace === namespaceOf(object)) continue;
    copies.set(object, { ...object });
    assumeNamespace(copies.get(object), namespace);
  }
  return copies;
}

/** No namespace is assumed if the other objects name several. */
function statesNoNamespace(object: Json): boolean {
  return hasAssumedNamespace(object) || (namespaceOf(object) === '' && !CLUSTER_SCOPED.has(object?.kind));
}
