import { lacksOnlyProof } from './severity';
import { uniqueBy } from '../../model/values/collections';
import { shown, text } from '../../model/values/json';
import { distance } from '../../text/distance';
import type { DetailedFinding as Finding } from '../details';

/** A rule, and the rules that may report the same mistake on another object or field. */
interface Chain {
  readonly cause: string;
  readonly effects: readonly string[];
  /** Whether the finding `effect` follows from `cause`. Without this function, it always does. */
  readonly follows?: (cause: Finding, effect: Finding) => boolean;
}

/** From this edit distance on, or from half the name's length, a difference is not a typo. */
const TWO_NAMES = 3;

const valueOf = (finding: Finding) => finding.subjects?.value;
const sameValue = (cause: Finding, effect: Finding) =>
  valueOf(cause) !== undefined && shown(valueOf(cause)) === shown(valueOf(effect));
const sameField = (cause: Finding, effect: Finding) => cause.path === effect.path && cause.name === effect.name;
const ofReplicas = (cause: Finding) => cause.path === 'spec.replicas';
/** Whether the cause is in a field that determines which pods the StatefulSet has. */
const ofMembers = (cause: Finding, effect: Finding) =>
  cause.name === effect.name && ['spec.replicas', 'spec.ordinals.start'].includes(cause.path);
/** By default the Service, `serviceName` and the labels are named after the StatefulSet. */
const followsFromSetName = (cause: Finding, effect: Finding) =>
  JSON.stringify(valueOf(effect) ?? null).includes(JSON.stringify(cause.name));

/** One invalid number was used for runAsUser, runAsGroup and fsGroup. */
function ofOneUser(cause: Finding, effect: Finding): boolean {
  const [field, ...others] = ['runAsUser', 'runAsGroup', 'fsGroup'];
  return (
    cause.path.endsWith(`.${field}`) &&
    others.some((other) => effect.path === cause.path.replace(field, other)) &&
    sameValue(cause, effect)
  );
}

/** One invalid value was used for the container port and for a probe. */
function ofOnePort(cause: Finding, effect: Finding): boolean {
  return cause.path.endsWith('.containerPort') && effect.path.endsWith('.port') && sameValue(cause, effect);
}

/** A misspelt mount leaves the intended claim template unmounted. */
function ofMisspeltMount(cause: Finding, effect: Finding): boolean {
  const mounted = text(valueOf(cause));
  const claim = text(valueOf(effect));
  if (mounted === undefined || claim === undefined) return false;
  const apart = Math.min(TWO_NAMES, mounted.length / 2);
  return distance(mounted, claim, apart) < apart;
}

/** Whether the cause names every workload that the effect names. */
function ofSharedLabels(cause: Finding, effect: Finding): boolean {
  const shared = new Set(cause.subjects?.workloads);
  const others = effect.subjects?.workloads ?? [];
  return others.length > 0 && others.every((name) => shared.has(name));
}

/** Whether the cause is in the pod labels, on which all selectors depend. */
const ofPodLabels = (cause: Finding) => cause.path.startsWith('podMetadata.');

/** Whether the effect is about an object named after two workloads of the same name; with constructs, one that both declare. */
function ofTwins(cause: Finding, effect: Finding): boolean {
  if (!isTwin(cause) || isTwin(effect)) return false;
  const both = declaringWorkloads(cause);
  if (both === undefined) return effect.name === cause.name || effect.name.startsWith(`${cause.name}-`);
  return (
    effect.ruleId !== 'duplicate-object' ||
    both.every((path, i) => effect.subjects?.declaredBy?.[i].startsWith(`${path}/`))
  );
}

/** Matches a cause by its field. */
const ofField = (start: string) => (cause: Finding) => cause.path.startsWith(start);

/** Findings that follow from an unknown number of members. */
const OF_MEMBERS = ['ordinal-unknown', 'bootstrap-range-unstated', 'peer-name-levels'];

const CHAINS: readonly Chain[] = [
  { cause: 'declaration', effects: ['peer-list-empty'], follows: ofField('replicas') },
  { cause: 'declaration', effects: ['peer-list-domain'], follows: ofField('metadata.namespace') },
  // A construct sets the namespace of all its objects in one place.
  {
    cause: 'object-name-valid',
    effects: ['object-name-valid'],
    follows: (cause, effect) =>
      cause.constructPath !== undefined &&
      cause.kind === 'StatefulSet' &&
      effect.kind !== 'StatefulSet' &&
      [cause, effect].every(({ path }) => path === 'metadata.namespace') &&
      cause.namespace === effect.namespace,
  },
  // The Service has no ports because no container has any of the ports that it names.
  {
    cause: 'declaration',
    effects: ['service-type-fields'],
    follows: (cause, effect) => cause.path === `addClientService(${JSON.stringify(effect.name)}).ports`,
  },
  { cause: 'entry-without-value', effects: ['renders'] },
  {
    cause: 'keep-missing',
    effects: ['protection-survives-prune'],
    follows: (cause, effect) => cause.kind === effect.kind && cause.name === effect.name,
  },
  // Services copy the ports of the containers, so they repeat any mistake in them.
  {
    cause: 'container-port-valid',
    effects: ['integer-fields', 'field-types', 'service-port-name-format', 'headless-port-remap'],
    follows: (_, effect) => effect.kind === 'Service' && effect.path.startsWith('spec.ports'),
  },
  // Two workloads of the same name duplicate every object that is named after them.
  { cause: 'duplicate-object', effects: ['duplicate-object', 'pdb-overlap', 'pvc-name-collision'], follows: ofTwins },
  // If two workloads have the same labels, every selector matches the pods of both.
  {
    cause: 'workload-selector-overlap',
    effects: ['service-selector-exact', 'pdb-selector-exact'],
    follows: ofSharedLabels,
  },
  // The Service, the PodDisruptionBudget and the spread constraints all copy the empty selector.
  { cause: 'selector-not-empty', effects: ['service-selector-present', 'pdb-selector-empty', 'spread-selector-self'] },
  {
    cause: 'entry-without-value',
    effects: ['selector-not-empty', 'service-selector-present', 'pdb-selector-empty', 'spread-selector-self'],
    follows: (cause) => /^(?:selector|podMetadata\.labels)\[/.test(cause.path),
  },
  { cause: 'container-port-valid', effects: ['probe-fields-valid', 'field-types'], follows: ofOnePort },
  { cause: 'missing-value', effects: ['mount-path-nested', 'image-tag-fixed'], follows: sameField },
  { cause: 'member-setting-shared', effects: ['env-reference-defined'], follows: sameField },
  { cause: 'peer-list-members', effects: ['peer-name-levels'], follows: sameField },
  { cause: 'peer-list-domain', effects: ['peer-name-levels'], follows: sameField },
  { cause: 'mount-volume-exists', effects: ['vct-unmounted'], follows: ofMisspeltMount },
  // The StatefulSet's Service exists, but `serviceName` names another.
  {
    cause: 'governing-service-exists',
    effects: ['headless-service-unreferenced'],
    follows: (cause, effect) => cause.subjects?.intendedService === effect.name,
  },
  {
    cause: 'sts-name-dns-label',
    effects: [
      'service-name-dns1035',
      'service-name-label',
      'template-labels-valid',
      'selector-valid',
      'field-values',
      'pod-fqdn-253',
    ],
    follows: followsFromSetName,
  },
  { cause: 'service-name-dns1035', effects: ['service-name-label'], follows: followsFromSetName },
  { cause: 'integer-fields', effects: ['integer-fields'], follows: ofOneUser },
  { cause: 'pod-security-ids', effects: ['pod-security-ids'], follows: ofOneUser },
  { cause: 'integer-fields', effects: OF_MEMBERS, follows: ofMembers },
  { cause: 'ordinals-nonnegative', effects: OF_MEMBERS, follows: ofMembers },
  { cause: 'integer-fields', effects: ['peer-list-empty'], follows: ofReplicas },
  { cause: 'ordinals-nonnegative', effects: ['peer-list-empty'], follows: ofReplicas },
  { cause: 'replicas-or-autoscale', effects: ['peer-list-empty', 'autoscaler-missing'] },
  // The autoscaler is at fault, so its minimum is no reason to remove the PodDisruptionBudget.
  { cause: 'hpa-owns-replicas', effects: ['pdb-single-replica'] },
  // The more specific finding is kept, because it says why the pod needs the API token.
  { cause: 'discovery-permitted', effects: ['token-not-mounted'] },
  // The autoscaler seems to be missing only because it names the wrong target.
  { cause: 'autoscaler-missing', effects: ['autoscaler-target-exists'] },
  {
    cause: 'selector-matches-template',
    effects: [
      'service-selector-matches-template',
      'per-pod-service-selector',
      'peer-service-selector',
      'pdb-selector-matches',
      'spread-selector-self',
    ],
    follows: ofPodLabels,
  },
  // The Kubernetes version drops a `sleep` hook, and the finding about that already names the alternative.
  {
    cause: 'pre-stop-within-grace',
    effects: ['unknown-field'],
    follows: (cause, effect) => effect.path === `${cause.path}.sleep`,
  },
  // One hint about the platform covers the user and the group.
  {
    cause: 'run-as-user-known',
    effects: ['fs-group-set'],
    follows: (_, effect) => effect.severity === 'info' && effect.subjects?.isLeftToPlatform === true,
  },
  // Both rules report a kind that the API does not have.
  { cause: 'api-version-served', effects: ['stateful-set-kind'], follows: sameField },
  { cause: 'partition-below-replicas', effects: ['partition-is-offset'] },
  // A per-pod Service that selects the wrong pod leaves the intended pod without a Service.
  {
    cause: 'peer-service-selector',
    effects: ['per-pod-service-ordinal'],
    follows: (_, effect) => effect.path === 'spec.replicas',
  },
  { cause: 'ordinal-unknown', effects: ['peer-list-ordinals', 'per-pod-service-ordinal', 'peer-service-exists'] },
];

/** Whether the finding reports two workloads with the same name. */
export function isTwin({ ruleId, kind }: Finding): boolean {
  return ruleId === 'duplicate-object' && kind === 'StatefulSet';
}

/** The paths of the two workloads that declare conflicting objects. Undefined unless both objects have the same id below them. */
export function declaringWorkloads({ subjects }: Finding): string[] | undefined {
  if (!subjects?.declaredBy) return undefined;
  const [one, other] = subjects.declaredBy.map((path) => path.split('/'));
  if (one.at(-1) !== other.at(-1)) return undefined;
  return [one, other].map((ids) => ids.slice(0, -1).join('/'));
}

const CHAINS_BY_EFFECT = Map.groupBy(
  CHAINS.flatMap((chain) => chain.effects.map((effect) => ({ ...chain, effect }))),
  ({ effect }) => effect,
);

/**
 * Drops the findings of a declaration that would disappear once another of its findings is fixed.
 *
 * @param options `unprovenFails` says that an error without proof fails the run too, as it does in `diff`
 */
export function withoutConsequences(findings: readonly Finding[], { unprovenFails = false } = {}): Finding[] {
  // Identical findings, as from many copies of one object, count as a single cause.
  const byPlace = Map.groupBy(findings, ({ ruleId, kind, name, path }) => [ruleId, kind, name, path].join('\n'));
  // A message is read only where it tells two findings apart, because in a synth that starts the search for secrets.
  const distinct = [...byPlace.values()].flatMap((all) =>
    all.length === 1 ? all : uniqueBy(all, ({ message }) => message),
  );
  const byRule = Map.groupBy(distinct, ({ ruleId }) => ruleId);
  // A proven error must not disappear behind a cause that lacks proof, because the run would then pass.
  const mayHide = (cause: Finding, effect: Finding) =>
    unprovenFails || effect.severity !== 'error' || !lacksOnlyProof(cause);
  const hasCause = (effect: Finding, { cause, follows = () => true }: Chain) =>
    byRule.get(cause)?.some((other) => other !== effect && mayHide(other, effect) && follows(other, effect));
  return findings.filter((finding) => !CHAINS_BY_EFFECT.get(finding.ruleId)?.some((chain) => hasCause(finding, chain)));
}
