import { IGNORE_ANNOTATION } from '../identity/labels';
import { type Json, text } from '../values/json';

/** The reason that an object's ignore annotation gives for a rule, or undefined if it gives none. */
export function acknowledged(object: Json, ruleId: string): string | undefined {
  const annotation = text(object?.metadata?.annotations?.[IGNORE_ANNOTATION]);
  if (annotation === undefined) return undefined;
  for (const line of annotation.split('\n')) {
    const colon = line.indexOf(':');
    if (colon > 0 && line.slice(0, colon).trim() === ruleId) return line.slice(colon + 1).trim() || undefined;
  }
  return undefined;
}
