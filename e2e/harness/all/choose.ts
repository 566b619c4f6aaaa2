import { Part } from '../../../projenrc/test-parts';

/**
 * The parts that a command line asks for: those that it names, or all. Everything from the first option on is passed to
 * the part, as in `oracle --count 100`. A `--` goes before arguments that are not options, as in `adopt -- helm`.
 *
 * @throws if a name is unknown, or if arguments are given for more than one part
 */
export function chooseParts(all: readonly Part[], args: readonly string[]): Part[] {
  const firstOption = args.findIndex((arg) => arg.startsWith('-'));
  const names = firstOption < 0 ? args : args.slice(0, firstOption);
  const passedOn = args.slice(names.length).filter((arg) => arg !== '--');

  const known = all.map(({ name }) => name);
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    throw new Error(`there is no part "${unknown.join('", "')}"; choose from ${known.join(', ')}`);
  }
  if (passedOn.length > 0 && names.length !== 1) {
    throw new Error(`"${passedOn.join(' ')}" can be passed to one part only; write the name of that part before it`);
  }
  if (names.length === 0) return [...all];

  return names.map((name) => {
    const part = all[known.indexOf(name)];
    return { ...part, commands: part.commands.map((command) => [...command, ...passedOn]) };
  });
}
