import { ApiObject } from 'cdk8s';
import type { AppObjects } from './app-objects';
import type { Subjects } from '../../model/values/subjects';
import type { DetailedFinding } from '../../rules/details';
import { resolvedValue } from '../synth/tokens';

/** A mistake in a declaration, described in terms of props and calls. */
export interface DeclarationProblem {
  /** Id of the rule that says the same of a manifest, where there is one; `declaration` when absent. */
  readonly ruleId?: string;
  /** The prop or the call. */
  readonly field: string;
  /** What was given and what breaks. */
  readonly message: string;
  /** What to write instead. */
  readonly fix: string;
  readonly subjects?: Subjects;
  /** `error` when absent. */
  readonly severity?: 'error' | 'warning';
  /** False when absent. */
  readonly acknowledgeable?: boolean;
}

/** Finds mistakes that depend on what is declared later, or elsewhere in the app. */
export type SynthCheck = (app: AppObjects) => DeclarationProblem[];

/** Rendering failed for a reason that was already reported more clearly. */
export class AlreadyReported extends Error {}

/** A problem as a finding about the object that the declaration renders. */
export function declared(object: ApiObject, constructPath: string, problem: DeclarationProblem): DetailedFinding {
  return {
    ruleId: problem.ruleId ?? 'declaration',
    severity: problem.severity ?? 'error',
    message: problem.message,
    fix: problem.fix,
    subjects: problem.subjects,
    apiVersion: object.apiVersion,
    kind: object.kind,
    namespace: resolvedValue(object.metadata.namespace) ?? '',
    name: object.name,
    path: problem.field,
    acknowledgeable: problem.acknowledgeable ?? false,
    constructPath,
  };
}
