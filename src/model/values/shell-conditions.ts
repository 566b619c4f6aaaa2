import type { Block, Command, ScriptItem } from './shell-script';

export const PREPARATION = /^(\w+=(?![$][(][^(]|`)|(mkdir -p|chown|chmod|echo|export|set|sleep|ulimit|umask) )[^]*&&$/;

/** The commands of a script that decide whether one of its commands runs, without their quotes. */
export function conditionsOf(item: ScriptItem): string[] {
  const { outer } = item;
  if (outer === undefined) return [];
  const ofBlock = outer.kind === 'case' ? ['case'] : outer.items.filter(({ inCondition }) => inCondition).map(textOf);
  return [...conditionsOf(outer), ...ofBlock, ...chainBefore(item, outer.items)];
}

/** The commands that `&&` or `||` put in front of an item. Changing the directory is not meant as a condition. */
function chainBefore(item: ScriptItem, items: readonly ScriptItem[]): string[] {
  const chain: string[] = [];
  if (!isChained(item)) return chain;
  for (let i = items.indexOf(item); i > 0 && isChained(items[i]); i--) {
    const earlier = textOf(items[i - 1]);
    if (!earlier.startsWith('cd ')) chain.unshift(`${earlier} ${items[i].before}`);
  }
  return chain;
}

export function isChained({ before }: ScriptItem): boolean {
  return before === '&&' || before === '||';
}

function textOf(item: ScriptItem): string {
  return 'words' in item ? (item as Command).words.join(' ').replace(/["']/g, '') : 'a compound command';
}

/**
 * Everything that decides whether a script reaches a command: its own conditions, and those of the earlier commands
 * that end the script. Undefined for a command in a function, which may never be called.
 */
export function guardsOf(command: Command, isEnd: (earlier: Command) => boolean): string[] | undefined {
  const blocks: Block[] = [];
  for (let block: Block | undefined = command.outer; block; block = block.outer) blocks.push(block);
  if (blocks.some(({ kind }) => kind === 'function')) return undefined;
  const ends = commandsIn(blocks.at(-1)!).filter((each) => each.order < command.order && isEnd(each));
  const ofEnds = ends.map(conditionsOf);
  // An end without a condition is either always reached, or is in a function whose callers we do not follow.
  if (ofEnds.some(({ length }) => length === 0)) return undefined;
  // `mkdir -p x && server` only stops at an error, so of the commands before `&&`, those that prepare something do not count.
  return [...conditionsOf(command), ...ofEnds.flat()].filter((condition) => !PREPARATION.test(condition));
}

/** Whether a command ends its script. An `exec` that only redirects does not. */
export function endsScript({ words: [program, operand = '>'] }: Command): boolean {
  return program === 'exit' || program === 'return' || (program === 'exec' && !/^[\d&]?[<>]/.test(operand));
}

/** A test that stands alone is there to end a script that runs with `set -e`. */
export function isAssertion({ words, inCondition, after }: Command): boolean {
  return /^(test|\[\[?)$/.test(words[0]) && !inCondition && after !== '&&' && after !== '||';
}

export function commandsIn(item: ScriptItem): Command[] {
  return 'words' in item ? [item as Command] : (item as Block).items.flatMap(commandsIn);
}
