// What follows for a finding if its kustomization was not built.
import { MISSES_COMPANION, MISSES_WORKLOAD } from './neighbours';
import type { Doubts } from './object-doubts';
import { type Json, isMap, valueAt } from '../../../model/values/json';
import type { Judged } from '../../../rules/engine';

/** Returns the doubts about an object; undefined unless it belongs to a kustomization that was not built. */
export type DoubtsOf = (object: Json) => Doubts | undefined;

const ABOUT_TAGS: ReadonlySet<string> = new Set(['image-tag-fixed', 'image-bitnami-legacy', 'missing-value']);

/** Whether a finding misses an object that the build would generate, or take from a remote base or a chart. */
export function missesUnseenObject(judged: Judged, doubtsOf: DoubtsOf): boolean {
  const { finding, object, path } = judged;
  const doubts = involvedIn(judged).flatMap((each) => doubtsOf(each) ?? []);
  if (MISSES_COMPANION.has(finding.ruleId)) return doubts.some(({ gaps }) => gaps.has('base'));
  if (!MISSES_WORKLOAD.has(finding.ruleId)) return false;
  return doubts.some((each) => each.gaps.size > 0 || each.generates(valueAt(object, path)));
}

/** Whether a finding is about a tag or an annotation that the build does not leave as it is written. */
export function isAboutRewrittenValue(judged: Judged, doubtsOf: DoubtsOf): boolean {
  const { object, path, finding } = judged;
  const doubts = doubtsOf(object);
  if (doubts === undefined) return false;
  const isAboutImage = path.at(-1) === 'image' && ABOUT_TAGS.has(finding.ruleId);
  return isAboutImage ? doubts.pinned(valueAt(object, path)) !== undefined : isAboutUnquotedAnnotation(judged);
}

/** The same for an object that only a generator plugin lists, which its annotations for Kustomize show. */
export function isAboutPluginInput(judged: Judged): boolean {
  if (!isAboutUnquotedAnnotation(judged)) return false;
  return Object.keys(judged.object.metadata.annotations).some((key) => key.startsWith('kustomize.config.k8s.io/'));
}

/** Kustomize turns the numbers and booleans in an object's own annotations into strings. */
function isAboutUnquotedAnnotation({ finding, object, path }: Judged): boolean {
  if (finding.ruleId !== 'field-types' || path[0] !== 'metadata' || path[1] !== 'annotations') return false;
  const { annotations } = object.metadata;
  return isMap(annotations) && Object.values(annotations).every((value) => typeof value !== 'object');
}

/** Whether a patch or a plugin may correct a finding. What the API server rejects depends on one object alone. */
function mayBeCorrected(judged: Judged, doubtsOf: DoubtsOf): boolean {
  const objects = judged.finding.acknowledgeable ? involvedIn(judged) : [judged.object];
  return objects.some((object) => doubtsOf(object)?.mayChange());
}

/** Tells the steps that decide the severity whether the build may correct a finding. */
export function withBuildFacts(judged: Judged, doubtsOf: DoubtsOf): Judged {
  return mayBeCorrected(judged, doubtsOf)
    ? { ...judged, severityFacts: { ...judged.severityFacts, mayBeCorrected: true } }
    : judged;
}

function involvedIn({ object, set, related }: Judged): Json[] {
  return [object, set?.object, related].filter(Boolean);
}
