import { withoutBraces } from './without-braces';
import { shellWord } from '../../../model/identity/shell-word';

export interface OrdinalCommand {
  readonly ordinal: number;
  readonly command: readonly string[];
}

/**
 * Builds a shell command that chooses a command by the ordinal in the pod's name. The container's `args` are appended
 * to the chosen command. It has no `${…}`, because Flux would substitute that.
 */
export function byOrdinalCommand(
  nameEnv: string,
  cases: readonly OrdinalCommand[],
  others: readonly string[] | undefined,
): string[] {
  const run = (command: readonly string[]): string => exec(withoutBraces(command));
  const lines = cases.map(({ ordinal, command }) => `*-${ordinal}) ${run(command)} ;;`);
  lines.push(`*) ${others ? run(others) : `echo "no command for $${nameEnv}" >&2; exit 64`} ;;`);
  return ['/bin/sh', '-c', `case "$${nameEnv}" in\n${lines.join('\n')}\nesac`, 'sh'];
}

/** Whether a script has the form that `byOrdinalCommand()` gives it. */
export function isByOrdinalScript(script: string): boolean {
  return /^case "\$[^"]+" in\n\S+\) exec /.test(script) && script.endsWith(' ;;\nesac');
}

function exec(command: readonly string[]): string {
  return `exec ${command.map(shellWord).join(' ')} "$@"`;
}
