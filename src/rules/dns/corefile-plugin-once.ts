import { ONCE, uniquePart } from '../../model/corefile/start-problem';
import { addNew } from '../../model/values/collections';
import { causing } from '../../text/message';
import { overCorefiles } from '../readers/corefiles';
import type { Rule } from '../rule';

export const corefilePluginOnce: Rule = {
  id: 'corefile-plugin-once',
  severity: 'error',
  proof: 'no-start',
  stopsChange: 'no-start',
  title: 'a server block does not repeat cache, kubernetes, hosts, or another plugin that CoreDNS allows only once',
  source:
    'coredns v1.15.0 plugin/plugin.go:167 ErrOnce, returned by the setup of each of these plugins; the same in 1.8.0 and 1.11.1',
  all: (all, report) =>
    overCorefiles(all, report, ({ file }, say) => {
      for (const block of file.blocks) {
        const seen = new Set<string>();
        for (const directive of block.directives) {
          const { name } = directive;
          const part = uniquePart(directive);
          if (part === undefined || addNew(seen, part)) continue;
          say(name, {
            severity: ONCE.has(name.text) ? 'error' : 'warning',
            message: causing(`${part} appears a second time in this server block`, 'CoreDNS exits at its next start'),
            fix: `keep one ${name.text}, with the options of both`,
          });
        }
      }
    }),
};
