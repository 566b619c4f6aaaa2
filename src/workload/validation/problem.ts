import { ApiObject } from 'cdk8s';
import type { AppObjects } from './app-objects';
import type { Subjects } from '../../model/values/subjects';
import type { DetailedFinding } from '../../rules/details';
import { resolvedValue } from '../synth/tokens';

/** A mistake in a declaration, described in terms of props and calls. */
export interface DeclarationProblem {
  /** The ID of the rule that reports the same problem in a manifest. Defaults to `declaration`. */
  readonly ruleId?: string;
  /** The prop or method call that has the mistake. */
  readonly field: string;
  /** Describes the mistake and its consequence. */
  readonly message: string;
  /** Tells the user what to write instead. */
  readonly fix: string;
  readonly subjects?: Subjects;
  /** Defaults to `error`. */
  readonly severity?: 'error' | 'warning';
  /** Whether the user can accept the problem with `acknowledge`. Defaults to false. */
  readonly acknowledgeable?: boolean;
}

/** Finds mistakes that depend on what is declared later, or elsewhere in the app. */
export type SynthCheck = (app: AppObjects) => DeclarationProblem[];

/** Rendering failed for a reason that was already reported more clearly. */
export class AlreadyReported extends Error {}

/** Converts a problem to a finding about `object`. */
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
