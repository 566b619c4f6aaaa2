// Finds the programs that a command or a shell script calls. They are returned as written, with their directories.
import { isShell } from '../../model/objects/containers/container-commands';
import { isScriptOption, commandsOf } from '../../model/values/shell-script';

/** Words that may precede the program's name in a command: wrappers, options, durations and assignments. */
const BEFORE_PROGRAM = /^(exec|command|env|nohup|timeout|!|-.*|\d+s?|\w+\+?=[^]*)$/;
/** Programs that run the rest of their command line. The entry points of the official images end with `exec "$@"`. */
const LAUNCHER = /(^|\/)(docker-entrypoint\.sh|tini|dumb-init|nice)$/;
/** Like `LAUNCHER`, but the first argument is a user. */
const USER_SWITCH = /(^|\/)(gosu|su-exec)$/;
const SUBSTITUTION = /\$\(([^()][^]*)\)/;
const DEEPEST = 3;

export function programsIn(script: string, depth = 0): string[] {
  return (commandsOf(script) ?? []).flatMap(({ words }) => {
    const inner = depth < DEEPEST ? words.flatMap((word) => SUBSTITUTION.exec(word)?.[1] ?? []) : [];
    return [...launchedBy(words), ...inner.flatMap((each) => programsIn(each, depth + 1))];
  });
}

/** The program of a command in a manifest, followed by those of its script if it has the form `sh -c SCRIPT`. */
export function programsOfCommand(words: readonly string[]): string[] {
  const programs = launchedBy(words);
  const option = isShell(programs.at(-1)!) ? words.findIndex(isScriptOption) : -1;
  const script = option < 0 ? undefined : words.slice(option + 1).find((word) => !word.startsWith('-'));
  return [...programs, ...(script === undefined ? [] : programsIn(script))];
}

/** The program of a command, followed by the one that it starts if it is a launcher. */
function launchedBy(words: readonly string[], depth = 0): string[] {
  const program = programOf(words);
  const switchesUser = USER_SWITCH.test(program);
  if (depth >= DEEPEST || !(switchesUser || LAUNCHER.test(program))) return [program];
  const rest = words.slice(words.indexOf(program) + (switchesUser ? 2 : 1));
  return [program, ...launchedBy(rest[0] === '--' ? rest.slice(1) : rest, depth + 1)];
}

function programOf(words: readonly string[]): string {
  return words[0]?.startsWith('-') ? '' : (words.find((word) => !BEFORE_PROGRAM.test(word)) ?? '');
}
