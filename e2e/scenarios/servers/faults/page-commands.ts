import { readFileSync } from 'fs';
import { resolve } from 'path';

const PAGES = resolve(__dirname, '../../../../docs/software');
const MARKED_BLOCK = /<!-- run: ([\w-]+) -->\s*\n( *)```sh\n([\s\S]*?)\n *```/g;

/** The shell blocks of a text that follow a mark `<!-- run: NAME -->`, by name. */
export function markedBlocks(markdown: string): Map<string, string> {
  return new Map(
    [...markdown.matchAll(MARKED_BLOCK)].map(([, name, indent, block]) => [
      name,
      block.replace(new RegExp(`^${indent}`, 'gm'), ''),
    ]),
  );
}

/**
 * Replaces the namespace `prod` in a shell block, and puts the given values into its lines `NAME=…`.
 *
 * @throws if the block has no line for a value
 */
export function filledIn(block: string, namespace: string, values: Readonly<Record<string, string>>): string {
  let commands = block.replace(/(?<=-n |--namespace[= ])prod\b|(?<=\.)prod(?=\.svc)/g, namespace);
  for (const [name, value] of Object.entries(values)) {
    const line = new RegExp(`^${name}=.*$`, 'm');
    if (!line.test(commands)) throw new Error(`these commands do not set ${name}:\n${block}`);
    commands = commands.replace(line, () => `${name}='${value.replace(/'/g, "'\\''")}'`);
  }
  return commands;
}

/** @param page a path from docs/software */
export function pageBlock(page: string, name: string): string {
  const block = markedBlocks(readFileSync(resolve(PAGES, page), 'utf8')).get(name);
  if (block === undefined) throw new Error(`${page} has no shell block after <!-- run: ${name} -->`);
  return block;
}
