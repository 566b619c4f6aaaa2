import type { ContainerView, SetView } from './set-view';

/** Makes a reader run once for each container, however many rules ask. */
export function oncePerContainer<T>(read: (set: SetView, holder: ContainerView) => T): typeof read {
  const known = new WeakMap<ContainerView, T>();
  return (set, holder) => {
    if (!known.has(holder)) known.set(holder, read(set, holder));
    return known.get(holder)!;
  };
}
