import { Corefile, Directive, ServerBlock } from './cst';
import { answering, blockZones, directives } from './server-block';
import { atLeast, CoreDnsRelease } from './version';
import { covers, zoneOf } from './zone';

/** From here on autopath precedes the cache, which then sees the names themselves: plugin.cfg of coredns 1.14.6 and 1.14.7. */
const BEFORE_CACHE: CoreDnsRelease = [1, 14, 7];

/** `autopath @kubernetes` does nothing unless kubernetes knows the pods: plugin/kubernetes/autopath.go. */
function works({ args }: Directive, block: ServerBlock, name: string): boolean {
  const zones = args.length > 1 ? args.slice(0, -1).map(({ text }) => zoneOf(text)) : blockZones(block);
  if (!zones.some((zone) => covers(zone, name))) return false;
  const verifies = directives(block, 'kubernetes').some(({ block: inner }) =>
    inner?.options.some((option) => option.name.text === 'pods' && option.args[0]?.text === 'verified'),
  );
  return args.at(-1)?.text !== '@kubernetes' || verifies;
}

/**
 * Whether a server block walks the search path of its clients and the cache keeps the result under the name that was asked for first, which is in
 * none of the zones of the answer.
 */
export function keepsSearched(file: Corefile, name: string): boolean {
  const { version } = file.reading;
  if (version && atLeast(version, BEFORE_CACHE)) return false;
  return answering(file, zoneOf(name)).some((block) =>
    directives(block, 'autopath').some((autopath) => works(autopath, block, zoneOf(name))),
  );
}
