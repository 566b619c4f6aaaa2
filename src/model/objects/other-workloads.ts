import type { Workload } from './workloads';
import { type Json, list, map, text } from '../values/json';

/** Whether a workload counts separately: it is neither owned by another object nor a Helm test. */
export function isIndependent({ object }: Workload): boolean {
  return list(map(object.metadata).ownerReferences).length === 0 && !isTestOnlyHook({ object });
}

/** Helm hooks that run while the release's objects do not exist, or only briefly during `helm test`. */
const APART = /^(test|test-success|test-failure|crd-install|pre-install|post-delete)$/;

/** Whether a workload is a Helm hook. Hooks are temporary, but `helm template` prints them like other objects. */
export function isHook({ object }: Pick<Workload, 'object'>): boolean {
  return events(object).length > 0;
}

/** Whether a workload is a Helm hook that never runs alongside the StatefulSet, except during `helm test`. */
export function isTestOnlyHook({ object }: Pick<Workload, 'object'>): boolean {
  return isHook({ object }) && events(object).every((event) => APART.test(event));
}

/** The values of the annotation `helm.sh/hook`. */
function events(object: Json): string[] {
  return (text(map(map(object.metadata).annotations)['helm.sh/hook']) ?? '')
    .split(',')
    .map((event) => event.trim())
    .filter(Boolean);
}

/** Whether a workload is scaled to zero, often as a disabled alternative, so that no selector can match its pods. */
export function isScaledToZero({ object }: Workload): boolean {
  return map(object.spec).replicas === 0;
}

/** Kind and name, for a message. */
export function title({ object }: Workload): string {
  return `${object.kind} ${text(map(object.metadata).name) ?? ''}`;
}

/** Whether a workload's pods run only until their task is done. */
export function isJob({ object }: Workload): boolean {
  return object.kind === 'Job' || object.kind === 'CronJob';
}
