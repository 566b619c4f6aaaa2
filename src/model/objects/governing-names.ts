import type { ObjectSet } from './object-set';
import { ownNames } from './own-names';
import { namespaceOfName, podNames } from './peer-names';
import type { SetView } from './set-view';

/** The sets of a rendering by the names that pods are found under. */
export interface Governed {
  /** Sets by `namespace/name`. */
  readonly byName: ReadonlyMap<string, SetView>;
  /** The first set of each `namespace/serviceName`. */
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

/** Whether a container of one set names pods or the governing Service of another one, or its own pods under another Service. */
export function namesAnother(set: SetView, { byName, governing }: Governed): boolean {
  return (
    ownNames(set).some(
      ({ service }) => service !== set.serviceName && set.all.find('Service', set.namespace, service) !== undefined,
    ) ||
    podNames(set).some((pod) => {
      const namespace = namespaceOfName(set, pod);
      const found = [byName.get(`${namespace}/${pod.owner}`), governing.get(`${namespace}/${pod.service}`)];
      return namespace !== undefined && found.some((other) => other !== undefined && other !== set);
    })
  );
}
