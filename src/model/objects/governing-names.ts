import type { ObjectSet } from './object-set';
import type { SetView } from './set-view';

/** The StatefulSets in the manifests, indexed by the two names that occur in their pods' DNS names. */
export interface Governed {
  /** StatefulSets by `namespace/name`. */
  readonly byName: ReadonlyMap<string, SetView>;
  /** The first StatefulSet for each `namespace/serviceName`. */
  readonly governing: ReadonlyMap<string, SetView>;
}

export function governed(all: ObjectSet): Governed {
  const byName = new Map<string, SetView>();
  const governing = new Map<string, SetView>();
  for (const set of all.sets) {
    byName.set(`${set.namespace}/${set.name}`, set);
    const key = `${set.namespace}/${set.serviceName}`;
    if (set.serviceName !== undefined && !governing.has(key)) governing.set(key, set);
  }
  return { byName, governing };
}
