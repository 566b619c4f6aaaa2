import { unspacedBraces } from './corefile-brace-glued';
import { foreignPlugins, StartProblem, startProblems } from '../../model/corefile/start-problem';
import { causing } from '../../text/message';
import { overCorefiles } from '../readers/corefiles';
import type { Rule } from '../rule';

/** The start problems that this rule covers. */
const OWN: ReadonlySet<StartProblem['code']> = new Set<StartProblem['code']>([
  'unknown-plugin',
  'plugin-arguments',
  'kubernetes-zone',
  'zone-name',
]);
/** Problems that can follow from a missing space before `{`, which `corefile-brace-glued` already reports. */
const CAUSED_BY_UNSPACED_BRACE: ReadonlySet<StartProblem['code']> = new Set<StartProblem['code']>([
  'unknown-plugin',
  'zone-name',
]);

export const corefilePluginSetup: Rule = {
  id: 'corefile-plugin-setup',
  severity: 'error',
  proof: 'no-start',
  title: 'CoreDNS knows each plugin, and accepts its arguments, its options and the zones of its server block',
  source:
    'coredns v1.15.0 plugin.cfg, plugin/<name>/setup.go of kubernetes, forward, reload, health, ready, prometheus, loop, errors, loadbalance and bufsize, plugin/normalize.go; ' +
    'the lines of test/model/corefile/start-cases.ts, each started in CoreDNS 1.15.0',
  all: (all, report) =>
    overCorefiles(all, report, ({ file, role }, say) => {
      const hasUnspacedBrace = unspacedBraces(file).length > 0;
      for (const { code, token, message, fix } of startProblems(file)) {
        const isZone = role === 'override' && code === 'unknown-plugin' && /[.:/]/.test(token.text);
        if (!OWN.has(code) || isZone || (hasUnspacedBrace && CAUSED_BY_UNSPACED_BRACE.has(code))) continue;
        say(token, {
          message: causing(message, 'running CoreDNS pods keep their old Corefile, and new ones exit'),
          fix,
        });
      }
      for (const { token, message, fix } of hasUnspacedBrace ? [] : foreignPlugins(file)) {
        say(token, { severity: 'info', message, fix });
      }
    }),
};
