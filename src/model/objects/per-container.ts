import type { ContainerView, SetView } from './set-view';

/** Memoizes a function per container, so that all rules share one result. */
export function oncePerContainer<T>(read: (set: SetView, holder: ContainerView) => T): typeof read {
  const known = new WeakMap<ContainerView, T>();
  return (set, holder) => {
    if (!known.has(holder)) known.set(holder, read(set, holder));
    return known.get(holder)!;
  };
}
