import { Group, Part } from '../../../projenrc/test-parts';

export interface ChosenPart extends Part {
  /** Whether the command line has added arguments to its commands. */
  readonly hasArguments?: boolean;
}

/**
 * The parts that a command line asks for: those that it names or whose group it names, or else all. Everything from the
 * first option on is passed to the part, as in `oracle --count 100`. A `--` goes before arguments that are not options,
 * as in `adopt -- helm`.
 *
 * @throws if a name is unknown, or if arguments are given for more than one part
 */
export function chooseParts(all: readonly Part[], groups: readonly Group[], args: readonly string[]): ChosenPart[] {
  const firstOption = args.findIndex((arg) => arg.startsWith('-'));
  const words = firstOption < 0 ? args : args.slice(0, firstOption);
  const passedOn = args.slice(words.length).filter((arg) => arg !== '--');
  const partsOf = (word: string) => groups.find(({ name }) => name === word)?.parts ?? [word];
  const names = [...new Set(words.flatMap(partsOf))];

  const known = all.map(({ name }) => name);
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    const choices = [...groups.map(({ name }) => name), ...known];
    throw new Error(`there is no group or part "${unknown.join('", "')}"; choose from ${choices.join(', ')}`);
  }
  if (passedOn.length > 0 && names.length !== 1) {
    throw new Error(`"${passedOn.join(' ')}" can be passed to one part only; write the name of that part before it`);
  }
  if (names.length === 0) return [...all];

  return names.map((name) => {
    const part = all[known.indexOf(name)];
    const commands = part.commands.map((command) => [...command, ...passedOn]);
    return { ...part, commands, hasArguments: passedOn.length > 0 };
  });
}
