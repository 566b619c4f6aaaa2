import { unspacedBraces } from './corefile-brace-glued';
import { hasVariable } from '../../model/corefile/zone';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { overCorefiles } from '../readers/corefiles';
import type { Rule } from '../rule';

export const corefileCustomSuffix: Rule = {
  id: 'corefile-custom-suffix',
  severity: 'error',
  proof: 'no-start',
  title:
    'in coredns-custom, a key that ends in .override holds plugins and one that ends in .server holds server blocks',
  source:
    'Corefiles of AKS, k3s and DOKS: import of *.override inside the server block, of *.server behind it; refused by CoreDNS 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, ({ key, role, file }, say) => {
      for (const { name } of role === 'override' ? file.blocks.flatMap((block) => block.directives) : []) {
        // A name with ".", ":" or "/" must be a zone, because no plugin name has these characters.
        if (!/[.:/]/.test(name.text) || hasVariable(name.text)) continue;
        say(name, {
          message: causing(
            `${shown(name.text)} is a zone, not a plugin`,
            `${key} is read inside a server block, and CoreDNS exits at its next start`,
          ),
          fix: 'give the server block a key that ends in .server',
        });
      }
      for (const {
        keys: [first],
        open,
      } of role === 'server' && unspacedBraces(file).length === 0 ? file.blocks : []) {
        if (open) continue;
        say(first.token, {
          severity: 'warning',
          message: causing(
            `no "{" is on the line of ${shown(first.text)}`,
            `${key} is read after the server blocks, so CoreDNS reads the words on this line as zones`,
          ),
          fix: 'write "{" after the zones of the server block, or give plugins a key that ends in .override',
        });
      }
    }),
};
