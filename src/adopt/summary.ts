import type { Adoption } from './adopt';
import { costOfCure } from './cures';
import { essentials } from './essentials';
import { HELM_HOOK, hasForeignReplicas, isStatefulSet, titleOf } from './selection';
import { ONLY_AT_SYNTH } from './severities';
import { classThatCopiesSet } from '../changes/copy-advice';
import { isLive } from '../changes/kept';
import type { Finding } from '../rules/finding';
import { push } from '../rules/objects/selector-index';
import { SEVERITIES } from '../rules/rule';
import { Json, formatPath, list, map } from '../rules/values/json';
import { isChecksum, literalPasswordsIn } from '../secrets';
import { COPYING_PAGE } from '../software/copying';
import { manualPage } from '../text/manual';
import { logged, oneLine } from '../text/printable';

const MANAGED_BY = 'app.kubernetes.io/managed-by';
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** What was proved, what needs attention before the apply, and what to improve afterwards. */
export function summaryOf(adoption: Adoption): string {
  const sections = [verdict(adoption), ...warnings(adoption), ...nextSteps(adoption.findings)].filter(
    (lines) => lines.length > 0,
  );
  return sections.map((lines) => lines.map((line) => `${logged(oneLine(line))}\n`).join('')).join('\n');
}

function verdict({ sets, selection: { kept } }: Adoption): string[] {
  const patches = (count: number) => counted(count, 'JSON patch', 'JSON patches');
  const total = sets.reduce((sum, set) => sum + set.patches.length, 0);
  const lines = [
    `Adopted ${counted(sets.length, 'StatefulSet')} and ${counted(kept.length - sets.length, 'other object')}: no pod restarts, ${patches(total)}.`,
  ];
  if (sets.length > 1) {
    lines.push(
      ...sets
        .filter((one) => one.patches.length > 0)
        .map((one) => `  ${titleOf(one.set)}: ${patches(one.patches.length)}`),
    );
  }
  if (!kept.filter(isStatefulSet).every(isLive)) {
    lines.push(
      'That holds if the input is what runs. Before you apply, compare with the cluster: kubectl diff -f dist/',
    );
  }
  return lines;
}

function warnings({ selection: { kept, secrets, generated, hooks } }: Adoption): string[][] {
  const sets = kept.filter(isStatefulSet);
  const secretNames = new Set([...secrets.map(({ metadata }) => metadata.name), ...sets.flatMap(mountedSecrets)]);
  const passwords = kept.flatMap((object) =>
    literalPasswordsIn(essentials(object), secretNames).map(({ path }) => `${titleOf(object)} ${formatPath(path)}`),
  );
  const titles = (objects: readonly Json[]) => objects.map(titleOf);
  return [
    section(
      titles(secrets),
      'warning: these Secrets are left out of the code and the proof. Keep managing them elsewhere:',
      'a tool that prunes (Argo CD, Flux, kubectl apply --prune) deletes what is no longer rendered.',
    ),
    section(
      [...new Set(passwords)],
      'warning: these fields seem to hold a literal password, which is now in the code. Look before you commit it.',
      'Moving one from a pod template into a Secret restarts the pods.',
    ),
    section(
      titles(sets.filter(isOfHelm)),
      'warning: Helm manages these sets, and helm uninstall would delete them.',
      `See ${manualPage('guides/leaving-helm.md')}.`,
    ),
    section(
      titles(sets.filter(({ metadata }) => /operator/i.test(metadata.labels?.[MANAGED_BY] ?? ''))),
      `warning: the label ${MANAGED_BY} of these sets names an operator. If it still runs, it will undo what you apply.`,
    ),
    section(
      titles(sets.filter((set) => hasForeignReplicas(set) && set.spec.replicas !== 1)),
      'warning: something else has scaled these sets, and every apply would set replicas back to the number of today.',
      'If it is an autoscaler, adopt it with them: kubectl get sts,svc,pdb,hpa',
    ),
    section(
      titles(kept.filter(({ metadata }) => metadata.annotations?.[HELM_HOOK])),
      'warning: these Helm hooks are ordinary objects now, and an apply starts them. Remove those that must not run again.',
    ),
    section(
      titles(sets.filter(({ spec }) => spec.template.metadata?.annotations?.[RESTARTED_AT])),
      `warning: the code keeps the annotation ${RESTARTED_AT} of these sets.`,
      'After another kubectl rollout restart, an apply would restart the pods again: change the value in the code instead.',
    ),
    section(
      titles(sets.filter(hasChecksum)),
      'warning: a checksum annotation of these pods is a constant now, so a new ConfigMap or Secret no longer restarts them.',
      'Change the annotation together with the configuration.',
    ),
    section(
      titles(sets.filter((set) => classThatCopiesSet(set) !== undefined)),
      `A server class could run these instead, with backups and metrics. To copy their data into one, see ${COPYING_PAGE}:`,
    ),
    section(titles(hooks), 'Left out, since Helm runs them only for a test, rollback or uninstall:'),
    section(countsByKind(generated), 'Left out, since the cluster or a controller makes them:'),
  ];
}

function nextSteps(findings: readonly Finding[]): string[][] {
  if (findings.length === 0) return [];
  const alike = new Map<string, Finding[]>();
  const errorsFirst = [...SEVERITIES, ONLY_AT_SYNTH].flatMap((severity) =>
    findings.filter((finding) => finding.severity === severity),
  );
  for (const finding of errorsFirst) {
    push(alike, `${finding.ruleId} (${finding.severity}; ${costOfCure(finding)})`, finding);
  }
  const steps = [...alike].map(([heading, some]) => [
    `  ${heading}`,
    ...new Set(
      some.map(({ kind, namespace, name, path }) =>
        `    ${titleOf({ kind, metadata: { namespace, name } })} ${path}`.trimEnd(),
      ),
    ),
  ]);
  return [
    [
      'Next steps: the code acknowledges these findings, each with a TODO. For the cure: cdk8s-stateful check --explain RULE',
      ...steps.flat(),
    ],
  ];
}

function mountedSecrets({ spec }: Json): string[] {
  return list(spec.template.spec?.volumes).flatMap((volume) => volume.secret?.secretName ?? []);
}

function hasChecksum({ spec }: Json): boolean {
  return Object.entries(map(spec.template.metadata?.annotations)).some(([name, value]) => isChecksum(name, value));
}

function isOfHelm({ metadata: { labels, annotations } }: Json): boolean {
  return (
    labels?.[MANAGED_BY] === 'Helm' ||
    labels?.heritage === 'Helm' ||
    annotations?.['meta.helm.sh/release-name'] !== undefined
  );
}

function countsByKind(objects: readonly Json[]): string[] {
  const byKind = new Map<string, Json[]>();
  for (const object of objects) push(byKind, object.kind, object);
  return [...byKind.values()].map(([first, ...more]) =>
    more.length === 0 ? titleOf(first) : `${titleOf(first)} and ${more.length} more`,
  );
}

function section(items: readonly string[], ...heading: string[]): string[] {
  return items.length === 0 ? [] : [...heading, ...items.map((item) => `  ${item}`)];
}

function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
