import type { ApiObject } from 'cdk8s';
import type { JudgedObject } from './judged-object';
import type { Json } from '../../model/values/json';

/** The manifest that an object has now, with its JSON patches. This runs no rules and does not change a later synth. */
export function currentManifest(object: ApiObject): Json {
  if ('_render' in object) return (object as JudgedObject)._render();
  const owner = object.node.scope as { spread?: unknown } | undefined;
  if (owner?.spread !== true || !('podMetadata' in owner)) return object.toJson();
  // A cdk8s-plus workload with `spread` adds two more affinity terms to itself each time that it is rendered.
  owner.spread = false;
  try {
    return object.toJson();
  } finally {
    owner.spread = true;
  }
}
