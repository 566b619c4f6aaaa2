import type { SetView } from '../../model/objects/set-view';
import { map } from '../../model/values/json';

/** Appended to fixes that tell the user to add labels. */
export const IF_KUSTOMIZED =
  '; if Kustomize adds the labels to this base, check its output instead: kustomize build DIRECTORY | cdk8s-stateful check -';

/** Whether the pod template has no labels at all. That is rarely an oversight, and is typical of a Kustomize base. */
export function isUnlabelled({ templateLabels, object }: SetView): boolean {
  return Object.keys(templateLabels).length === 0 && map(map(map(object.spec).template).metadata).labels === undefined;
}
