import type { SetView } from './set-view';
import { map } from '../values/json';

/** Follows the advice to write labels. */
export const IF_KUSTOMIZED =
  '; if Kustomize adds the labels to this base, check its output instead: kustomize build DIRECTORY | cdk8s-stateful check -';

/**
 * Whether the pods of a set have no label at all, and neither has the selector of the set or else that of its Service: hardly anybody forgets all
 * of them, and a base of Kustomize looks like that.
 */
export function isUnlabelled({ templateLabels, object }: SetView): boolean {
  return Object.keys(templateLabels).length === 0 && map(map(map(object.spec).template).metadata).labels === undefined;
}
