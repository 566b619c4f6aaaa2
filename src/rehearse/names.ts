import { namespaceOf } from '../model/objects/object-set';
import { type Json, text } from '../model/values/json';

/** An object in the manifests or in the cluster. */
export interface ObjectName {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export function nameOf(object: Json): ObjectName {
  return { kind: text(object?.kind) ?? '', namespace: namespaceOf(object), name: text(object?.metadata?.name) ?? '' };
}

/** Such as `Pod prod/db-0`. It is unique, so it also serves as a key. */
export function titleOf({ kind, namespace, name }: ObjectName): string {
  return `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`.trim();
}

export function titleOfObject(object: Json): string {
  return titleOf(nameOf(object));
}

/** Joins words as in `a, b and c`. */
export function enumerated(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}
