import { ApiObjectMetadata } from 'cdk8s';
import { Construct } from 'constructs';
import { BudgetInput, acknowledgeChoice, budgetSpec } from './budget';
import { Disruption, UnhealthyPodEviction } from './disruption';
import { copyInput } from '../../io/copy-input';
import { copiesOfEachItem, mostPodsDown } from '../../model/identity/copies';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { MAX_NAME, nameFromId } from '../../model/identity/names';
import { majority } from '../../model/identity/quorum';
import { withDefaultMetadata } from '../defaults/metadata';
import { defaultsOf } from '../defaults/scopes';
import { Members } from '../identity/members';
import { checkedProps } from '../props/prop-table';
import { settings } from '../stages/cluster-settings';
import { Declaration } from '../stages/declaration';
import { PlainObject } from '../stages/plain-object';
import { DeclarationProblem } from '../stages/problem';
import { Registry } from '../stages/registry';

/** Properties for `PodDisruptionBudget`. */
export interface PodDisruptionBudgetProps {
  /**
   * Name, namespace, labels and annotations of the object.
   *
   * @default - named after the construct id, such as `web-budget` for `WebBudget`
   */
  readonly metadata?: ApiObjectMetadata;

  /** Labels of the pods (`spec.selector.matchLabels`). Give at least one, and select the pods of one workload only. */
  readonly selector: { [key: string]: string };

  /**
   * Number of pods, or the minimum number if the workload is autoscaled.
   *
   * Must be an integer of at least 1.
   */
  readonly replicas: number;

  /**
   * How many pods can be unavailable at the same time during node drains.
   *
   * @default Disruption.oneAtATime()
   */
  readonly disruption?: Disruption;

  /**
   * How the pods work together. It determines the default of `unhealthyPodEviction`.
   *
   * @default Members.independent()
   */
  readonly members?: Members;

  /**
   * Whether a node drain can evict a pod that is not ready (`unhealthyPodEvictionPolicy`).
   *
   * @default - `IfHealthyBudget` for a quorum, a primary or shards, unless there is only one pod and `disruption` lets a drain
   * evict it. Otherwise `AlwaysAllow`, so that a pod that never becomes ready does not block every drain
   */
  readonly unhealthyPodEviction?: UnhealthyPodEviction;

  /**
   * Findings that you accept, as a map from rule ID to your reason, for example `{ 'pdb-quorum': 'a test cluster' }`.
   *
   * They are recorded in an annotation on the PodDisruptionBudget. You cannot accept a finding about something that the
   * API server rejects.
   *
   * @default - none
   */
  readonly acknowledge?: { [ruleId: string]: string };
}

/**
 * A PodDisruptionBudget for a workload that you declare elsewhere. A `StatefulWorkload` already creates its own.
 *
 * The PodDisruptionBudget contains integers that are computed from the number of pods and the needs of your
 * application.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
 */
export class PodDisruptionBudget extends PlainObject {
  /** @internal */
  public readonly _internals: { readonly declaration: Declaration };
  readonly #input: PodDisruptionBudgetProps;

  /**
   * @param scope the chart, or a construct in it
   * @param id name of the construct in its scope, and of the object unless `metadata` has another one
   * @param props the pods to protect, and how many of them can be unavailable
   */
  public constructor(scope: Construct, id: string, props: PodDisruptionBudgetProps) {
    props = copyInput(props);
    super(scope, id, 'policy/v1', 'PodDisruptionBudget', { name: nameFromId(id), ...props.metadata }, () =>
      budgetSpec(withSelector(props)),
    );
    this.#input = props;
    const { target } = settings(this, undefined, undefined);
    const declaration = new Declaration(this, Registry.of(this), { subject: this, objects: [this], target });
    this._internals = { declaration };
    if (props.disruption) acknowledgeChoice(props.disruption, props.replicas, declaration);
    for (const [ruleId, why] of Object.entries(props.acknowledge ?? {})) declaration.acknowledge(ruleId, why);
    const ofMembers = checkedProps({ members: props.members }).problems.filter(
      ({ field }) => field === 'members' || field === 'members.copies',
    );
    declaration.checkAtSynth(() => [...this.#shape(), ...this.#arithmetic(), ...ofMembers]);
    withDefaultMetadata(this, defaultsOf(scope));
    Registry.of(this).add(this);
  }

  #shape(): DeclarationProblem[] {
    const problems: DeclarationProblem[] = [];
    if (!isDnsSubdomain(this.name)) {
      problems.push({
        field: 'metadata.name',
        message: `${JSON.stringify(this.name)} is not a DNS name of at most ${MAX_NAME} characters: the API server rejects the PodDisruptionBudget`,
        fix: 'use lowercase letters, digits, hyphens and dots in metadata.name or the construct id, and start and end with a letter or digit',
      });
    }
    if (Object.keys(this.#input.selector).length === 0) {
      problems.push({
        ruleId: 'pdb-selector-empty',
        field: 'selector',
        message:
          'the selector is empty: it selects every pod in the namespace, so evictions of unrelated pods wait for each other',
        fix: 'write the labels of one workload',
      });
    }
    if (this.#input.disruption && !this.#input.disruption._intent) {
      problems.push({
        ruleId: 'pdb-some-field',
        field: 'disruption',
        message: 'Disruption.none() gives no limit, and a PodDisruptionBudget without a limit blocks every eviction',
        fix: 'leave the PodDisruptionBudget out, or choose another Disruption',
      });
    }
    return problems;
  }

  #arithmetic(): DeclarationProblem[] {
    const { replicas, members } = this.#input;
    const { minAvailable, maxUnavailable } = budgetSpec(withSelector(this.#input));
    const stay = Number(minAvailable ?? replicas - Number(maxUnavailable));
    if (!(Number.isInteger(replicas) && replicas >= 1)) {
      return [
        {
          field: 'replicas',
          message: `replicas is ${replicas}, so the PodDisruptionBudget cannot be computed`,
          fix: 'write the number of pods as a positive integer',
        },
      ];
    }
    if (stay >= replicas) {
      return [
        {
          ruleId: 'pdb-never-evictable',
          acknowledgeable: true,
          field: 'disruption',
          message: `${stay} of ${replicas} pods must stay available: a node that runs one of them can never be drained`,
          fix: 'allow one pod to be evicted, or use Disruption.blockDrains() with a reason',
        },
      ];
    }
    if (members?.decidesByMajority && stay < majority(replicas) && replicas > 1) {
      return [
        {
          ruleId: 'pdb-quorum',
          acknowledgeable: true,
          field: 'disruption',
          message: `only ${stay} of ${replicas} members must stay available, but a majority is ${majority(replicas)}: a drain can break the quorum`,
          fix: 'use Disruption.oneAtATime() with three members or more, or use Disruption.allowOutage() with a reason',
        },
      ];
    }
    const evicted = replicas - Math.max(stay, 0);
    if (members?.copies !== undefined && evicted > mostPodsDown(members.copies)) {
      return [
        {
          ruleId: 'pdb-copies',
          acknowledgeable: true,
          field: 'disruption',
          message: `${evicted} of ${replicas} pods may be evicted at once, but they keep ${copiesOfEachItem(members.copies)}: a drain can take all copies of some items`,
          fix: `use Disruption.atMost(${mostPodsDown(members.copies)})`,
        },
      ];
    }
    return [];
  }
}

function withSelector(props: PodDisruptionBudgetProps): BudgetInput {
  return { ...props, selector: { matchLabels: props.selector } };
}
