import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { compareData } from '../data';
import { hasOtherConfiguration, mergedPods, pairsByPod } from '../data/configuration';
import { dataFoldersOf, deletedData, mayDelete } from '../data/deleted-data';
import { judgeRestart } from '../data/ephemeral';
import type { DataOutcome } from '../data/outcome';
import { comparedContainers, runningContainers } from '../data/servers';
import type { FieldChange } from '../engine/change';
import { isSame } from '../engine/differences';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';

/** Returns the hazards for a StatefulSet's data, and lists the changes with an unknown effect for review. */
export function judgeData(old: Json, next: Json, renderings: Renderings, results: Results): FieldChange[] {
  if (old.kind !== 'StatefulSet' && next.kind !== 'StatefulSet') return [];
  const { before, after, live, settings } = renderings;
  const options = { live, appliedBy: settings.appliedBy };
  const pairs = pairsByPod(before.viewOf(old), after.viewOf(next));
  const outcomes = pairs.map((pair) => compareData(...pair, options));
  results.addConcerns(next, mergedPods(outcomes.map(({ concerns }) => concerns)));
  for (const outcome of outcomes) dropRepeatedErrors(outcome, renderings, results);
  return mergedPods(pairs.map((pair, i) => [...outcomes[i].hazards, ...judgeCommands(...pair, renderings)]));
}

/** One mistake must need only one acceptance. The finding of `check` may be in a ConfigMap of the StatefulSet. */
function dropRepeatedErrors({ explained }: DataOutcome, { after }: Renderings, results: Results): void {
  for (const { ruleId, setting } of explained) {
    const isRepeated = ({ finding, path }: FieldChange): boolean =>
      finding?.ruleId === ruleId && isSame(path, setting.path);
    results.newErrors.drop(after.original(setting.object), isRepeated);
  }
}

/** Returns a hazard for each new command of the pods that deletes their data. */
function judgeCommands(old: SetView, next: SetView, { shippedScripts }: Renderings): FieldChange[] {
  if ((isSame(old.pod, next.pod) && !hasOtherConfiguration(old, next)) || !mayDelete(next)) return [];
  const folders = dataFoldersOf(runningContainers(old, next));
  return deletedData(folders, comparedContainers(old, next), comparedContainers(next, old), shippedScripts);
}

/** Reports the data that the pods of a StatefulSet lose if the update restarts them. */
export function reportDataLostInRestart(old: Json, next: Json, { before, after }: Renderings, results: Results): void {
  if (!results.podsDownAtOnce.has(after.viewOf(next))) return;
  const { hazards, concerns } = judgeRestart(before.viewOf(old), after.viewOf(next));
  results.addAll(next, hazards);
  results.addConcerns(next, concerns);
}
