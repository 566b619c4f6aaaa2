import { type ContainerCommand, baseName } from './container-commands';

/** Programs that run the rest of their command line, with the number of operands that come before it. */
const WRAPPERS: ReadonlyMap<string, number> = new Map([
  ...'! builtin busybox command dumb-init env exec nice nohup sudo time tini'
    .split(' ')
    .map((name) => [name, 0] as const),
  ...'gosu su-exec timeout'.split(' ').map((name) => [name, 1] as const),
]);
/** The options of those programs that are followed by a value, as in `sudo -u postgres`. */
const WITH_VALUE = /^-[ugnsk]$/;

/** A command without the programs and assignments in front of the program that does the work. */
export function withoutWrappers(words: readonly string[]): readonly string[] {
  let start = 0;
  for (;;) {
    while (/^\w+=/.test(words[start] ?? '')) start++;
    const operands = WRAPPERS.get(baseName(words[start] ?? ''));
    if (operands === undefined) return words.slice(start);
    start++;
    while (words[start]?.startsWith('-')) start += WITH_VALUE.test(words[start]) ? 2 : 1;
    start += operands;
  }
}

/** Whether a command may run its program as a user other than that of the container. */
export function changesUser({ words }: ContainerCommand): boolean {
  return words.some(({ word }) => /^(sudo|gosu|su-exec|su|runuser|setpriv|chroot)$/.test(baseName(word)));
}
