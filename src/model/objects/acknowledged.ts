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

/** The reason that `adopt` gives. It records that a finding existed, and not that a person has accepted its harm. */
export const ADOPTED = 'already so when adopted';

/** Whether a person has accepted the findings of a rule. */
export function isAcknowledgedOnPurpose(object: Json, ruleId: string): boolean {
  const reason = acknowledged(object, ruleId);
  return reason !== undefined && reason !== ADOPTED;
}

/** A copy of an object without those acknowledgements of `adopt` that its earlier version has too. */
export function withoutAdoptedFindings(object: Json, earlier: Json): Json {
  const annotation = text(object?.metadata?.annotations?.[IGNORE_ANNOTATION]);
  if (!annotation?.includes(ADOPTED)) return { ...object };
  const isAdopted = (line: string): boolean => {
    const ruleId = line.split(':')[0].trim();
    return [object, earlier].every((version) => acknowledged(version, ruleId) === ADOPTED);
  };
  const lines = annotation.split('\n').filter((line) => !isAdopted(line));
  const annotations = { ...object.metadata.annotations, [IGNORE_ANNOTATION]: lines.join('\n') };
  return { ...object, metadata: { ...object.metadata, annotations } };
}
