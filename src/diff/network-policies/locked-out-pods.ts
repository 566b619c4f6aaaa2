// A NetworkPolicy that names every pod of a StatefulSet by its name or index has to name the new pods too.
import { listeningPorts, reaches } from './old-pods-cut-off';
import {
  type Direction,
  closing,
  selectorsNamingPods,
  restricts,
  leavesOutNewPods,
} from '../../model/objects/network/network-policies';
import { namespaceOf } from '../../model/objects/object-set';
import { most } from '../../model/objects/scale';
import { countSelected, selectsSomePod } from '../../model/objects/selected-pods';
import type { SetView } from '../../model/objects/set-view';
import { type Workload, workloadsOf } from '../../model/objects/workloads';
import { type Json, map, isSame } from '../../model/values/json';
import { selects } from '../../model/values/selector';
import { hazard } from '../changes/change';
import { nameOf } from '../changes/object-names';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

const DIRECTIONS: readonly Direction[] = ['ingress', 'egress'];
const REPLICAS = ['spec', 'replicas'];

/** A NetworkPolicy that leaves out new pods. */
interface Omission {
  readonly policy: Json;
  /** What then fails; undefined if the omission may be intended. */
  readonly effect?: string;
}

/** Reports a scale-up whose new pods the NetworkPolicies leave out. */
export function reportLockedOutPods(old: Json, next: Json, renderings: Renderings, results: Results): void {
  const [before, after] = [renderings.before.viewOf(old), renderings.after.viewOf(next)];
  const [from, to] = [most(before), most(after)];
  if (from === 0 || to <= from) return;
  const omissions = [...omissionsInOwnPolicies(before, after), ...omissionsInOtherPolicies(after, from)];
  const omission = omissions.find(({ effect }) => effect !== undefined) ?? omissions.at(0);
  if (omission === undefined) return;
  const title = `NetworkPolicy ${nameOf(omission.policy)}`;
  const cause = `${title} names every pod by its name or index, but not all the new ones`;
  const fix = 'add them to the policy, or select the pods by the labels that they share';
  if (omission.effect !== undefined) {
    const verdict = hazard('diff-replicas-up', `${cause}, so ${omission.effect}; ${fix}`);
    const identity = { what: title, values: [to] };
    results.add(next, { path: REPLICAS, before: REPLICAS, from, to, ...verdict, identity });
  } else {
    const message = `${cause}, so those may get other traffic than the rest; if that is not intended, ${fix}`;
    results.addReviewEntries(next, [{ topic: 'network', field: { path: REPLICAS }, path: REPLICAS, message }]);
  }
}

function omissionsInOwnPolicies(before: SetView, after: SetView): Omission[] {
  const policy = policyWithoutNewPods(after, most(before), most(after));
  if (policy === undefined) return [];
  const isSeparated = most(before) > 1 && separatesMembers(before, after);
  return [{ policy, effect: isSeparated ? 'the members cannot all reach each other' : undefined }];
}

function omissionsInOtherPolicies(set: SetView, from: number): Omission[] {
  return DIRECTIONS.flatMap((direction) => {
    const restricting = set.all.ofKind('NetworkPolicy').filter(({ spec }) => restricts(map(spec), direction));
    return restricting
      .filter((policy) => selectorsNamingPods([policy], direction).length > 0)
      .flatMap((policy): Omission[] => {
        const isLeftOutFor = (workload?: Workload): boolean => {
          const policies = restricting.filter((other) => other === policy || appliesToo(other, policy, workload));
          return leavesOutNewPods(policy, policies, direction, set, set.start + from);
        };
        const selected = workloadsOf(set.all).selectedBy(namespaceOf(policy), map(policy.spec?.podSelector));
        const others = selected.filter((workload) => workload.set !== set);
        // The workload of a policy need not be in the manifests.
        const isLeftOut = selected.length === 0 ? isLeftOutFor() : others.some(isLeftOutFor);
        return isLeftOut ? [{ policy, effect: effectOf(policy, direction, others, from) }] : [];
      });
  });
}

/** Whether another policy applies to a workload that this one selects. */
function appliesToo(other: Json, policy: Json, workload?: Workload): boolean {
  const labels = workload?.podLabels ?? map(policy.spec?.podSelector?.matchLabels);
  const selector = map(other.spec?.podSelector);
  const isSameSelector = isSame(selector, map(policy.spec?.podSelector));
  return namespaceOf(other) === namespaceOf(policy) && (isSameSelector || selects(selector, labels));
}

function effectOf(policy: Json, direction: Direction, selected: readonly Workload[], from: number): string | undefined {
  // A selector with nothing but an index may be meant for the members of the policy's own StatefulSet.
  const namesOwnPods = ({ set }: Workload): boolean =>
    set !== undefined && peerSelectorsOf(policy, direction).every((selector) => selectsSomePod(selector, set));
  // A policy that names the only pod may just mean the primary.
  if (from === 1 || selected.some(namesOwnPods)) return undefined;
  const [first] = selected;
  const title = first ? `${first.object.kind} ${nameOf(first.object)}` : 'the pods that it selects';
  return direction === 'ingress' ? `those cannot connect to ${title}` : `${title} cannot connect to those`;
}

function peerSelectorsOf({ spec }: Json, direction: Direction): Json[] {
  return selectorsNamingPods([{ spec: { ...spec, podSelector: undefined } }], direction);
}

/** The pods may be named in one selector, or each in a selector or a policy of its own. */
function policyWithoutNewPods(set: SetView, from: number, to: number): Json | undefined {
  const missNewPods = (selectors: readonly Json[]): boolean =>
    countSelected(selectors, set, from) === from && countSelected(selectors, set, to) < to;
  return DIRECTIONS.flatMap((direction) => {
    const policies = closing(set, direction).filter((each) => selectorsNamingPods([each], direction).length > 0);
    if (missNewPods(selectorsNamingPods(policies, direction))) return policies;
    return policies.filter((each) => selectorsNamingPods([each], direction).some((one) => missNewPods([one])));
  })[0];
}

function separatesMembers(before: SetView, after: SetView): boolean {
  return [undefined, ...listeningPorts(before)].some(
    (port) => reaches(before, before, port) && !reaches(after, after, port),
  );
}
