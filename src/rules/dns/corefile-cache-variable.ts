import { hasVariable } from '../../model/corefile/zone';
import { causing } from '../../text/message';
import { overCorefiles, parsedCaches } from '../readers/corefiles';
import type { Rule } from '../rule';

export const corefileCacheVariable: Rule = {
  id: 'corefile-cache-variable',
  severity: 'info',
  title: 'the TTL and the zones of cache do not come from environment variables',
  source:
    'coredns/caddy v1.1.4 caddyfile/parse.go replaceEnvVars; cases 78 and 79 of test/model/corefile/cases.json: not set, it is an empty zone',
  all: (all, report) =>
    overCorefiles(all, report, (view, say) => {
      for (const { cache } of parsedCaches(view)) {
        const token = cache.args.find(({ text }) => hasVariable(text));
        if (!token) continue;
        say(token, {
          message: causing(
            `cache ${token.text}`,
            'if the environment variable is not set, CoreDNS reads an empty zone and caches nothing, without an error',
          ),
          fix: 'write the value itself, or make sure that the Deployment of CoreDNS sets the variable',
        });
      }
    }),
};
