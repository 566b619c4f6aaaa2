import type { SetView } from './set-view';
import { APP_MANAGED_BY } from '../identity/labels';
import { map } from '../values/json';

/** Whether a construct created the StatefulSet, in which case all its related objects are in the same manifests. */
export function isDeclared(set: SetView): boolean {
  return map(map(set.object.metadata).labels)[APP_MANAGED_BY] === 'cdk8s';
}
