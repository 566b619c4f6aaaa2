import { type Json, text } from '../values/json';

/** The name of an object; empty if it has none. */
export function nameOf(object: Json): string {
  return text(object?.metadata?.name) ?? '';
}
