import { joinOmitted } from '../check/engine/input/namespaces';
import { type Settings, severityContextOf } from '../check/engine/settings/settings';
import type { Json } from '../model/values/json';
import { publicFinding } from '../rules/details';
import { RULES, reportedBy } from '../rules/engine';
import type { Finding } from '../rules/finding';
import { withDecidedSeverity } from '../rules/runner/severity';

/** Shown instead of a severity for a finding that a synth reports about the code, but `check` does not report. */
export const ONLY_AT_SYNTH = 'only at synth';

/** What `check` would know about the input. */
export interface CheckedInput {
  readonly objects: readonly Json[];
  readonly settings: Settings;
  /** The file that an object was read from. Its path may show that it is meant for a local cluster. */
  readonly fileOf?: (object: Json) => string | undefined;
}

/**
 * Gives findings the severity that `check` reports for the same input. A synth is stricter about some rules, because a
 * setting in code is a choice, while in a Helm chart it may be a leftover.
 */
export function withSeverityOfCheck(findings: readonly Finding[], input: CheckedInput): Finding[] {
  if (findings.length === 0) return [];
  const severities = severitiesOfCheck(input);
  const configured = input.settings.severities;
  return findings.map((finding) => {
    const ofCheck = keysOf(finding)
      .map((key) => severities.get(key))
      .find(Boolean);
    const own = finding.constructPath === undefined ? finding.severity : ONLY_AT_SYNTH;
    return publicFinding(
      withDecidedSeverity({ finding: { ...finding, severity: ofCheck ?? own } }, { configured }).finding,
    );
  });
}

function severitiesOfCheck({ objects, settings, fileOf }: CheckedInput): Map<string, string> {
  const files = new Map(objects.map((object) => [{ ...object }, fileOf?.(object)]));
  const copies = [...files.keys()];
  joinOmitted(copies);
  const severities = new Map<string, string>();
  for (const found of reportedBy(copies, RULES, settings.target, settings.images)) {
    const file = files.get(found.object);
    const subject = { ...found, files: file === undefined ? [] : [file] };
    const { finding } = withDecidedSeverity(subject, severityContextOf(settings));
    for (const key of keysOf(finding)) if (!severities.has(key)) severities.set(key, finding.severity);
  }
  return severities;
}

/**
 * Keys for matching a finding of the synth with one of `check`, the most specific first. Looser keys are needed because
 * the synth reports a prop, while `check` reports a field that may be in another object.
 */
function keysOf({ ruleId, kind, namespace, name, path }: Finding): string[] {
  return [
    `${ruleId} ${kind} ${namespace}/${name} ${path}`,
    `${ruleId} ${kind} ${name} ${path}`,
    `${ruleId} ${name}`,
    ruleId,
  ];
}
