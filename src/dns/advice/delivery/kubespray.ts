import { Rendered } from './rendered';
import { parse } from '../../../model/corefile/parse';
import { blocksServing, directives } from '../../../model/corefile/server-block';
import { zoneOf } from '../../../model/corefile/zone';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** The cache directive of the server block that answers for a zone, without its indentation. */
function cacheBlock(text: string, zone: string): string {
  const [block] = blocksServing(parse(text), zoneOf(zone));
  const [cache] = directives(block, 'cache');
  const last = cache.tokens[cache.tokens.length - 1];
  const lineStart = text.lastIndexOf('\n', cache.name.start) + 1;
  const indent = /^[ \t]*/.exec(text.slice(lineStart))![0];
  return text
    .slice(cache.name.start, last.end)
    .replace(/\r/g, '')
    .split('\n')
    .map((line, at) => (at > 0 && line.startsWith(indent) ? line.slice(indent.length) : line))
    .join('\n');
}

/** Renders the Ansible variable that kubespray inserts as the Corefile's cache directive. */
export function kubespray({ text }: ConfigMapEdit, zone: string): Rendered {
  const fileName = 'kubespray-coredns.yml';
  return {
    fileName,
    text: yamlText({ coredns_default_zone_cache_block: `${cacheBlock(text, zone)}\n` }),
    how: () => [
      "add it to the cluster's group variables, run the playbook, and then restart the CoreDNS pods: the variable alone changes nothing",
    ],
  };
}
