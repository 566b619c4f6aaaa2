import type { Corefile, Directive, Option } from '../../model/corefile/cst';

/** The name and the arguments as they are written, on one line. */
export function wordsOf({ name, args }: Pick<Option, 'name' | 'args'>, { source }: Corefile): string {
  return [name, ...args].map(({ start, end }) => source.slice(start, end)).join(' ');
}

/** The lines that repeat a plugin with its options in another server block. */
export function directiveLines(directive: Directive, file: Corefile, moreArguments: readonly string[] = []): string[] {
  const head = [wordsOf(directive, file), ...moreArguments].join(' ');
  const options = (directive.block?.options ?? []).map((option) => `    ${wordsOf(option, file)}`);
  return options.length === 0 ? [head] : [`${head} {`, ...options, '}'];
}
