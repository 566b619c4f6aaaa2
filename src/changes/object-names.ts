import { namespaceOf } from '../rules/objects/object-set';
import type { Json } from '../rules/rule';
import { map, text } from '../rules/values/json';

export function nameOf(object: Json): string {
  return text(map(object?.metadata).name) ?? '';
}

/** Kind, namespace and name as one text. */
export function keyOf(object: Json): string {
  return `${object.kind}/${namespaceOf(object)}/${nameOf(object)}`;
}
