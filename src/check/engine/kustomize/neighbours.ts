// Each build is judged by itself. This drops the findings about missing objects that another build or a loose file has.
import { Neighbourhood, scopeOf, titleOf } from './neighbourhood';
import { namespaceOf } from '../../../model/objects/object-set';
import { uniqueBy } from '../../../model/values/collections';
import { type Json, formatPath } from '../../../model/values/json';
import { type Judged, RULES } from '../../../rules/engine';
import type { Rule } from '../../../rules/rule';
import { type Group, objectsOf } from '../input/groups';
import { joinOmitted } from '../input/namespaces';

/** Rules that conclude from the absence of a workload or of its configuration, which a chart or a generator may add. */
export const MISSES_WORKLOAD: ReadonlySet<string> = new Set([
  'autoscaler-target-exists',
  'client-service-selects-pods',
  'network-policy-selects-pods',
  'pdb-namespace',
  'pdb-selector-matches',
  'referenced-objects-exist',
]);
/** Rules that conclude from the absence of an object that is written for one StatefulSet, which a base may have. */
export const MISSES_COMPANION: ReadonlySet<string> = new Set([
  'discovery-permitted',
  'governing-service-exists',
  'governing-service-namespace',
  'monitor-scrapes-once',
  'network-policy-admits-clients',
  'network-policy-admits-helpers',
  'network-policy-admits-members',
  'network-policy-admits-peers',
  'pdb-present',
  'peer-service-exists',
  'replicas-explicit',
  'service-host-namespace',
  'volume-claim-ref',
]);

/** Runs rules with the user's settings. */
export type RunRules = (objects: readonly Json[], rules: readonly Rule[]) => Judged[];

/**
 * Returns the findings that the objects of other groups resolve.
 *
 * @param found the findings of each group by itself
 */
export function resolvedByNeighbours(found: ReadonlyMap<Group, readonly Judged[]>, run: RunRules): Set<Judged> {
  const resolved = new Set<Judged>();
  if (found.size < 2) return resolved;
  const neighbourhood = new Neighbourhood([...found.keys()], keysOf);
  const suspectsIn = (group: Group): Judged[] => found.get(group)!.filter(isAboutAbsence);
  const withSuspects = [...found.keys()].filter((each) => suspectsIn(each).length > 0);
  for (const members of compatibleSets(withSuspects, neighbourhood)) {
    const neighbours = objectsAround(members, neighbourhood);
    if (members.length === 1 && neighbours.length === 0) continue;
    const suspects = members.flatMap(suspectsIn);
    const objects = [...members.flatMap(objectsOf), ...neighbours];
    for (const each of goneAmong(objects, suspects, run)) resolved.add(each);
  }
  return resolved;
}

function isAboutAbsence({ finding: { ruleId } }: Judged): boolean {
  return MISSES_WORKLOAD.has(ruleId) || MISSES_COMPANION.has(ruleId);
}

/**
 * The suspects that their rules no longer report if they see all of these objects.
 *
 * @param replacements what the rules see in the place of some of the objects
 */
export function goneAmong(
  objects: readonly Json[],
  suspects: readonly Judged[],
  run: RunRules,
  replacements?: ReadonlyMap<Json, Json>,
): Judged[] {
  const copies = objects.map((object) => replacements?.get(object) ?? { ...object });
  joinOmitted(copies);
  const indexOf = new Map([...objects.entries(), ...copies.entries()].map(([index, object]) => [object, index]));
  const keyOf = ({ finding, object, path }: Judged): string =>
    `${finding.ruleId} ${indexOf.get(object)} ${formatPath(path)}`;
  const ids = new Set(suspects.map(({ finding }) => finding.ruleId));
  const rules = RULES.filter(({ id }) => ids.has(id));
  const remaining = new Set(run(copies, rules).map(keyOf));
  return suspects.filter((each) => !remaining.has(keyOf(each)));
}

function keysOf(object: Json): string[] {
  return [`in ${scopeOf(object)}`, ...(object.kind === 'Service' ? [titleOf(object)] : [])];
}

/** Divides groups into sets that have the same namespaces and no variants, so that one run serves a whole set. */
function compatibleSets(groups: readonly Group[], neighbourhood: Neighbourhood<Group>): Group[][] {
  const sorted = [...groups].sort((a, b) => ((a.folder ?? '') < (b.folder ?? '') ? -1 : 1));
  const keyOf = (group: Group): unknown =>
    group.kind === 'unlisted' ? group : [...new Set(objectsOf(group).map(scopeOf))].filter(Boolean).sort().join();
  return [...Map.groupBy(sorted, keyOf).values()].flatMap((alike) => neighbourhood.withoutVariants(alike));
}

/** The objects of other groups that the members may refer to. */
function objectsAround(members: readonly Group[], neighbourhood: Neighbourhood<Group>): Json[] {
  const scopes = neighbourhood.scopesAround(members.flatMap(objectsOf));
  const keys = [...scopes].map((scope) => `in ${scope}`);
  const nearby = neighbourhood.offeredTo(members, keys).flatMap(([, objects]) => objects);

  // A host name in another namespace is right if a Service is there, unless that is the same app in another overlay.
  const services = members.flatMap(({ objects }) => objects.filter(({ object }) => object.kind === 'Service'));
  const sources = new Set(services.map(({ object, written = object }) => written));
  const namesakes = [...new Set(services.map(({ object }) => titleOf(object)))]
    .flatMap((title) => neighbourhood.withKey(title))
    .flatMap(([, objects]) => objects)
    .filter(({ object, written = object }) => !sources.has(written) && !scopes.has(namespaceOf(object)));
  return uniqueBy([...nearby, ...namesakes], ({ object }) => object).map(({ object }) => object);
}
