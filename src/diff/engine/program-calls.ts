// Finds the programs that a command or a shell script calls. They are returned as written, with their directories.
import { isShell } from '../../model/objects/container-commands';
import { commandsOf } from '../../model/values/shell-script';

/** Words that may precede the program's name in a command: wrappers, options, durations and assignments. */
const BEFORE_PROGRAM = /^(exec|command|env|nohup|timeout|!|-.*|\d+s?|\w+\+?=[^]*)$/;
const SUBSTITUTION = /\$\(([^()][^]*)\)/;
/** The option with which a shell runs its argument, alone or among others, as in `-ec`. */
const RUNS_ARGUMENT = /^-[a-z]{0,5}c[a-z]{0,5}$/;
const DEEPEST = 3;

export function programsIn(script: string, depth = 0): string[] {
  return (commandsOf(script) ?? []).flatMap(({ words }) => {
    const inner = depth < DEEPEST ? words.flatMap((word) => SUBSTITUTION.exec(word)?.[1] ?? []) : [];
    return [programOf(words), ...inner.flatMap((each) => programsIn(each, depth + 1))];
  });
}

/** The program of a command in a manifest, followed by those of its script if it has the form `sh -c SCRIPT`. */
export function programsOfCommand(words: readonly string[]): string[] {
  const program = programOf(words);
  const option = isShell(program) ? words.findIndex((word) => RUNS_ARGUMENT.test(word)) : -1;
  const script = option < 0 ? undefined : words.slice(option + 1).find((word) => !word.startsWith('-'));
  return [program, ...(script === undefined ? [] : programsIn(script))];
}

function programOf(words: readonly string[]): string {
  return words[0]?.startsWith('-') ? '' : (words.find((word) => !BEFORE_PROGRAM.test(word)) ?? '');
}
