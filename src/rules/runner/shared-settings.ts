import type { RuleResult } from './versions';
import { type ContainerInput, variablesOf } from '../../model/objects/containers/container-inputs';
import { otherReadersOf } from '../../model/objects/containers/shared-variables';
import type { SetView } from '../../model/objects/set-view';
import { formatPath, shown } from '../../model/values/json';
import { abridged } from '../../model/values/up-to-three';
import type { Problem, Rule } from '../rule';

/**
 * Limits a fix to its own container if it changes a variable that other workloads get from the same ConfigMap or Secret.
 * The new value may be wrong for them.
 */
export function withSharedVariableKept(rule: Rule, result: RuleResult): RuleResult {
  const { problem, set } = result;
  const variable = set && rule.changesSettings ? changedVariable(set, problem) : undefined;
  const readers = variable ? otherReadersOf(set!, variable) : [];
  if (variable === undefined || readers.length === 0) return result;
  const others = new Set(readers.map(({ workload }) => `${workload.object.kind} ${shown(workload.name)}`));
  const source = `${variable.object.kind} ${shown(variable.object.metadata?.name)}`;
  const fix = `leave ${source} as it is, because the pods of ${abridged([...others])} read it too, and make this change in the env of this container or in a copy: ${problem.fix}`;
  return { ...result, problem: { ...problem, fix, correction: undefined } };
}

function changedVariable(set: SetView, { object, path, variable }: Problem): ContainerInput | undefined {
  const field = formatPath(path);
  const isChanged = (each: ContainerInput): boolean =>
    variable === undefined ? each.object === object && formatPath(each.path) === field : each.name === variable;
  // The last variable of a name is the one that the container gets.
  return set.containers.flatMap((holder) => variablesOf(set, holder).filter(isChanged).slice(-1))[0];
}
