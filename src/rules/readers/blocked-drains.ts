// Whether a PodDisruptionBudget that selects more than StatefulSets blocks node drains. `pdb-never-evictable` and
// `pdb-overlap` judge only the pods of StatefulSets, so the rule that reports the selector has this as its proof.
import { type BudgetView, budgetViews, setsByNamespace } from '../../model/objects/disruption/budget-view';
import { type ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { isHook, isScaledToZero } from '../../model/objects/other-workloads';
import { oncePerInput } from '../../model/objects/per-container';
import { runsPods } from '../../model/objects/purpose/purpose';
import { fewest, most } from '../../model/objects/scale';
import type { Workload } from '../../model/objects/workloads';
import { desiredHealthy } from '../../model/values/budget-arithmetic';
import { append } from '../../model/values/collections';
import { type Json, integer, shown } from '../../model/values/json';

/** Why no drain can finish. */
export interface Blockage {
  /** Replaces the consequence in the message. */
  readonly consequence: string;
  /** Whether the budget's own limit is at fault, and not a second budget. */
  readonly isOfLimit: boolean;
}

const KINDS_WITH_REPLICAS = ['Deployment', 'ReplicaSet', 'ReplicationController'];
/** Stands for an unknown number of pods. A limit that lets none of so many go lets none of any number go. */
const MANY_PODS = 2 ** 32;

export class BlockedDrains {
  private readonly sets: ReturnType<typeof setsByNamespace>;
  /** The budgets that select running pods, by namespace. */
  private readonly inNamespace = new Map<string, BudgetView[]>();
  private readonly byWorkload = new Map<Json, BudgetView[]>();

  constructor(private readonly all: ObjectSet) {
    this.sets = setsByNamespace(all);
    for (const budget of budgetViews(all)) {
      if (this.selectsRunningPods(budget)) append(this.inNamespace, budget.namespace, budget);
      for (const { object } of budget.others.filter(isRunning)) append(this.byWorkload, object, budget);
    }
  }

  /** Undefined unless the manifests prove that drains hang. */
  of(budget: BudgetView): Blockage | undefined {
    if (!this.selectsRunningPods(budget)) return undefined;
    const limit = this.blockingLimit(budget);
    if (limit !== undefined) {
      return {
        consequence: `${limit}, so none of these pods can ever be evicted, and node drains hang`,
        isOfLimit: true,
      };
    }
    const rival = this.overlappingBudgetOf(budget);
    if (rival === undefined) return undefined;
    const consequence = `the PodDisruptionBudget ${shown(rival.name)} selects some of these pods too, so the API server fails their eviction, and node drains hang`;
    return { consequence, isOfLimit: false };
  }

  private selectsRunningPods({ everything, namespace, sets, others }: BudgetView): boolean {
    const selected = everything ? (this.sets.get(namespace) ?? []) : sets;
    return selected.some((set) => fewest(set) > 0) || others.some(isRunning);
  }

  /** The field and its value, if they allow no eviction while all pods are healthy. */
  private blockingLimit(budget: BudgetView): string | undefined {
    const fields = (['minAvailable', 'maxUnavailable'] as const).filter(
      (field) => (budget.spec[field] ?? null) !== null,
    );
    if (fields.length !== 1) return undefined;
    const [field] = fields;
    const pods = Math.min(this.mostPodsOf(budget), MANY_PODS);
    const desired = desiredHealthy(field, budget.spec[field], pods);
    return desired !== undefined && desired >= pods ? `${field} is ${shown(budget.spec[field])}` : undefined;
  }

  /** An empty selector also counts the pods of the namespace that are not in the manifests. */
  private mostPodsOf({ everything, sets, others }: BudgetView): number {
    if (everything) return MANY_PODS;
    const counts = [...sets.map(most), ...others.map((other) => this.replicasOf(other))];
    return counts.reduce((sum, count) => sum + count, 0);
  }

  private replicasOf(workload: Workload): number {
    const { object } = workload;
    if (object.kind === 'Pod') return 1;
    const isFixed = KINDS_WITH_REPLICAS.includes(object.kind) && !isAutoscaled(this.all, workload);
    return isFixed ? (integer(object.spec?.replicas ?? 1) ?? MANY_PODS) : MANY_PODS;
  }

  /** Another budget for some of the same pods. A copy with the same name is none, because it overwrites this one. */
  private overlappingBudgetOf({ everything, namespace, name, others }: BudgetView): BudgetView | undefined {
    const isOther = (other: BudgetView): boolean => other.name !== name;
    if (everything) return this.inNamespace.get(namespace)?.find(isOther);
    return others.flatMap(({ object }) => this.byWorkload.get(object)?.find(isOther) ?? [])[0];
  }
}

/** Whether a PodDisruptionBudget selects workloads, but all of them are scaled to 0 and nothing scales them up. */
export function selectsOnlyStoppedWorkloads({ sets, others }: BudgetView, all: ObjectSet): boolean {
  const isStopped = (other: Workload): boolean => isScaledToZero(other) && !isAutoscaled(all, other);
  return sets.length + others.length > 0 && !sets.some(runsPods) && others.every(isStopped);
}

const autoscaledNames = oncePerInput((all): ReadonlySet<string> => {
  const autoscalers = ['HorizontalPodAutoscaler', 'ScaledObject'].flatMap((kind) => all.ofKind(kind));
  return new Set(autoscalers.map((each) => `${namespaceOf(each)}/${each.spec?.scaleTargetRef?.name}`));
});

function isAutoscaled(all: ObjectSet, { object, namespace }: Workload): boolean {
  return autoscaledNames(all).has(`${namespace}/${object.metadata?.name}`);
}

function isRunning(workload: Workload): boolean {
  return !isScaledToZero(workload) && !isHook(workload);
}
