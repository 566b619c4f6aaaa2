import { type IdentityTable, budgetText, identityTable, selectorText } from './identity-table';
import { serviceFacts, servicesBySet } from './service-facts';
import { type Fact, type SnapshotBlock, fact, sortedBy } from './snapshot-block';
import { claimLines, persistentVolumeLines, volumeFacts } from './volume-facts';
import { copiesOfEachItem } from '../../../model/identity/copies';
import { partition, rollingUpdate, rolls, podsUpdatedAtOnce } from '../../../model/objects/disruption/update-strategy';
import { ObjectSet, namespaceOf } from '../../../model/objects/object-set';
import type { SetView } from '../../../model/objects/set-view';
import { type Json, isSet } from '../../../model/values/json';
import { selects } from '../../../model/values/selector';

/** The kinds that get a block of their own. */
export const DESCRIBED_KINDS = ['StatefulSet', 'PersistentVolumeClaim', 'PersistentVolume', 'Namespace'];
/** The kinds that appear in the block of a StatefulSet. */
export const RELATED_KINDS = ['Service', 'PodDisruptionBudget', 'HorizontalPodAutoscaler'];

/** Stands in DNS names for a namespace that is chosen only when the manifests are applied. */
const UNKNOWN_NAMESPACE = '<namespace>';
const DEFAULT_REVISIONS = 10;

/**
 * Describes the objects of one chart that hold data or identity. They are sorted by name, so that moving a declaration
 * changes nothing.
 *
 * @param domainOf the cluster domain of a StatefulSet
 */
export function completeBlocks(objects: readonly Json[], domainOf: (statefulSet: Json) => string): SnapshotBlock[] {
  const all = new ObjectSet(objects);
  const services = servicesBySet(all);
  const sets = all.sets.map((set) => setBlock(set, services.get(set) ?? [], domainOf(set.object)));
  const claims = all.ofKind('PersistentVolumeClaim').map((claim) => ({
    ...titleOf(claim),
    facts: [fact('volume', ...claimLines(claim.spec))],
  }));
  const volumes = all.ofKind('PersistentVolume').map(({ kind, metadata, spec }) => ({
    kind,
    name: metadata?.name,
    facts: [fact('volume', ...persistentVolumeLines(spec))],
  }));
  // Removing a Namespace deletes everything in it.
  const namespaces = all.ofKind('Namespace').map(({ kind, metadata }) => ({ kind, name: metadata?.name, facts: [] }));
  const groups: SnapshotBlock[][] = [sets, claims, volumes, namespaces];
  return groups.flatMap((blocks) => sortedBy(blocks, ({ namespace, name }) => `${namespace}/${name}`));
}

export function dnsPatchBlock(zones: readonly string[]): SnapshotBlock {
  return { kind: 'CoreDnsPatch', facts: [fact('covers', ...zones)] };
}

function titleOf(object: Json): Omit<SnapshotBlock, 'facts'> {
  return { kind: object.kind, namespace: namespaceOf(object) || undefined, name: object.metadata?.name };
}

function setBlock(set: SetView, services: readonly Json[], domain: string): SnapshotBlock {
  const namespace = set.namespace || UNKNOWN_NAMESPACE;
  const table = identityTable(set, namespace, domain);
  const selectorNote = selects(set.selector, set.templateLabels) ? '' : ', which the pod template does not match';
  return {
    ...titleOf(set.object),
    facts: [
      ...serviceFacts(set, services, { namespace, domain }),
      fact('selector', table.selector + selectorNote),
      ...volumeFacts(set),
      fact('policy', policy(set, table)),
      ...shardFacts(set),
      ...budgetFacts(set, table),
      ...autoscalerFacts(set, table),
      fact('start', table.start),
      fact('update', updateOrder(set, table)),
      fact('scale down', table.scaleDown),
    ],
    pods: table.pods.map((pod) => (set.serviceName === undefined ? { ...pod, fqdn: '-' } : pod)),
  };
}

/** Values are shown as they are written, so that a misspelt one does not look like the default. */
function policy(set: SetView, table: IdentityTable): string {
  const { podManagementPolicy, updateStrategy, minReadySeconds, revisionHistoryLimit } = set.spec;
  const { maxUnavailable } = rollingUpdate(set);
  const hasOwnLimit = isSet(revisionHistoryLimit) && revisionHistoryLimit !== DEFAULT_REVISIONS;
  return [
    podManagementPolicy || table.podManagementPolicy,
    rolls(set) ? table.updateStrategy : updateStrategy.type,
    ...(isSet(maxUnavailable) && maxUnavailable !== 1 ? [`maxUnavailable ${maxUnavailable}`] : []),
    ...(minReadySeconds ? [`minReadySeconds ${minReadySeconds}`] : []),
    ...(hasOwnLimit ? [`revisionHistoryLimit ${revisionHistoryLimit}`] : []),
  ].join(', ');
}

function updateOrder(set: SetView, table: IdentityTable): string {
  const first = set.start + partition(set);
  if (podsUpdatedAtOnce(set) === 1 || first >= set.last) return table.update;
  return `${set.last} down to ${first}, up to ${podsUpdatedAtOnce(set)} at once if the cluster supports maxUnavailable`;
}

function shardFacts({ copies }: SetView): Fact[] {
  if (copies === undefined) return [];
  const effect = copies === 1 ? ', so a drain or an update makes data unavailable' : '';
  return [fact('shards', copiesOfEachItem(copies) + effect)];
}

function budgetFacts(set: SetView, table: IdentityTable): Fact[] {
  if (set.budgets.length === 0) return [fact('budget', 'none')];
  return sortedBy(set.budgets, (budget) => budget.metadata?.name).map((budget) => {
    const selector = selectorText(budget.spec?.selector);
    const ownSelector = selector === table.selector ? [] : [`selects ${selector || 'all pods'}`];
    return fact('budget', `${budget.metadata?.name}: ${budgetText(budget, set)}`, ...ownSelector);
  });
}

function autoscalerFacts(set: SetView, table: IdentityTable): Fact[] {
  if (table.replicas !== undefined) {
    return [
      fact(
        'autoscaled',
        `${table.replicas} replicas; the budget and orders are for the minimum, and + marks the pods above it`,
      ),
    ];
  }
  if (set.replicasWritten || set.scaler === undefined) return [];
  const range = `${set.replicas} to ${set.scaler.max}`;
  return [fact('autoscaled', `${range} replicas; the budget, orders and pods are for the minimum`)];
}
