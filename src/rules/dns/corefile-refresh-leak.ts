import { cacheOptions } from '../../model/corefile/cache-options';
import { causing } from '../../text/message';
import { isWithin, overCorefiles, parsedCaches } from '../readers/corefiles';
import type { Rule } from '../rule';

export const corefileRefreshLeak: Rule = {
  id: 'corefile-refresh-leak',
  severity: 'warning',
  title: 'with prefetch or serve_stale, each zone of disable denial is also listed in disable success',
  source:
    'coredns v1.15.0 plugin/cache/cache.go:365 and 525: the writer of a refresh does not know the zones of disable; measured with CoreDNS 1.11.1 and 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, (view, say) => {
      for (const { cache } of parsedCaches(view)) {
        const { disabled, refresh: option } = cacheOptions(cache);
        const success = new Set(disabled.success);
        const leaking = disabled.denial.filter((zone) => !isWithin(success, zone));
        if (!option || leaking.length === 0) continue;
        const zones = leaking
          .slice(0, 3)
          .map((zone) => zone || '.')
          .join(' ');
        say(option.name, {
          message: causing(
            `${option.name.text} ignores disable denial when it refreshes an answer`,
            `a pod in ${zones} that was briefly gone still gets NXDOMAIN after it is back`,
          ),
          fix: `write disable success ${zones} too, or remove ${option.name.text}`,
        });
      }
    }),
};
