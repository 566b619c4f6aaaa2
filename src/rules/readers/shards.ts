import { SHARDED } from '../../facts/sharded';
import { textsOf } from '../../model/objects/hosts/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { list, text } from '../../model/values/json';

/** Together, these match a Prometheus relabelling rule that shards targets by a number filled in at pod start. */
const HASHED = /\bhashmod\b/;
const OWN_NUMBER = /regex:\s*["']?\^?\(?\$[({]?[A-Z]/;

/** Whether the pods are shards: each does its own part of the work, and none does that of another. */
export function splitsWork(set: SetView): boolean {
  return (
    set.containers.some(({ container, init }) => {
      if (init) return false;
      const image = text(container.image) ?? '';
      const words = [...list(container.command), ...list(container.args)].map((word) => text(word) ?? '').join(' ');
      return SHARDED.some(({ images, part, copies }) => images.test(image) && part.test(words) && !copies?.test(words));
    }) || textsOf(set).some((literal) => HASHED.test(literal) && OWN_NUMBER.test(literal))
  );
}
