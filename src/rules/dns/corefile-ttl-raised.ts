import { cacheOptions, integer } from '../../model/corefile/cache-options';
import type { Directive, ServerBlock } from '../../model/corefile/cst';
import { blockZones, directives } from '../../model/corefile/server-block';
import { zoneOf } from '../../model/corefile/zone';
import { causing } from '../../text/message';
import { isWithin, overCorefiles, parsedCaches } from '../readers/corefiles';
import type { Rule } from '../rule';

/** The zones of the kubernetes plugin without the reverse zones, which hold no names that peers wait for. */
function serviceZones(kubernetes: Directive, block: ServerBlock): readonly string[] {
  const zones = kubernetes.args.length > 0 ? kubernetes.args.map(({ text }) => zoneOf(text)) : blockZones(block);
  return zones.filter((zone) => !zone.endsWith('.arpa') && !zone.includes('/'));
}

export const corefileTtlRaised: Rule = {
  id: 'corefile-ttl-raised',
  severity: 'warning',
  title: 'the ttl of the kubernetes plugin is not below the 5 seconds for which cache keeps every answer',
  source:
    'coredns v1.15.0 plugin/cache/cache.go computeTTL, default MINTTL 5; coredns/coredns#7091; measured with CoreDNS 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, (view, say) => {
      for (const { block, cache } of parsedCaches(view)) {
        const { denial, denialMinTtl, denialTtl, disabled, zones } = cacheOptions(cache);
        // An explicit minimum TTL (the third argument of `denial`) is intentional.
        if (denial?.args[2]) continue;
        const off = new Set(disabled.denial);
        const limits = zones && new Set(zones);
        const kept = Math.min(denialMinTtl, denialTtl);
        for (const kubernetes of directives(block, 'kubernetes')) {
          const option = kubernetes.block?.options.filter(({ name }) => name.text === 'ttl').pop();
          const ttl = integer(option?.args[0]?.text);
          if (!option || ttl === undefined || ttl >= kept) continue;
          const isKept = (zone: string) => !isWithin(off, zone) && (!limits || isWithin(limits, zone));
          if (!serviceZones(kubernetes, block).some(isKept)) continue;
          say(option.name, {
            message: causing(
              `ttl ${ttl} does not keep answers out of the cache`,
              `cache raises it to ${kept}, even for a name that does not exist yet`,
            ),
            fix: 'add disable denial with the zone to cache, or write a third number after denial, such as denial 9984 30 0',
          });
        }
      }
    }),
};
