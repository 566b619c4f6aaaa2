import { type ConfigReference, referencesIn } from '../../model/objects/config-sources';
import type { SetView } from '../../model/objects/set-view';
import { type Json, list } from '../../model/values/json';
import { isSame } from '../engine/differences';

export function referencesOf(set: SetView): ConfigReference[] {
  const ofContainers = set.containers.flatMap(({ container }) => [
    ...list(container.envFrom),
    ...list(container.env).map((entry) => entry?.valueFrom),
  ]);
  return [...set.volumes, ...ofContainers].flatMap(referencesIn);
}

/** The old and the new version of a ConfigMap or Secret that both the old and the new pods refer to. */
interface SharedConfiguration {
  readonly title: string;
  readonly from?: Json;
  readonly to?: Json;
}

export function sharedConfiguration(old: SetView, next: SetView): SharedConfiguration[] {
  const used = new Set(referencesOf(old).map(({ kind, name }) => `${kind} ${name}`));
  return referencesOf(next)
    .filter(({ kind, name }) => used.delete(`${kind} ${name}`))
    .map(({ kind, name }) => {
      const [from, to] = [old, next].map((set) => set.all.find(kind, set.namespace, name));
      return { title: `${kind} ${name}`, from, to };
    });
}

/** Whether the content changes in any ConfigMap or Secret that both the old and the new pods use. */
export function hasOtherConfiguration(old: SetView, next: SetView): boolean {
  return sharedConfiguration(old, next).some(
    ({ from, to }) =>
      from && to && ['data', 'stringData', 'binaryData'].some((field) => !isSame(from[field], to[field])),
  );
}

/** Converts a scalar to a string. Anything else becomes the empty string. */
export function scalar(value: unknown): string {
  return value === undefined || typeof value === 'object' ? '' : String(value);
}
