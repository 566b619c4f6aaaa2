// A program that serves both production and previews may keep the Namespace of a preview by mistake.
import type { IConstruct } from 'constructs';
import { deletesItsClaims, mountedClaimNames, usesClaims } from './claim-use';
import { isInClusterOf } from './never-pruned';
import { isKept } from '../../model/objects/pruning';
import type { Json } from '../../model/values/json';
import { KEEP_DISPOSABLE } from '../../rules/rule';
import type { AppView } from '../stages/app-view';
import type { DeclarationProblem } from '../stages/problem';
import type { Rendered } from '../stages/rendered-app';

/** Warns if the Namespace of a StatefulSet that deletes its PVCs is kept, although the app has no lasting data in it. */
export function keptPreviewProblems(workload: IConstruct, set: Json, view: AppView): DeclarationProblem[] {
  const { namespace } = set.metadata;
  const isNear = ({ origin }: Rendered): boolean => isInClusterOf(workload, origin);
  const kept = view.once(keptNamespaces).get(namespace)?.find(isNear);
  if (kept === undefined) return [];
  const lasting = view.once(lastingData);
  // An object without a namespace may be applied to this one.
  if ([namespace, undefined].some((each) => lasting.get(each)?.some(isNear))) return [];
  return [
    {
      ruleId: KEEP_DISPOSABLE,
      severity: 'warning',
      acknowledgeable: true,
      manifest: kept.json,
      field: 'metadata.annotations',
      message:
        'the Namespace is kept, although every workload with PVCs in it deletes them, so it stays behind when you delete a preview',
      fix: `write annotations: isPreview ? {} : Keep.annotations(), or acknowledge ${KEEP_DISPOSABLE} if another app has data in this namespace`,
    },
  ];
}

function keptNamespaces({ rendered }: AppView): Map<string, Rendered[]> {
  const kept = rendered.inAllCharts('Namespace').filter(({ json }) => isKept(json, undefined));
  return Map.groupBy(kept, ({ json }) => json.metadata.name);
}

/** The StatefulSets and the PVCs whose data is meant to last, by namespace. */
function lastingData({ rendered }: AppView): Map<string | undefined, Rendered[]> {
  // A StatefulSet with `preventDeletion` is kept itself.
  const isDisposable = ({ json }: Rendered): boolean => deletesItsClaims(json) && !isKept(json, undefined);
  const sets = rendered.inAllCharts('StatefulSet').filter(({ json }) => usesClaims(json) || isKept(json, undefined));
  const keyOf = ({ metadata }: Json, name: string): string => `${metadata?.namespace}/${name}`;
  const ofDisposable = new Set(
    sets.filter(isDisposable).flatMap(({ json }) => mountedClaimNames(json).map((name) => keyOf(json, name))),
  );
  const claims = rendered
    .inAllCharts('PersistentVolumeClaim')
    .filter(({ json }) => !ofDisposable.has(keyOf(json, json.metadata?.name)));
  const lasting = [...sets.filter((set) => !isDisposable(set)), ...claims];
  return Map.groupBy(lasting, ({ json }) => json.metadata?.namespace);
}
