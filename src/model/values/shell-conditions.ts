import type { Command, ScriptItem } from './shell-script';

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

function isChained({ before }: ScriptItem): boolean {
  return before === '&&' || before === '||';
}

function textOf(item: ScriptItem): string {
  return 'words' in item ? (item as Command).words.join(' ').replace(/["']/g, '') : 'a compound command';
}
