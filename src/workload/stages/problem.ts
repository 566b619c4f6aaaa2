import { ApiObject } from 'cdk8s';
import type { AppView } from './app-view';
import type { Json } from '../../model/values/json';
import type { Subjects } from '../../model/values/subjects';
import type { DetailedFinding } from '../../rules/details';
import { PROP_IGNORED } from '../../rules/rule';
import { resolvedValue } from '../values/tokens';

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
  /** The object that has the problem, if that is not the StatefulSet. */
  readonly object?: ApiObject;
  /** The same for an object that is known only by its manifest, such as an item of a list. */
  readonly manifest?: Json;
  /** Whether the problem is left out if the rule with its id reports one too, because that rule knows more. */
  readonly yieldsToRule?: boolean;
}

/** The severity and the id of a problem with a prop that never reaches a manifest. */
export const PROP_HAS_NO_EFFECT = { ruleId: PROP_IGNORED, severity: 'warning', acknowledgeable: true } as const;

/** Finds mistakes that depend on what is declared later, or elsewhere in the app. */
export type SynthCheck = (app: AppView) => DeclarationProblem[];

/** Rendering failed for a reason that was already reported more clearly. */
export class AlreadyReported extends Error {}

/** Converts a problem to a finding about its own object, or else about `subject`. */
export function declared(subject: ApiObject, constructPath: string, problem: DeclarationProblem): DetailedFinding {
  const { object = subject, manifest } = problem;
  const { apiVersion, kind, metadata } = manifest ?? object;
  return {
    ruleId: problem.ruleId ?? 'declaration',
    severity: problem.severity ?? 'error',
    message: problem.message,
    fix: problem.fix,
    subjects: problem.subjects,
    apiVersion,
    kind,
    // cdk8s gives even a Namespace the namespace of its chart.
    namespace: kind === 'Namespace' ? '' : (resolvedValue(metadata.namespace) ?? ''),
    name: manifest ? metadata.name : object.name,
    path: problem.field,
    acknowledgeable: problem.acknowledgeable ?? false,
    constructPath,
  };
}
