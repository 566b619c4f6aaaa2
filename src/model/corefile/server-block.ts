import { Corefile, Directive, ServerBlock } from './cst';
import { covers, keyZone } from './zone';

/** The directives of a server block that have this plugin name. */
export function directives(block: ServerBlock, name: string): readonly Directive[] {
  return block.directives.filter((directive) => directive.name.text === name);
}

export function blockZones(block: ServerBlock): readonly string[] {
  return block.keys.map((key) => keyZone(key.text));
}

/** Whether a block may repeat another block's zone and port, which the `bind` and `view` plugins allow. */
export function sharesZones(block: ServerBlock): boolean {
  return ['bind', 'view'].some((plugin) => directives(block, plugin).length > 0);
}

/** The length of the block's longest zone that contains the name, or -1. */
function match(block: ServerBlock, name: string): number {
  return Math.max(
    -1,
    ...blockZones(block)
      .filter((zone) => covers(zone, name))
      .map((zone) => zone.length),
  );
}

/** The server blocks with the longest zone that contains the name. Several may listen on different addresses. */
export function blocksServing(file: Corefile, name: string): readonly ServerBlock[] {
  const longest = Math.max(...file.blocks.map((block) => match(block, name)));
  return longest < 0 ? [] : file.blocks.filter((block) => match(block, name) === longest);
}

/** The server blocks that answer for a zone or for any of its subdomains. */
export function answeringWithin(file: Corefile, zone: string): readonly ServerBlock[] {
  const own = blocksServing(file, zone);
  return file.blocks.filter((block) => own.includes(block) || blockZones(block).some((inner) => covers(zone, inner)));
}
