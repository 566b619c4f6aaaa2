import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { ObjectSet } from '../../model/objects/object-set';
import type { Finding } from '../../rules/finding';
import type { Target } from '../../rules/rule';
import type { StatefulIdentity } from '../stateful-identity';
import type { AppObjects } from '../validation/app-objects';
import type { DefaultNamespaceUse } from '../validation/default-namespace';

/** An API object whose final manifest the rules check. */
export interface JudgedObject extends ApiObject {
  /** Renders the current manifest without running the rules. @internal */
  _render(): any;
  /** Whether the manifest still equals `known`. This is cheaper than rendering it. @internal */
  _isUnchanged(known: any): boolean;
}

/** A construct whose objects are checked: a StatefulWorkload, or a PodDisruptionBudget that stands alone. */
export interface CheckedConstruct extends IConstruct {
  /** @internal */
  readonly _objects: readonly JudgedObject[];
  /** @internal */
  readonly _target: Target;
  /** Problems of the declaration itself, found without rendering. @internal */
  _problems(app: AppObjects): readonly Finding[];
  /**
   * Problems that depend on which StatefulSets the chart's autoscalers target. Only workloads implement it.
   *
   * @internal
   */
  _autoscalerProblems?(scaled: ReadonlySet<string>): readonly Finding[];
  /** Problems that depend on the chart's role bindings. Only workloads implement it. @internal */
  _tokenProblems?(statefulSet: any, permissions: ObjectSet): readonly Finding[];
  /** Problems that come from a user or a namespace that the declaration leaves open. Only workloads implement it. @internal */
  _omissionProblems?(statefulSet: any, inDefault: DefaultNamespaceUse): readonly Finding[];
}

/** The part of `StatefulWorkload` that the checks use. */
export interface CheckedWorkload extends CheckedConstruct {
  readonly identity: StatefulIdentity;
  /** @internal */
  readonly _inServerClass: boolean;
}

export function isWorkload(construct: CheckedConstruct): construct is CheckedWorkload {
  return construct._autoscalerProblems !== undefined;
}

/** The part of `CoreDnsPatch` that identity snapshots and the checks use. */
export interface DnsPatch extends IConstruct {
  /** @internal */
  _coveredZones(): readonly string[];
}

export function isDnsPatch(construct: IConstruct): construct is DnsPatch {
  return '_coveredZones' in construct;
}
