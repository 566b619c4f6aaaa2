import { keyOf } from './selection';
import { joinOmitted } from '../check/engine/input/namespaces';
import { IGNORE_ANNOTATION, ignoreLines } from '../model/identity/labels';
import { ADOPTED } from '../model/objects/acknowledged';
import { Secrets } from '../model/secrets';
import type { Json } from '../model/values/json';
import { RULES, acknowledged, judge } from '../rules/engine';
import type { Finding } from '../rules/finding';
import type { Target } from '../rules/rule';

/** A finding with the key of the object that acknowledges it, which is the related StatefulSet if there is one. */
export interface HeldFinding {
  readonly finding: Finding;
  readonly holder: string;
}

/** The errors and warnings that a synth or `check` would report, including those that show only once another is acknowledged. */
export function findingsOf(objects: readonly Json[], target: Target): HeldFinding[] {
  const keys = new Map<Json, string>(objects.map((object) => [{ ...object }, keyOf(object)]));
  const copies = [...keys.keys()];
  const secrets = new Secrets(objects);
  const found: HeldFinding[] = [];
  const collect = (): void => {
    const open = judge(copies, RULES, target)
      .map(({ finding, object, path, set }) => ({ finding, field: { object, path }, holder: set?.object ?? object }))
      .filter(
        ({ finding, holder }) =>
          finding.severity !== 'info' && finding.acknowledgeable && !acknowledged(holder, finding.ruleId),
      );
    for (const { finding, field, holder } of open) {
      acknowledge(holder, finding.ruleId);
      found.push({ finding: secrets.hideInFinding(finding, field), holder: keys.get(holder)! });
    }
    if (open.length > 0) collect();
  };
  collect();
  if (joinOmitted(copies).size > 0) collect();
  return found;
}

/** The findings for which the API server would reject an object. */
export function rejectionsOf(objects: readonly Json[], target: Target): Finding[] {
  const secrets = new Secrets(objects);
  return judge(objects, RULES, target)
    .filter(({ finding }) => !finding.acknowledgeable)
    .map(({ finding, object, path }) => secrets.hideInFinding(finding, { object, path }));
}

/** Acknowledges a rule by adding a line to the object's ignore annotation. */
export function acknowledge(object: Json, ruleId: string): void {
  if (acknowledged(object, ruleId)) return;
  const { annotations } = object.metadata;
  const lines = [ignoreLines([[ruleId, ADOPTED]]), annotations?.[IGNORE_ANNOTATION]].filter(Boolean);
  object.metadata = { ...object.metadata, annotations: { ...annotations, [IGNORE_ANNOTATION]: lines.join('\n') } };
}
