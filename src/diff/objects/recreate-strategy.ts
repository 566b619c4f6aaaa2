// The API server gives a Deployment defaults for `rollingUpdate`, and rejects them beside the strategy Recreate.
// Client-side apply removes them, but server-side apply removes only what an earlier manifest has stated.
import { judgeMarked } from './immutable-objects';
import { isRenamed } from './renamed';
import { hasSyncOption, markerOn } from './update-markers';
import { hasRecreateStrategy, statesRollingUpdate } from '../../model/objects/deployment-pods';
import { type Json, isMap, list } from '../../model/values/json';
import { OWN_ROLLING_UPDATE, STRATEGY_PATH } from '../../rules/storage/deployment-pods-overlap';
import { type Classification, type FieldChange, rejected } from '../engine/change';
import { isLive } from '../engine/kept';
import { titleOf } from '../engine/notices';
import type { Pair } from '../engine/pairs';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';
import { listed } from '../review/concern';

const RULE = 'diff-strategy';
const DEFAULT_SHARE = '25%';
const KEEPS_DEFAULTS = 'server-side apply keeps the defaults of rollingUpdate, which are not allowed with Recreate';

/** Reports the Deployments that cannot change to Recreate, and returns a note on those for which that is not known. */
export function reportNewRecreateStrategies(renderings: Renderings, results: Results): string[] {
  const uncertain: string[] = [];
  for (const pair of renderings.paired.pairs.filter(changesToRecreate)) {
    const verdict = judge(pair, renderings);
    if (verdict === 'uncertain') uncertain.push(titleOf(pair.next));
    else if (verdict) results.add(pair.next, { ...verdict, ...changedField(pair) });
  }
  if (uncertain.length === 0) return [];
  return [
    `if you use Flux or another server-side apply, the API server may reject the strategy Recreate for ${listed(uncertain)}; ` +
      `in that case, ${OWN_ROLLING_UPDATE}`,
  ];
}

function changesToRecreate({ old, next }: Pair): boolean {
  if (old?.kind !== 'Deployment' || next === undefined || isRenamed(old, next)) return false;
  return (
    hasRecreateStrategy(next) && (!hasRecreateStrategy(old) || (statesRollingUpdate(next) && !statesRollingUpdate(old)))
  );
}

function changedField({ old, next }: Pair): Pick<FieldChange, 'path' | 'before' | 'from' | 'to'> {
  const [field, from] = hasRecreateStrategy(old) ? ['rollingUpdate', undefined] : ['type', 'RollingUpdate'];
  const path = [...STRATEGY_PATH, field];
  return { path, before: path, from, to: next.spec.strategy[field] };
}

function judge(pair: Pair, renderings: Renderings): Classification | 'uncertain' | undefined {
  const { old, next } = pair;
  const { appliedBy } = renderings.settings;
  if (isMap(next.spec.strategy.rollingUpdate)) {
    return rejected(
      RULE,
      'the API server rejects the Deployment: rollingUpdate is not allowed with Recreate',
      'remove spec.strategy.rollingUpdate',
    );
  }
  const isOwned = ownsRollingUpdate(old);
  const hasOption = (option: string): boolean => (appliedBy ?? 'argo-cd') === 'argo-cd' && hasSyncOption(next, option);
  if (isOwned || hasOption('Replace=true') || hasOption('ServerSideApply=false')) return undefined;
  const isServerSide = renderings.isAppliedServerSide(next) || hasOption('ServerSideApply=true');
  if (!isServerSide || isOwned === undefined) return 'uncertain';
  const marker = markerOn(pair, renderings);
  if (marker !== undefined) return judgeMarked(marker, KEEPS_DEFAULTS, next.kind, appliedBy);
  return rejected(RULE, `the API server rejects the Deployment: ${KEEPS_DEFAULTS}`, OWN_ROLLING_UPDATE);
}

/** Whether an earlier apply has stated `rollingUpdate`; undefined if the old object does not show that. */
function ownsRollingUpdate(old: Json): boolean | undefined {
  const managers = list(old.metadata.managedFields).filter((manager) => manager?.operation === 'Apply');
  if (managers.length > 0) {
    return managers.some(({ fieldsV1 }) => fieldsV1?.['f:spec']?.['f:strategy']?.['f:rollingUpdate']);
  }
  if (!statesRollingUpdate(old)) return isLive(old) ? undefined : false;
  // If the defaults were added to the manifest later, the tool has seen no change, and has not applied them.
  const hasOnlyDefaults = Object.values(old.spec.strategy.rollingUpdate).every((value) => value === DEFAULT_SHARE);
  return hasOnlyDefaults ? undefined : true;
}
