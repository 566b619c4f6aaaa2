// Client-side apply finds an entry of a list by one field, its merge key, and fails on a list with an entry that lacks it.
// The API server stores a pull secret without a name, which a chart renders for an empty value. Older versions also store
// the other such entries in a StatefulSet, and refuse only its pods.
import type { ApplyFault } from './fault';
import { WITH_KUBECTL } from './key-fixes';
import { type Part, containersOf, fieldOf, podSpecsOf } from './parts';
import { type Json, isMap, list } from '../../model/values/json';
import { VALIDATES_TEMPLATES } from '../../rules/pod/template-annotations-valid';
import type { Topic } from '../engine/change';
import type { Pair } from '../engine/pairs';

interface MergedList {
  readonly partsOf: (pair: Pair) => Part[];
  readonly field: string;
  readonly mergeKey: string;
  readonly topic: Topic;
  /** Whether the API server leaves out an empty key when it stores the entry. */
  readonly omitsEmptyKey?: boolean;
}

const PULL_SECRETS: MergedList = {
  partsOf: podSpecsOf,
  field: 'imagePullSecrets',
  mergeKey: 'name',
  topic: 'privileges',
  omitsEmptyKey: true,
};

/** @see k8s.io/api v0.28 core/v1/types.go (patchMergeKey in PodSpec and Container) */
const WITH_REQUIRED_KEYS: readonly MergedList[] = [
  { partsOf: podSpecsOf, field: 'containers', mergeKey: 'name', topic: 'other' },
  { partsOf: podSpecsOf, field: 'initContainers', mergeKey: 'name', topic: 'other' },
  { partsOf: podSpecsOf, field: 'volumes', mergeKey: 'name', topic: 'volumes' },
  { partsOf: podSpecsOf, field: 'hostAliases', mergeKey: 'ip', topic: 'network' },
  { partsOf: podSpecsOf, field: 'schedulingGates', mergeKey: 'name', topic: 'scheduling' },
  { partsOf: podSpecsOf, field: 'topologySpreadConstraints', mergeKey: 'topologyKey', topic: 'scheduling' },
  { partsOf: containersOf, field: 'ports', mergeKey: 'containerPort', topic: 'network' },
  { partsOf: containersOf, field: 'env', mergeKey: 'name', topic: 'settings' },
  { partsOf: containersOf, field: 'volumeMounts', mergeKey: 'mountPath', topic: 'volumes' },
  { partsOf: containersOf, field: 'volumeDevices', mergeKey: 'devicePath', topic: 'volumes' },
];

export function faultsOfMissingKeys(pair: Pair, minor: number): ApplyFault[] {
  const storesInvalidPods = pair.next.kind === 'StatefulSet' && minor < VALIDATES_TEMPLATES;
  return [PULL_SECRETS, ...(storesInvalidPods ? WITH_REQUIRED_KEYS : [])].flatMap((merged) =>
    merged.partsOf(pair).flatMap((owner) => faultOf(fieldOf(owner, merged.field), merged) ?? []),
  );
}

function faultOf(part: Part, { field, mergeKey, topic, omitsEmptyKey }: MergedList): ApplyFault | undefined {
  const [old, next] = [list(part.from), list(part.to)];
  // A new list is stored as a whole, and one that is left out is deleted. Any other is merged, even if it is the same.
  if (old.length === 0 || !Array.isArray(part.to)) return undefined;
  const isWrittenWithoutKey = (entry: Json): boolean =>
    (omitsEmptyKey || isMap(entry)) && entry?.[mergeKey] === undefined;
  const isStoredWithoutKey = (entry: Json): boolean =>
    omitsEmptyKey ? !entry?.[mergeKey] : isWrittenWithoutKey(entry);
  if (!old.some(isStoredWithoutKey) && !next.some(isWrittenWithoutKey)) return undefined;

  const isRepaired = !next.some(isStoredWithoutKey);
  const reason = `client-side apply fails on an entry of ${field} that has no ${mergeKey}`;
  return {
    ...part,
    ruleId: 'diff-merge-key',
    topic,
    identity: { what: field, values: [old, next] },
    failures: { 'client-side': { effect: 'hazard', reason } },
    remedy: isRepaired ? WITH_KUBECTL : `set its ${mergeKey}, or remove that entry`,
    isFixedByHand: isRepaired,
  };
}
