import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { acknowledgementProblems, hasReason } from './acknowledgements';
import { WorkloadWithMaps, emptyEntries } from './entries';
import { IdentityUse } from './identity-use';
import { DeclarationProblem, declared } from './problem';
import { scaleProblems } from './scale-problems';
import { ClusterSettings } from './settings';
import { describeArgument } from '../../io/describe-argument';
import {
  BOOTSTRAP_ANNOTATION,
  IGNORE_ANNOTATION,
  MEMBERS_ANNOTATION,
  QUORUM,
  REPLICAS_ANNOTATION,
  ignoreLines,
} from '../../model/identity/labels';
import { acknowledged } from '../../rules/engine';
import { Finding } from '../../rules/finding';
import { AUTOSCALER_DERIVED, AUTOSCALER_MISSING, RANGE_UNSTATED } from '../../rules/rule';
import { Members } from '../members';
import { singleReplica } from '../parts/budget';
import { NamespaceToken, tokenProblems } from '../parts/resolved-props';
import { ServicePort } from '../renderers/service';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { isBelow } from '../synth/in-tree';
import { inventedName } from '../synth/invented-names';
import { resolvedValue } from '../synth/tokens';

interface WorkloadToCheck extends IConstruct, WorkloadWithMaps {
  readonly statefulSet: ApiObject;
  readonly budget?: ApiObject;
  readonly replicas: number;
}

/** With this many replicas, the user does not have to set `bootstrapSize`. */
const USUAL_SIZE = 3;

/**
 * Collects the problems and acknowledgements of a workload, and records the user's intent in annotations for the rules.
 */
export class Declaration {
  /** Tracks which pod names and peer lists the user's code has requested. */
  public readonly use: IdentityUse;
  private readonly place: NamespaceToken;
  private readonly acknowledged = new Map<string, string>();
  private readonly fixed = new Map<string, DeclarationProblem>();
  private nameless = 1;

  public constructor(
    private readonly owner: WorkloadToCheck,
    private readonly props: StatefulWorkloadProps,
    settings: ClusterSettings,
    private readonly members: Members,
    private readonly changed: () => void,
  ) {
    this.use = new IdentityUse((problem) => this.report(problem), changed);
    const { metadata } = owner.statefulSet;
    this.place = new NamespaceToken(metadata);
    if (members.decidesByMajority) {
      metadata.addAnnotation(MEMBERS_ANNOTATION, QUORUM);
      this.use.fromReplicas.push('the quorum');
    }
    if (members.bootstrapTogether) {
      metadata.addAnnotation(BOOTSTRAP_ANNOTATION, `together, ${members.bootstrapSize ?? owner.replicas}`);
      if (members.decidesByMajority) {
        this.acknowledge('parallel-update-drops-quorum', 'the members bootstrap together, which needs Parallel');
      }
    }
    if (props.autoscale) metadata.addAnnotation(REPLICAS_ANNOTATION, `${props.autoscale.min}-${props.autoscale.max}`);
    for (const { field, value, breaks, fix } of settings.problems) {
      this.report({ ruleId: 'target', field, message: `${value} is not valid: ${breaks}`, fix });
    }
    const disruption = props.disruption;
    const { majority, everyMember, minAvailable, maxUnavailable } = disruption?._intent ?? {};
    if (majority || everyMember || minAvailable !== undefined || typeof maxUnavailable === 'string') {
      this.use.fromReplicas.push('the PodDisruptionBudget');
    }
    if (disruption?._reason !== undefined) {
      for (const ruleId of disruption._acknowledges) this.acknowledge(ruleId, disruption._reason);
    }
    for (const [ruleId, reason] of Object.entries(props.acknowledge ?? {})) this.acknowledge(ruleId, reason);
    this.report(...scaleProblems(props, members, settings.target));
  }

  /** The namespace to use in DNS names, or undefined if none is set. */
  public get namespace(): string | undefined {
    return this.place.ask();
  }

  /** Returns a string argument; for any other value, a substitute so that checking can continue. */
  public textOf(call: string, value: unknown): string {
    const known = resolvedValue(value);
    if (typeof known === 'string') return known;
    this.report({
      field: call,
      message: `expected a string as the name, got ${describeArgument(known)}`,
      fix: 'write the name as a string',
    });
    return inventedName(this.owner, `${call}-${this.nameless++}`);
  }

  /** Accepts the findings of a rule, and records the reason in an annotation on the StatefulSet. */
  public acknowledge(ruleId: string, reason: string): void {
    if (!hasReason(reason)) {
      this.report(...acknowledgementProblems([[ruleId, reason]]));
      return;
    }
    this.acknowledged.set(ruleId, reason);
    this.write();
    this.changed();
  }

  /** Records problems that no later call can solve, without duplicates. */
  public report(...problems: readonly DeclarationProblem[]): void {
    for (const problem of problems) {
      const key = `${problem.field} ${problem.message}`;
      if (!this.fixed.has(key)) this.changed();
      this.fixed.set(key, problem);
    }
  }

  /**
   * All current problems of the declaration that are not acknowledged.
   *
   * @param ports the ports that have SRV records
   * @param autoscaled whether an autoscaler targets the workload
   * @param late problems that are not stored, because a later call may still solve them
   */
  public findings(ports: readonly ServicePort[], autoscaled: boolean, late: readonly DeclarationProblem[]): Finding[] {
    this.write();
    const asked = [
      ...acknowledgementProblems([...this.acknowledged]),
      ...this.use.problems(ports),
      ...this.derivations(autoscaled),
    ];
    return this.open([...this.fixed.values(), ...asked, ...this.missing(), ...late]);
  }

  /** Reports lazy values that were resolved too late, and map entries without a value. */
  private missing(): DeclarationProblem[] {
    const { selector, nodeSelector } = this.props;
    return [
      ...this.place.problems(),
      ...tokenProblems(this.props),
      ...emptyEntries(this.owner, { selector, nodeSelector }),
    ];
  }

  /** The warning for a workload that sets `autoscale` but has no autoscaler. */
  public unscaled(): Finding[] {
    const { autoscale } = this.props;
    return !autoscale
      ? []
      : this.open([
          {
            ruleId: AUTOSCALER_MISSING,
            severity: 'warning',
            acknowledgeable: true,
            field: 'autoscale',
            message:
              `${autoscale.min} to ${autoscale.max} replicas are declared, but no HorizontalPodAutoscaler or ScaledObject in the chart targets the StatefulSet: ` +
              'spec.replicas is omitted, so the StatefulSet starts with 1 replica and stays at 1',
            fix: `add ${autoscale.min === 0 ? '' : 'a HorizontalPodAutoscaler that targets the workload, or '}a ScaledObject of KEDA whose scaleTargetRef has its name and kind: StatefulSet; or, if it is created elsewhere, acknowledge('${AUTOSCALER_MISSING}', '<where>')`,
          },
        ]);
  }

  /** The warning for a workload whose autoscaler is no longer in the app. */
  public autoscalerRemoved(): Finding[] {
    return this.open([
      {
        ruleId: AUTOSCALER_MISSING,
        severity: 'warning',
        acknowledgeable: true,
        field: 'autoscale',
        message:
          'the HorizontalPodAutoscaler has been removed, but spec.replicas is still omitted, so a new StatefulSet starts with 1 replica and stays at 1',
        fix: `keep it; or do not create it, and write replicas in place of autoscale; or, if it is created elsewhere, acknowledge('${AUTOSCALER_MISSING}', '<where>')`,
      },
    ]);
  }

  /** Writes the acknowledgements into the ignore annotation, after any lines that the user put there directly. */
  private write(): void {
    if (this.acknowledged.size === 0) return;
    const standing = String(this.annotations()[IGNORE_ANNOTATION] ?? '').split('\n');
    const others = standing.filter((line) => line.trim() !== '' && !this.acknowledged.has(line.split(':')[0].trim()));
    this.owner.statefulSet.metadata.addAnnotation(
      IGNORE_ANNOTATION,
      [...others, ignoreLines(this.acknowledged)].join('\n'),
    );
  }

  /** Converts problems to findings, except those that the ignore annotation acknowledges. */
  public open(problems: readonly DeclarationProblem[]): Finding[] {
    const { statefulSet, node } = this.owner;
    const stands = ({ ruleId, acknowledgeable }: DeclarationProblem) =>
      !acknowledgeable || acknowledged({ metadata: { annotations: this.annotations() } }, ruleId!) === undefined;
    return problems.filter(stands).map((problem) => declared(statefulSet, node.path, problem));
  }

  private annotations(): Record<string, unknown> {
    return this.owner.statefulSet.metadata.toJson()?.annotations ?? {};
  }

  /** Reports values derived from a replica count that may change. */
  private derivations(autoscaled: boolean): DeclarationProblem[] {
    const {
      owner: { replicas },
      members,
      props,
      use,
    } = this;
    const found: DeclarationProblem[] = [];
    if (use.bootstrapListed && members.bootstrapSize === undefined && replicas !== USUAL_SIZE && replicas > 1) {
      found.push({
        ruleId: RANGE_UNSTATED,
        acknowledgeable: true,
        field: 'members.bootstrapSize',
        message:
          `the list of initial members has ${replicas} entries, but bootstrapSize is not set: ` +
          'the list would change when you scale up, which restarts every member, and members with different lists can form two clusters',
        fix: `write bootstrapSize: ${replicas} for a new StatefulSet, or the number of members that it was first started with`,
      });
    }
    if (autoscaled && !props.autoscale && use.fromReplicas.length > 0) {
      found.push({
        ruleId: AUTOSCALER_DERIVED,
        acknowledgeable: true,
        field: 'replicas',
        message: `an autoscaler changes the number of pods, but ${[...new Set(use.fromReplicas)].join(', ')} is computed for a fixed number (${replicas}), and would be wrong after scaling`,
        fix: 'write autoscale: { min, max } instead of replicas, or remove the autoscaler',
      });
    }
    const { budget } = this.owner;
    const isBudgetRemoved = budget !== undefined && !isBelow(budget, this.owner);
    // With an autoscaler but no `autoscale` range, the number of replicas is unknown.
    if ((!autoscaled || props.autoscale) && !isBudgetRemoved) found.push(...singleReplica(props));
    return found;
  }
}
