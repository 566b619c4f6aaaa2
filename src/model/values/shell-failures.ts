// Works out whether the failure of a command ends its shell script.
import type { Block, Command, ScriptItem } from './shell-script';

/** Whether errexit is enabled when a command runs, according to the last `set -e` or `set +e` before it. */
export function isStrict(errexit: boolean, commands: readonly Command[], { order }: Command): boolean {
  const setCommands = commands
    .slice(0, order)
    .filter(
      ({ words, outer }) =>
        words[0] === 'set' && (words.some((word) => /^\+[a-z]*[eo]/.test(word)) || outer.kind === 'script'),
    );
  return setCommands.reduce((strict, { words }) => {
    if (words.some((word) => /^\+[a-z]*e|^\+o/.test(word))) return false;
    return strict || words.some((word) => /^-[a-z]*e|^errexit$/.test(word));
  }, errexit);
}

/** Whether the script fails if this command runs and fails. */
export function isFatal(command: Command, strict: boolean): boolean {
  const chain: ScriptItem[] = [command, ...ancestors(command).filter(({ kind }) => kind !== 'script')];
  const isTested = chain.some(({ after }) => after === '&&' || after === '||');
  const isLast = chain.every(({ final }) => final);
  return (strict && !isTested) || isLast || exits(command);
}

/** Whether the command is followed by `|| exit 1` or similar. */
export function exits(command: Command): boolean {
  if (command.after !== '||') return false;
  const next = command.outer.items[command.outer.items.indexOf(command) + 1];
  return next !== undefined && isCommand(next) && next.words[0] === 'exit' && next.words[1] !== '0';
}

export function isCommand(item: ScriptItem): item is Command {
  return 'words' in item;
}

/** The compound commands that enclose an item, innermost first. */
export function ancestors(item: ScriptItem): Block[] {
  const found: Block[] = [];
  for (let block = item.outer; block; block = block.outer) found.push(block);
  return found;
}
