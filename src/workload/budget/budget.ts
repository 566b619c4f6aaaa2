import type { ApiObject } from 'cdk8s';
import { autoscaledBudgetProblems } from './autoscaled-budget';
import { type BudgetIntent, disruptionBudgetSpec } from './budget-spec';
import { Disruption, UnhealthyPodEviction } from './disruption';
import type { IdentityUse } from '../identity/identity-use';
import { Members } from '../identity/members';
import { fewestReplicas } from '../props/prop-table';
import type { AppView } from '../stages/app-view';
import type { Declaration } from '../stages/declaration';
import { isInApp } from '../stages/in-tree';
import type { ObjectFactory } from '../stages/plain-object';
import { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import type * as kube from '../values/kubernetes';

/** The input for a PodDisruptionBudget, whether it belongs to a workload or is declared separately. */
export interface BudgetInput {
  readonly selector: kube.LabelSelector;
  readonly replicas: number;
  /** If true, `replicas` is only the minimum. */
  readonly isAutoscaled?: boolean;
  readonly disruption?: Disruption;
  readonly members?: Members;
  readonly unhealthyPodEviction?: UnhealthyPodEviction;
}

/** What the PodDisruptionBudget of a workload takes from it. */
interface BudgetSource {
  /** The name of the StatefulSet. */
  readonly name: string;
  readonly make: ObjectFactory;
  readonly declaration: Declaration;
  readonly use: IdentityUse;
  readonly selector: () => kube.LabelSelector;
}

/** Adds the PodDisruptionBudget of a workload, unless `disruption` asks for none. */
export function addBudget(props: StatefulWorkloadProps, source: BudgetSource): ApiObject | undefined {
  const { budget, members, autoscale, unhealthyPodEviction } = props;
  const disruption = props.disruption || Disruption.oneAtATime();
  const { _intent: intent } = disruption;
  acknowledgeChoice(disruption, autoscale?.max ?? fewestReplicas(props), source.declaration);
  if (!intent) return undefined;
  if (dependsOnReplicas(intent)) source.use.derived('the PodDisruptionBudget');

  const metadata = { name: budget?.name ?? source.name, labels: budget?.labels, annotations: budget?.annotations };
  return source.make('PodDisruptionBudget', 'policy/v1', 'PodDisruptionBudget', metadata, () =>
    budgetSpec({
      selector: budget?.selector ? { matchLabels: budget.selector } : source.selector(),
      replicas: fewestReplicas(props),
      isAutoscaled: Boolean(autoscale),
      members,
      disruption,
      unhealthyPodEviction,
    }),
  );
}

/** Accepts the findings that follow from a `Disruption`. For a single pod, that needs no reason. */
export function acknowledgeChoice(disruption: Disruption, mostReplicas: number, declaration: Declaration): void {
  const reason = disruption._reason ?? (mostReplicas === 1 ? 'there is only one pod' : undefined);
  if (reason === undefined) return;
  for (const ruleId of disruption._acknowledges ?? []) declaration.acknowledge(ruleId, reason);
}

function dependsOnReplicas({ majority, everyMember, minAvailable, maxUnavailable }: BudgetIntent): boolean {
  return Boolean(majority || everyMember) || minAvailable !== undefined || typeof maxUnavailable === 'string';
}

/** The problems of a workload's PodDisruptionBudget that only its props show. */
export function budgetProblems(
  props: StatefulWorkloadProps,
  object: ApiObject | undefined,
  view: AppView,
): DeclarationProblem[] {
  if (object === undefined || !isInApp(object)) return [];
  const { autoscale, disruption, members } = props;
  const intent = disruption?._intent;
  if (!autoscale || !intent) return [];
  const range = { min: fewestReplicas(props), max: autoscale.max };
  const minAvailable = view.rendered.manifestOf(object)?.spec?.minAvailable;
  return autoscaledBudgetProblems({ intent, range, members, minAvailable });
}

/** `spec` of the PodDisruptionBudget. */
export function budgetSpec(input: BudgetInput): kube.PodDisruptionBudgetSpec {
  const policy = input.unhealthyPodEviction ?? defaultPolicy(input);
  return specWithPolicy(input, policy === UnhealthyPodEviction.UNSET ? undefined : policy);
}

function specWithPolicy(input: BudgetInput, unhealthyPodEvictionPolicy?: string): kube.PodDisruptionBudgetSpec {
  const intent = (input.disruption ?? Disruption.oneAtATime())._intent ?? {};
  const { replicas, selector } = input;
  return disruptionBudgetSpec({ intent, replicas, selector, unhealthyPodEvictionPolicy });
}

function defaultPolicy(input: BudgetInput): UnhealthyPodEviction {
  const { members } = input;
  const needEachOther = members?.decidesByMajority || members?.followPrimary || members?.holdShards;
  // With IfHealthyBudget, a drain could evict the only pod while it works, but never while it is broken.
  const protectsUnreadyPods = needEachOther && !hasOneEvictablePod(input);
  return protectsUnreadyPods ? UnhealthyPodEviction.IF_HEALTHY_BUDGET : UnhealthyPodEviction.ALWAYS_ALLOW;
}

function hasOneEvictablePod(input: BudgetInput): boolean {
  if (input.replicas !== 1 || input.isAutoscaled) return false;
  const { minAvailable, maxUnavailable } = specWithPolicy(input);
  return minAvailable === 0 || Number(maxUnavailable) >= 1;
}
