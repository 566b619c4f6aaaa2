import { withoutBraces } from './without-braces';
import { shellWord } from '../../model/identity/shell-word';

export interface OrdinalCommand {
  readonly ordinal: number;
  readonly command: readonly string[];
}

/**
 * Builds a shell command that chooses a command by the ordinal in the pod's name. The container's `args` are appended
 * to the chosen command.
 *
 * @param braces whether to extract the ordinal with `${…}`, as the first releases did; Flux would substitute that
 */
export function byOrdinalCommand(
  nameEnv: string,
  cases: readonly OrdinalCommand[],
  others: readonly string[] | undefined,
  braces = true,
): string[] {
  const [subject, prefix] = braces ? [`\${${nameEnv}##*-}`, ''] : [`$${nameEnv}`, '*-'];
  const run = (command: readonly string[]) => exec(braces ? command : withoutBraces(command));
  const lines = cases.map(({ ordinal, command }) => `${prefix}${ordinal}) ${run(command)} ;;`);
  lines.push(`*) ${others ? run(others) : `echo "no command for $${nameEnv}" >&2; exit 64`} ;;`);
  return ['/bin/sh', '-c', `case "${subject}" in\n${lines.join('\n')}\nesac`, 'sh'];
}

/** Whether a script has the form that `byOrdinalCommand()` gives it. */
export function isByOrdinalScript(script: string): boolean {
  return /^case "\$[^"]+" in\n\S+\) exec /.test(script) && script.endsWith(' ;;\nesac');
}

function exec(command: readonly string[]): string {
  return `exec ${command.map(shellWord).join(' ')} "$@"`;
}
