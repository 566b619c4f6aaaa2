// Compares what an apply has stored with what creating the same manifest gives, and with what `diff` says about that.
import { ApplyKind, TOOL_OF } from './applier';
import { DEFAULT_SETTINGS } from '../../../../../src/check/engine';
import type { Change } from '../../../../../src/diff/changes/change';
import { Difference, differences } from '../../../../../src/diff/changes/differences';
import { compare } from '../../../../../src/diff/pipeline/compare';
import type { Comparison } from '../../../../../src/diff/results/comparison';
import { LAST_APPLIED } from '../../../../../src/model/values/applied-size';
import { formatPath } from '../../../../../src/model/values/json';
import { KubernetesObject } from '../../../../harness/control-plane/resource-paths';
import { HARMLESS_AFTER_APPLY } from '../known-differences';
import { Version } from '../versions';

/** The rules with which `diff` says that a field does not get its new value. */
const ABOUT_RESULT = [
  'diff-merge-key',
  'diff-field-stays',
  'diff-account-stays',
  'diff-service-none-removed',
  'diff-volume-source',
];

/** Fields that the API server keeps in step with another one, which is the one that `diff` names. */
const NAMED_AS: Readonly<Record<string, string>> = { serviceAccount: 'serviceAccountName', clusterIPs: 'clusterIP' };

export function forecastOf(
  old: readonly object[],
  now: readonly object[],
  kind: ApplyKind,
  version: Version,
): Comparison {
  // kubectl sends a probe that is null, as Helm does. Flux drops it.
  const sendsNull = kind === 'server-side' && /Probe":null/.test(JSON.stringify(now));
  const settings = { ...DEFAULT_SETTINGS, appliedBy: sendsNull ? ('helm' as const) : TOOL_OF[kind] };
  return compare(old, now, { minor: Number(version.split('.')[1]), settings });
}

export function changesOf({ changes }: Comparison, { kind, metadata }: KubernetesObject): Change[] {
  return changes.filter((change) => change.kind === kind && change.name === metadata.name);
}

export function losesEntry({ ruleId, effect }: Change): boolean {
  return ruleId === 'diff-merge-key' && effect === 'hazard';
}

/** Whether `diff` lists for review that a probe which is null may stay. */
export function warnsOfNullProbe({ notJudged }: Comparison): boolean {
  return notJudged.some(({ message }) => message.includes('not allowed with a probe that is null'));
}

/** The differences that `diff` does not announce, and the announced ones that do not exist. */
export function surprisesIn(
  stored: KubernetesObject,
  fresh: KubernetesObject,
  manifest: KubernetesObject,
  forecast: Comparison,
): string[] {
  const found = differences(contentOf(fresh), contentOf(stored));
  const announced = announcedFields(manifest, forecast);
  const isIn = ({ path }: Difference, field: string): boolean =>
    formatPath(path.map((step) => NAMED_AS[step] ?? step)).startsWith(field);
  const unannounced = found
    .filter((difference) => !announced.some((field) => isIn(difference, field)))
    .filter(({ path }) => !(String(path.at(-1)).endsWith('Probe') && warnsOfNullProbe(forecast)))
    .filter(
      (difference) =>
        !HARMLESS_AFTER_APPLY.some(({ covers }) => covers(formatPath(difference.path), difference, manifest)),
    );
  const untrue = announced.filter((field) => !found.some((difference) => isIn(difference, field)));
  return [
    ...unannounced.map(
      ({ path, from, to }) =>
        `${formatPath(path)} is ${JSON.stringify(to)}, but ${JSON.stringify(from)} in a new object`,
    ),
    ...untrue.map((field) => `${field} is the same as in a new object, but diff says that it is not`),
  ];
}

/** A report names one entry of a list, which stands for the whole list. */
function announcedFields(manifest: KubernetesObject, forecast: Comparison): string[] {
  const ofChanges = changesOf(forecast, manifest).filter(({ ruleId }) => ABOUT_RESULT.includes(ruleId));
  const ofAccounts = forecast.placedEntries.filter(
    ({ kind, name, entry }) =>
      kind === manifest.kind && name === manifest.metadata.name && entry.message.includes('keep the ServiceAccount'),
  );
  const keepsKey = manifest.kind === 'Secret' && forecast.notJudged.some(({ field }) => field.endsWith('stringData'));
  return [
    ...(keepsKey ? ['data'] : []),
    ...ofChanges.map(({ path }) => path.replace(/\[\d+\]$/, '')),
    ...ofAccounts.map(({ entry }) => formatPath(entry.path!)),
  ];
}

function contentOf({ status: _status, metadata, ...content }: KubernetesObject): object {
  const {
    [LAST_APPLIED]: _manifest,
    'deprecated.daemonset.template.generation': _counter,
    ...annotations
  } = metadata.annotations ?? {};
  return { ...content, metadata: { labels: metadata.labels ?? {}, annotations } };
}
