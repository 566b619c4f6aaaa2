import { IGNORE_ANNOTATION } from '../identity/labels';
import { type Json, text } from '../values/json';

/** The reason an object's own annotation gives for a rule, `rule-id: reason` a line; undefined without one. */
export function acknowledged(object: Json, ruleId: string): string | undefined {
  const annotation = text(object?.metadata?.annotations?.[IGNORE_ANNOTATION]);
  if (annotation === undefined) return undefined;
  for (const line of annotation.split('\n')) {
    const colon = line.indexOf(':');
    if (colon > 0 && line.slice(0, colon).trim() === ruleId) return line.slice(colon + 1).trim() || undefined;
  }
  return undefined;
}
