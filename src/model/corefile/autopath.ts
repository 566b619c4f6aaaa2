import { Corefile, Directive, ServerBlock } from './cst';
import { blocksServing, blockZones, directives } from './server-block';
import { atLeast, CoreDnsRelease } from './version';
import { covers, zoneOf } from './zone';

/**
 * From this version, autopath runs before the cache, so the cache sees the names that autopath tries. Compare
 * plugin.cfg of CoreDNS 1.14.6 and 1.14.7.
 */
const BEFORE_CACHE: CoreDnsRelease = [1, 14, 7];

/** Whether autopath applies to a name. `@kubernetes` needs `pods verified`: plugin/kubernetes/autopath.go. */
function works({ args }: Directive, block: ServerBlock, name: string): boolean {
  const zones = args.length > 1 ? args.slice(0, -1).map(({ text }) => zoneOf(text)) : blockZones(block);
  if (!zones.some((zone) => covers(zone, name))) return false;
  const verifies = directives(block, 'kubernetes').some(({ block: inner }) =>
    inner?.options.some((option) => option.name.text === 'pods' && option.args[0]?.text === 'verified'),
  );
  return args.at(-1)?.text !== '@kubernetes' || verifies;
}

/**
 * Whether autopath walks the client's search path and the cache stores the result under the name of the original query.
 * That name is outside the zones of the answer.
 */
export function cachesAutopathAnswer(file: Corefile, name: string): boolean {
  const { version } = file.reading;
  if (version && atLeast(version, BEFORE_CACHE)) return false;
  return blocksServing(file, zoneOf(name)).some((block) =>
    directives(block, 'autopath').some((autopath) => works(autopath, block, zoneOf(name))),
  );
}
