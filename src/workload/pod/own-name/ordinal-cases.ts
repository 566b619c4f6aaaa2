import { OrdinalCommand } from './by-ordinal-spec';
import { unexpandedInCommand } from './unexpanded-in-commands';
import { upToThree } from '../../../model/values/up-to-three';
import type { StatefulIdentity } from '../../identity/stateful-identity';
import { DeclarationProblem } from '../../stages/problem';
import type { ByOrdinalOptions } from '../pod-options';

/** Converts the options of `byOrdinal()` to one command for each listed ordinal, and checks them. */
export function ordinalCases(
  options: ByOrdinalOptions,
  identity: StatefulIdentity,
): { readonly cases: OrdinalCommand[]; readonly problems: DeclarationProblem[] } {
  const { first, ordinals = {}, others } = options;
  const single = Object.entries(ordinals).map(([ordinal, command]) => ({ ordinal: Number(ordinal), command }));
  const cases = [...(first ? [{ ordinal: identity._start, command: first }] : []), ...single];
  const said = new Set(cases.map(({ ordinal }) => ordinal));
  const problems: DeclarationProblem[] = [];
  const problem = (message: string, fix: string) => problems.push({ field: 'byOrdinal', message, fix });
  for (const { ordinal } of single.filter((one) => !identity._has(one.ordinal))) {
    problem(
      `the StatefulSet has no pod with ordinal ${ordinal}, so that command would never run`,
      'use the ordinals of existing pods, as integers',
    );
  }
  if (said.size < cases.length) {
    problem(
      'an ordinal has two commands: the second one would never run',
      `set the command for ordinal ${identity._start} in either first or ordinals`,
    );
  }
  if ([...cases, { command: others ?? ['-'] }].some(({ command }) => command.length === 0)) {
    problem('a command is empty: the container would run its args', 'start every command with the program to run');
  }
  if ([...cases, { command: others ?? [] }].some(({ command }) => command.some((word) => typeof word !== 'string'))) {
    problem(
      'an argument of a command is missing or not a string: the shell would run something else',
      'give every argument as a string',
    );
  }
  const without = others ? undefined : upToThree(identity._possible, (ordinal) => !said.has(ordinal), String);
  if (without !== undefined) {
    problem(
      `no command is given for ordinal ${without}: the container would exit at each start`,
      'set others to the command for all remaining pods',
    );
  }
  for (const command of [...cases.map((each) => each.command), others ?? []]) {
    problems.push(...unexpandedInCommand(command, 'byOrdinal'));
  }
  return { cases, problems };
}
