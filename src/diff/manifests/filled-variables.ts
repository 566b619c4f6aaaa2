import { claimsWithVariableNames, variableClaimNamesOf } from './claim-names';
import { type VariableNumber, variableNumbersOf, variablesIn } from './numbers';
import { paired } from './pairs';
import { type FieldPath, type Json, isSame, textsIn } from '../../model/values/json';
import type { FieldChange } from '../changes/change';

/** The kinds whose numbers are compared. */
const KINDS = new Set([
  'StatefulSet',
  'Deployment',
  'Service',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
  'ScaledObject',
  'Job',
]);

/** Copies of the old and the new objects that have numbers in place of variables. */
export class FilledVariables {
  /** The numbers with variables, by the copy of the new object. */
  readonly numbers = new Map<Json, readonly VariableNumber[]>();
  private readonly copies = new Map<Json, Json>();
  private readonly originals = new Map<Json, Json>();

  constructor(before: readonly Json[] = [], after: readonly Json[] = []) {
    if (![...before, ...after].some(mayHaveVariable)) return;
    const { pairs, others } = paired(before, after);
    for (const { old, next = old } of [...pairs, ...others, ...claimsWithVariableNames(pairs)]) {
      const isCompared = old !== undefined && KINDS.has(next.kind);
      const numbers = isCompared ? [...variableNumbersOf(old, next), ...variableClaimNamesOf(old, next)] : [];
      if (numbers.length === 0) continue;
      this.fill(
        old,
        numbers.map(({ oldPath, compared }) => [oldPath, compared[0]]),
      );
      this.fill(
        next,
        numbers.map(({ path, compared }) => [path, compared[1]]),
      );
      this.numbers.set(this.filled(next), numbers);
    }
  }

  filled(object: Json): Json {
    return this.copies.get(object) ?? object;
  }

  written(object: Json): Json {
    return this.originals.get(object) ?? object;
  }

  /** Gives the change of a default the values as they are written, from which the id of a hazard is made. */
  asWritten(object: Json, change: FieldChange): FieldChange {
    const number = this.numbers.get(object)?.find(({ path }) => isSame(path, change.path));
    if (number === undefined || number.from === number.to || change.to === undefined) return change;
    return {
      ...change,
      from: number.from,
      to: number.to,
      message: `${change.message}; this assumes that ${areNotSet([number])}`,
    };
  }

  private fill(object: Json, values: ReadonlyArray<[FieldPath, Json]>): void {
    const copy = values.reduce((sofar, [path, value]) => withValue(sofar, path, value), object);
    this.copies.set(object, copy);
    this.originals.set(copy, object);
  }
}

/** For example `the variable REPLICAS is not set`. */
export function areNotSet(numbers: readonly VariableNumber[]): string {
  const names = [...new Set(numbers.flatMap(({ to }) => variablesIn(to)))];
  return names.length === 1 ? `the variable ${names[0]} is not set` : `the variables ${names.join(', ')} are not set`;
}

function mayHaveVariable(object: Json): boolean {
  return KINDS.has(object?.kind) && textsIn([object.metadata?.name, object.spec]).some((value) => value.includes('$'));
}

/** A copy in which a field has another value, or is left out. */
function withValue(parent: Json, [key, ...rest]: FieldPath, value: Json): Json {
  if (parent === undefined && value === undefined) return undefined;
  const child = rest.length === 0 ? value : withValue(parent?.[key], rest, value);
  const copy = Array.isArray(parent) ? [...parent] : { ...parent };
  if (child === undefined) delete copy[key];
  else copy[key] = child;
  return copy;
}
