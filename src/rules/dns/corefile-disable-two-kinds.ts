import { causing } from '../../text/message';
import { overCorefiles, parsedCaches } from '../readers/corefiles';
import type { Rule } from '../rule';

const KINDS = ['success', 'denial'];

export const corefileDisableTwoKinds: Rule = {
  id: 'corefile-disable-two-kinds',
  severity: 'warning',
  title: 'success and denial are disabled on separate lines',
  source:
    'coredns v1.15.0 plugin/cache/setup.go: what follows the first word of disable is a zone; measured with CoreDNS 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, (view, say) => {
      for (const { name, args } of parsedCaches(view).flatMap(({ cache }) => cache.block?.options ?? [])) {
        const [kind, second] = args.map(({ text }) => text);
        if (name.text !== 'disable' || !KINDS.includes(kind) || !KINDS.includes(second)) continue;
        say(args[1], {
          message:
            second === kind
              ? `CoreDNS reads ${second} as a zone of disable ${kind}`
              : causing(`CoreDNS reads ${second} as a zone of disable ${kind}`, `the ${second} cache stays on`),
          fix: 'write disable success and disable denial on two lines, each with its zones',
        });
      }
    }),
};
