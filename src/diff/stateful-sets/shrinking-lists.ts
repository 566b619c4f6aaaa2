// Pods with shards must leave the writers' list before they stop. Otherwise the writers still send them data.
import { type Text, finderFor, ordinalsIn, textsOf } from './named-pods';
import { JOB_OF_LABEL } from '../../model/identity/labels';
import type { SetView } from '../../model/objects/set-view';
import type { Renderings } from '../manifests/renderings';

interface ScaleDown {
  readonly old: SetView;
  readonly next: SetView;
}

/** Which pods of a scale-down a text names. */
interface Named {
  readonly allThatStay: boolean;
  readonly allThatLeave: boolean;
  readonly anyThatStays: boolean;
  readonly anyThatLeaves: boolean;
}

const known = new WeakMap<Renderings, ReadonlySet<SetView>>();

/**
 * Whether a list loses the pods that a scale-down removes, although no earlier change has prepared that. After such a
 * change, the list of the readers is meant to shrink together with `replicas`.
 *
 * @param next the new StatefulSet
 */
export function shrinksWithItsList(next: SetView, renderings: Renderings): boolean {
  return known.getOrInsertComputed(renderings, setsThatShrinkWithLists).has(next);
}

function setsThatShrinkWithLists(renderings: Renderings): Set<SetView> {
  const { before, after, paired } = renderings;
  const workloads = paired.pairs
    .filter(({ old, next }) => [old, next].every((each) => ['StatefulSet', 'Deployment'].includes(each?.kind)))
    .map(({ old, next }) => ({ old: before.viewOf(old), next: after.viewOf(next) }));
  const scaleDowns = new Map(
    workloads.filter(removesShards).map((each) => [`${each.old.namespace}/${each.old.name}`, each]),
  );
  if (scaleDowns.size === 0) return new Set();

  const prepared = new Set(drainedByJobs(renderings, scaleDowns));
  const losingPods = new Set<ScaleDown>();
  for (const reader of workloads) {
    const find = finderFor(reader.old, scaleDowns);
    const newTexts = new Map(textsOf(reader.next).map(({ key, value }) => [key, value]));
    for (const { key, value } of textsOf(reader.old)) {
      const remaining = ordinalsIn(newTexts.get(key) ?? '', find);
      for (const [scaleDown, ordinals] of ordinalsIn(value, find)) {
        const [was, is] = [ordinals, remaining.get(scaleDown) ?? []].map((each) => namedIn(each, scaleDown));
        if (was.anyThatLeaves && is.anyThatStays && !is.anyThatLeaves) losingPods.add(scaleDown);
        if (was.allThatStay && !was.anyThatLeaves && !mayListFounders(scaleDown)) prepared.add(scaleDown);
      }
    }
  }
  return new Set([...losingPods.difference(prepared)].map(({ next }) => next));
}

/** A quorum is left out, because its members leave one at a time, with the server's own commands. */
function removesShards({ old, next }: ScaleDown): boolean {
  const areSets = [old, next].every(({ object }) => object.kind === 'StatefulSet');
  const holdsShards = (next.copies ?? old.copies) !== undefined && !next.quorum;
  return areSets && holdsShards && old.start === next.start && next.replicas > 0 && next.replicas < old.replicas;
}

/** Whether a list of the pods that stay may only name the members of the first start, or a single seed. */
function mayListFounders({ old, next }: ScaleDown): boolean {
  return old.bootstrapSize === next.replicas || next.replicas === 1;
}

/** The scale-downs for which the old manifests have a Job of the workload that singles out the pods that leave. */
function drainedByJobs({ before }: Renderings, scaleDowns: ReadonlyMap<string, ScaleDown>): ScaleDown[] {
  return before.all.ofKind('Job').flatMap((object) => {
    const job = before.viewOf(before.original(object) ?? object);
    const scaleDown = scaleDowns.get(`${job.namespace}/${job.templateLabels[JOB_OF_LABEL]}`);
    if (scaleDown === undefined) return [];
    const singlesOut = ({ value }: Text): boolean => {
      const ordinals = ordinalsIn(value, finderFor(job, scaleDowns)).get(scaleDown) ?? [];
      const { allThatLeave, allThatStay } = namedIn(ordinals, scaleDown);
      return allThatLeave && !allThatStay;
    };
    return textsOf(job).some(singlesOut) ? scaleDown : [];
  });
}

function namedIn(ordinals: readonly number[], { old, next }: ScaleDown): Named {
  const existing = [...new Set(ordinals)].filter((ordinal) => old.start <= ordinal && ordinal <= old.last);
  const staying = existing.filter((ordinal) => ordinal <= next.last).length;
  const leaving = existing.length - staying;
  return {
    allThatStay: staying === next.replicas,
    allThatLeave: leaving === old.replicas - next.replicas,
    anyThatStays: staying > 0,
    anyThatLeaves: leaving > 0,
  };
}
