import { unspacedBraces } from './corefile-brace-glued';
import { causing } from '../../text/message';
import { corefileViews, problemAt } from '../readers/corefiles';
import type { Rule } from '../rule';

export const corefileUnpaired: Rule = {
  id: 'corefile-unpaired',
  severity: 'warning',
  title: 'the braces and quotes of a Corefile are balanced',
  source:
    'coredns/caddy v1.1.4 caddyfile/parse.go: the end of the file closes a server block, and a "}" too many is a zone; CoreDNS 1.15.0 starts with it',
  all: (all, report) => {
    for (const view of corefileViews(all)) {
      // Report the cause first: a "{" without a space before it leaves an unpaired "}", and parse errors stop CoreDNS.
      if (unspacedBraces(view.file).length > 0 || (view.role !== 'override' && view.file.errors.length > 0)) continue;
      for (const problem of view.unpaired) {
        report(
          problemAt(view, problem, {
            message: causing(problem.message, 'CoreDNS starts, but the lines that follow end up in the wrong block'),
            fix: problem.code === 'unterminated-quote' ? 'close the quote' : 'give each "{" one "}", alone on its line',
          }),
        );
      }
    }
  },
};
