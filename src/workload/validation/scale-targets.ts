import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { autoscalerIn } from '../../model/objects/autoscalers';
import { resolvedValue } from '../synth/tokens';

/** `namespace/name` of every StatefulSet that an autoscaler among the objects targets. */
export function scaleTargets(objects: readonly any[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const object of objects) {
    const scaler = autoscalerIn(object);
    if (scaler) found.add(scaleTarget(object.metadata?.namespace, scaler.target));
  }
  return found;
}

/** The key of a StatefulSet in `scaleTargets`. */
export function scaleTarget(namespace: string | undefined, name: string): string {
  return `${resolvedValue(namespace) || DEFAULT_NAMESPACE}/${name}`;
}
