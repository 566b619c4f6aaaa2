// A kustomization that another one includes may also be deployed by itself, and we cannot tell. So if its overlays hide a
// rejection or a hazard, that is listed for review.
import type { ComparedBuild } from './merged';
import type { Group } from '../../check/engine/input/groups';
import { groupBy } from '../../model/values/collections';
import { type Change, type NotJudged, needsManualSteps } from '../engine/change';
import type { ComparedTexts, PlacedChange } from '../engine/compared-texts';
import { NO_DEPLOYMENTS } from '../engine/deployment-counts';
import { type ReportEntry, isStopping } from '../reports/entry';

/** The builds of an included kustomization whose own files have changed. */
export interface IncludedPair {
  readonly old: Group;
  readonly next: Group;
  /** The directories of the kustomizations that include it. */
  readonly overlays: readonly string[];
}

/** The comparison of such a kustomization. */
export interface ComparedAlone extends Required<ComparedBuild>, Pick<IncludedPair, 'overlays'> {}

/** The rejections and hazards of included kustomizations that none of their overlays has, as changes to review. */
export function hiddenChanges(included: readonly ComparedAlone[], all: readonly ComparedBuild[]): ComparedBuild[] {
  const byBuild = groupBy(all, ({ build }) => build);
  return included.map(({ build, compared, overlays }) => {
    const shown = overlays.flatMap((each) => byBuild.get(each) ?? []).flatMap((each) => each.compared.changes);
    const hidden = compared.changes.filter(
      (change) => needsManualSteps(change) && !shown.some((each) => isSameChange(change, each)),
    );
    return { build, compared: asReview(build, hidden, compared) };
  });
}

/** An overlay may give the object another namespace, a prefix and a suffix. */
function isSameChange(alone: PlacedChange, inOverlay: PlacedChange): boolean {
  const stops = inOverlay.effect === 'rejected' || inOverlay.effect === 'hazard';
  const isSameObject = inOverlay.kind === alone.kind && inOverlay.name.includes(alone.name);
  // An overlay whose tool recreates the object shows the same change as a warning.
  const isRecreated = inOverlay.ruleId === 'diff-recreated' && alone.ruleId === 'diff-immutable';
  return isSameObject && (isRecreated || (stops && inOverlay.ruleId === alone.ruleId));
}

function asReview(build: string, hidden: readonly Change[], compared: ComparedTexts): ComparedTexts {
  const caveat = (message: string): string =>
    `this only matters if ${build} is also deployed by itself, because the overlays that include it hide the change: ${message}`;
  const notJudged = hidden.map(({ namespace, name, kind, path, message }): NotJudged => {
    return { namespace, name, topic: 'other', field: path || kind, message: caveat(message) };
  });
  const isHidden = (entry: ReportEntry): boolean =>
    isStopping(entry) && hidden.some(({ ruleId }) => ruleId === entry.ruleId);
  const entryOf = ({ owner, rows, message }: ReportEntry): ReportEntry => {
    return { owner, rows, level: 'review', topic: 'other', message: caveat(message), isSpecific: true };
  };
  const entries = (): ReportEntry[] => compared.entries().filter(isHidden).map(entryOf);
  return {
    changes: [],
    forecasts: [],
    procedures: [],
    notices: [],
    sets: 0,
    deployments: NO_DEPLOYMENTS,
    notJudged,
    entries,
  };
}
