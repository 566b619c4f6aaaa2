import { uniqueBy } from '../../model/values/collections';
import type { Restart } from '../checks/outcome';
import { type ObjectName, enumerated, nameOf, titleOf, titleOfObject } from '../names';
import type { Plan } from '../plan/plan';
import type { LeftOutReason } from '../plan/selection';
import { STEP_TITLES, type StepId } from '../step-ids';

/** The words that `--hard` has written during one step. */
export interface Writes {
  readonly acknowledged: number;
  /** How many of them at least one pod does not print. Undefined if the pods could not be read. */
  readonly lost?: number;
  /** The same for the words of earlier steps. */
  readonly lostOlder?: number;
  /** The longest time in which no write succeeded. */
  readonly longestPauseSeconds: number;
}

export interface StepReport {
  readonly step: StepId;
  readonly result: 'passed' | 'failed' | 'skipped' | 'not-finished' | 'not-run';
  readonly seconds?: number;
  /** How many words every pod has printed. */
  readonly words?: number;
  readonly writes?: Writes;
  readonly notes: readonly string[];
  readonly restarts: readonly Restart[];
}

/** Lines of a log, of events or of a command's output, without secrets. */
export interface Excerpt {
  readonly title: string;
  readonly lines: readonly string[];
}

export interface Failure {
  readonly step: StepId;
  readonly object?: ObjectName;
  readonly message: string;
  readonly fix?: string;
  /** Whether the step has waited until its time limit. */
  readonly timedOut: boolean;
  readonly excerpts: readonly Excerpt[];
}

/** The result of a rehearsal. This is also its JSON format. */
export interface Report {
  readonly version: 1;
  readonly notChecked: readonly string[];
  /** `not-finished` means that the rehearsal could not go on, which says nothing about the server. */
  readonly result: 'passed' | 'failed' | 'not-finished';
  readonly context: string;
  /** Whether the rehearsal has the commands of `--write` and `--read`. */
  readonly checksData: boolean;
  readonly statefulSets: readonly ObjectName[];
  readonly leftOut: ReadonlyArray<ObjectName & { readonly reason: LeftOutReason }>;
  readonly steps: readonly StepReport[];
  readonly failure?: Failure;
  /** The namespaces that are still in the cluster. */
  readonly remainingNamespaces: readonly string[];
  /** The StorageClasses whose volumes stay after their PVCs have been deleted. */
  readonly retainingStorageClasses: readonly string[];
}

/** The parts of a report that follow from the plan alone. */
export function planSummary(plan: Plan): Pick<Report, 'notChecked' | 'checksData' | 'statefulSets' | 'leftOut'> {
  const leftOut = uniqueBy(
    plan.versions.flatMap((version) => version.leftOut),
    ({ object }) => titleOfObject(object),
  );
  return {
    notChecked: [
      ...plan.skipped.map((id) => `The step "${STEP_TITLES[id]}" was left out with --skip.`),
      ...uncheckedData(plan),
      ...uncheckedSets(plan),
      ...plan.untriedChanges,
    ],
    checksData: plan.data !== undefined,
    statefulSets: setsOf(plan).map(({ view }) => nameOf(view.object)),
    leftOut: leftOut.map(({ object, reason }) => ({ ...nameOf(object), reason })),
  };
}

function setsOf({ versions }: Plan) {
  return uniqueBy(
    versions.flatMap(({ sets }) => sets),
    titleOf,
  );
}

function uncheckedData(plan: Plan): string[] {
  if (plan.data === undefined) {
    return ['No data was checked, and ready pods may have lost theirs. Pass --write and --read to check it.'];
  }
  const checked = new Set(plan.data.holders.flat().map(({ set }) => titleOf(set)));
  const others = setsOf(plan).filter((set) => set.pods.length > 0 && !checked.has(titleOf(set)));
  return others.length > 0 ? [`No data was checked in ${enumerated(others.map(titleOf))}.`] : [];
}

function uncheckedSets(plan: Plan): string[] {
  return setsOf(plan).flatMap((set) => {
    const { view, pods } = set;
    if (pods.length === 0) return [`${titleOf(set)} has 0 replicas, so it was not tried.`];
    const hasProbe = view.containers.some(({ container }) => container.readinessProbe ?? container.startupProbe);
    return [
      ...(hasProbe ? [] : [`${titleOf(set)} has no readiness probe, so its pods count as ready once they run.`]),
      ...(view.service
        ? []
        : [`The manifests have no headless Service for ${titleOf(set)}, so its pods have no DNS names.`]),
    ];
  });
}
