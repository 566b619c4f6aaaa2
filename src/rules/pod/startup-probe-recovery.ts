import { USUAL_RECOVERY, hasIdenticalProbes } from './liveness-differs-from-readiness';
import { SOFTWARE } from '../../facts';
import { SENTINEL, WEB_SERVER, isHelperImage } from '../../facts/helpers';
import { commandLine } from '../../model/objects/containers/container-inputs';
import { hasProbe, secondsUntilKilled } from '../../model/objects/containers/probes';
import { isDeclared } from '../../model/objects/declared';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import { probeUses } from '../readers/needs-members';
import type { Report, Rule } from '../rule';

/** For how many seconds a probe with the default period and threshold tolerates failures. */
const DEFAULT_TOLERATED_SECONDS = 30;
/** From this many seconds on, `initialDelaySeconds` is taken as the time that was meant for the start. */
const LONG_DELAY = 60;

export const startupProbeRecovery: Rule = {
  id: 'startup-probe-recovery',
  severity: 'warning',
  failsStart: true,
  title:
    'a server that is slow to start has a startup probe that allows enough time, or a liveness probe that waits for it',
  source:
    'kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes; sourcegraph/deploy-sourcegraph#4136; docker-library/mysql#937; codecentric/helm-charts#420',
  dependsOn: [`${CONTAINER}.startupProbe`],
  set: (set, report) => {
    for (const holder of set.containers) {
      checkStartupProbe(set, holder, report);
      const { container, path, init } = holder;
      const server = set.all.serverIn(container)?.software;
      if (
        init ||
        !server?.recovery ||
        !hasProbe(holder, 'livenessProbe') ||
        hasProbe(holder, 'startupProbe') ||
        !keepsData(set, holder)
      ) {
        continue;
      }
      // `liveness-differs-from-readiness` reports a copy of the readiness probe, unless it is a tcpSocket probe.
      if (hasIdenticalProbes(holder) && !map(container.livenessProbe).tcpSocket) continue;
      const { seconds, checks } = server.recovery;
      const limitSeconds = secondsUntilKilled(map(container.livenessProbe));
      if (
        limitSeconds === undefined ||
        limitSeconds >= seconds ||
        !checks.some((check) => probeUses(container, 'livenessProbe', check))
      ) {
        continue;
      }
      report({
        object: set.object,
        path: [...path, 'livenessProbe'],
        message: explained(
          `livenessProbe of container ${shown(container.name)} gives up after ${limitSeconds} s, but ${server.title} can take ${seconds} s to recover from a crash`,
          'the kubelet keeps killing it before the recovery is done',
        ),
        fix: `add a startupProbe with the same check, with periodSeconds: 10 and failureThreshold: ${Math.ceil(seconds / 10)} or more`,
      });
    }
  },
};

/** Reports a startup probe that gives up as early as a liveness probe would, and so protects no slow start. */
function checkStartupProbe(set: SetView, holder: ContainerView, report: Report): void {
  const { container, path, init, sidecar } = holder;
  if (!hasProbe(holder, 'startupProbe') || (init && !sidecar)) return;
  const probe = map(container.startupProbe);
  const limitSeconds = secondsUntilKilled(probe);
  const delay = probe.initialDelaySeconds ?? 0;
  if (limitSeconds === undefined || delay >= LONG_DELAY || limitSeconds - delay > DEFAULT_TOLERATED_SECONDS) return;

  const image = text(container.image) ?? '';
  const server = set.all.serverIn(container)?.software;
  if (server?.atOnce || WEB_SERVER.test(image) || isHelperImage(image)) return;
  if (commandLine(holder).some(({ word }) => SENTINEL.test(word))) return;
  const needed = server?.recovery?.seconds ?? USUAL_RECOVERY;
  const command = list(map(probe.exec).command).join(' ');
  const answersWhileLoading = SOFTWARE.some(({ ownChecks }) =>
    ownChecks?.some((check) => check.withoutDelay && check.command.test(command)),
  );
  const startsQuickly = answersWhileLoading || (sidecar && server === undefined);
  report({
    object: set.object,
    path: [...path, 'startupProbe'],
    severity: startsQuickly && !isDeclared(set) ? 'info' : 'warning',
    message: explained(
      `startupProbe of container ${shown(container.name)} gives up after ${limitSeconds} s, because it tolerates failures no longer than a probe with the default settings`,
      'the kubelet kills a container that starts more slowly, so the pod may restart forever',
    ),
    fix: `write periodSeconds: 10 and failureThreshold: ${Math.ceil(needed / 10)} or more; the probe stops at its first success, so this does not delay a fast start`,
  });
}
