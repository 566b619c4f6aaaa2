import type { IConstruct } from 'constructs';
import { isBelow } from './in-tree';
import type { JudgedObject } from './judged-object';
import type { ObjectSet } from '../../model/objects/object-set';
import type { SetView } from '../../model/objects/set-view';
import type { Finding } from '../../rules/finding';
import type { Target } from '../../rules/rule';
import type { StatefulIdentity } from '../stateful-identity';
import type { AppObjects } from '../validation/app-objects';
import type { DeclarationProblem } from '../validation/problem';

/** A construct whose objects are checked: a StatefulWorkload, or a PodDisruptionBudget that stands alone. */
export interface CheckedConstruct extends IConstruct {
  /** @internal */
  readonly _internals: ConstructChecks;
}

/** What the checks ask a construct. */
export interface ConstructChecks {
  /** All objects that it has created, including removed ones. */
  readonly objects: readonly JudgedObject[];
  readonly target: Target;
  /** Whether a server class owns the construct. */
  readonly inServerClass?: boolean;
  /** Problems of the declaration itself, found without rendering. */
  problems(app: AppObjects): readonly Finding[];
  /** Problems that depend on which StatefulSets the chart's autoscalers target. Only workloads implement it. */
  autoscalerProblems?(scaled: ReadonlySet<string>, app: AppObjects): readonly Finding[];
  /** Problems that depend on the chart's role bindings. Only workloads implement it. */
  tokenProblems?(statefulSet: any, permissions: ObjectSet): readonly Finding[];
  /** Results of `self()` and `selfShell()` that nothing expands. Only workloads implement it. */
  ownNameProblems?(statefulSet: any, chart: ObjectSet): readonly Finding[];
  /** Problems that come from a user, capabilities or a namespace that the declaration leaves open or to a patch. Only workloads implement it. */
  omissionProblems?(set: SetView, inDefault: NamespaceCheck, app: AppObjects): readonly Finding[];
}

export function isChecked(construct: IConstruct): construct is CheckedConstruct {
  return (construct as Partial<CheckedConstruct>)._internals?.problems !== undefined;
}

/** Chooses the objects of a construct that the rules see. */
export type ObjectsOf = (construct: CheckedConstruct) => readonly JudgedObject[];

/** The objects of a construct that the user has not removed from it. */
export const remainingObjects: ObjectsOf = (construct) =>
  construct._internals.objects.filter((object) => isBelow(object, construct));

/** Finds the host names that depend on a namespace which a workload has not set. */
export interface NamespaceCheck {
  problems(workload: CheckedConstruct, statefulSet: any): DeclarationProblem[];
}

/** The part of `StatefulWorkload` that the checks use. */
export interface CheckedWorkload extends CheckedConstruct {
  readonly identity: StatefulIdentity;
}

export function isWorkload(construct: IConstruct): construct is CheckedWorkload {
  return isChecked(construct) && construct._internals.autoscalerProblems !== undefined;
}
