import { CONTROLLER_LABELS } from '../../model/identity/labels';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { type FieldPath, type Json, list, map } from '../../model/values/json';
import { selects } from '../../model/values/selector';

/** A topology spread constraint or an anti-affinity term of a pod template. */
export interface SpreadTerm {
  readonly term: Json;
  readonly path: FieldPath;
  /** True for a required anti-affinity term. */
  readonly required: boolean;
}

export function spreadConstraints(set: SetView): SpreadTerm[] {
  return list(set.pod.topologySpreadConstraints).map((term, i) => ({
    term: map(term),
    path: set.podPath('topologySpreadConstraints', i),
    required: false,
  }));
}

export function antiAffinityTerms(set: SetView): SpreadTerm[] {
  const anti = map(map(set.pod.affinity).podAntiAffinity);
  const [required, preferred] = [
    'requiredDuringSchedulingIgnoredDuringExecution',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ];
  const at = (...rest: Array<string | number>) => set.podPath('affinity', 'podAntiAffinity', ...rest);
  return [
    ...list(anti[required]).map((term, i) => ({ term: map(term), path: at(required, i), required: true })),
    ...list(anti[preferred]).map((term, i) => ({
      term: map(map(term).podAffinityTerm),
      path: at(preferred, i, 'podAffinityTerm'),
      required: false,
    })),
  ];
}

/** Whether a term's selector matches the StatefulSet's own pods. */
export function spreadsItself(set: SetView, { term }: SpreadTerm): boolean {
  if (!isSelector(term.labelSelector)) return false;
  const { matchLabels, matchExpressions } = cleaned(term.labelSelector);
  const known = (key: string) => !CONTROLLER_LABELS.includes(key);
  return selects(
    {
      matchLabels: Object.fromEntries(Object.entries(matchLabels).filter(([key]) => known(key))),
      matchExpressions: matchExpressions.filter(({ key }) => known(key)),
    },
    set.templateLabels,
  );
}

/** Whether a `labelSelector` is an object. Any other value selects no pod. */
export function isSelector(value: unknown): boolean {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}
