import { integer } from '../../model/corefile/cache-options';
import type { Directive } from '../../model/corefile/cst';
import type { Token } from '../../model/corefile/lexer';
import { hasVariable } from '../../model/corefile/zone';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { overCorefiles, parsedCaches } from '../readers/corefiles';
import type { Rule } from '../rule';

/** The first argument of `cache` that CoreDNS reads as a zone but that was probably not meant as one, such as `30s`. */
function unintendedZone({ args }: Directive): Token | undefined {
  const zones = args.slice(integer(args[0]?.text) === undefined ? 0 : 1).filter(({ text }) => !hasVariable(text));
  const beforeComment = args.find((token) => token.touchesComment);
  return zones.find(
    (token) =>
      (beforeComment && token.start > beforeComment.start) || /^$|^\d+[a-z%]*$|['"`{}<>()=,;\\\s]/i.test(token.text),
  );
}

export const corefileCacheZone: Rule = {
  id: 'corefile-cache-zone',
  severity: 'warning',
  title: 'the arguments of cache are a TTL as a bare number, then zones',
  source:
    'coredns v1.15.0 plugin/cache/setup.go cacheParse: what is no integer is a zone; cases 12, 18, 28, 30 and 31 of test/model/corefile/cases.json',
  all: (all, report) =>
    overCorefiles(all, report, (view, say) => {
      for (const { cache } of parsedCaches(view)) {
        const token = unintendedZone(cache);
        if (!token) continue;
        say(token, {
          message: causing(
            `CoreDNS reads ${shown(token.text)} as a zone, so cache is limited to that zone`,
            'nothing else is cached, and each lookup goes to the backend',
          ),
          fix: 'write the TTL as a bare number of seconds right after cache, then zones if any; put a space before "#"',
        });
      }
    }),
};
