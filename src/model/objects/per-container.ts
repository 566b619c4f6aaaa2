import type { ObjectSet } from './object-set';
import type { ContainerView, SetView } from './set-view';

/** Memoizes a function per container, so that all rules share one result. */
export function oncePerContainer<T>(read: (set: SetView, holder: ContainerView) => T): typeof read {
  const known = new WeakMap<ContainerView, T>();
  return (set, holder) => {
    if (!known.has(holder)) known.set(holder, read(set, holder));
    return known.get(holder)!;
  };
}

/** Memoizes a function per StatefulSet, so that all rules share one result. */
export function oncePerSet<T>(read: (set: SetView) => T): typeof read {
  const known = new WeakMap<SetView, T>();
  return (set) => {
    if (!known.has(set)) known.set(set, read(set));
    return known.get(set)!;
  };
}

/** Memoizes a function of all objects that are checked together, such as one that builds an index. */
export function oncePerInput<T>(read: (all: ObjectSet) => T): typeof read {
  const known = new WeakMap<ObjectSet, T>();
  return (all) => {
    if (!known.has(all)) known.set(all, read(all));
    return known.get(all)!;
  };
}
