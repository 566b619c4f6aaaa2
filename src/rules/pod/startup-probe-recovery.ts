import { asksTheSame } from './liveness-differs-from-readiness';
import { keepsData } from '../../model/objects/keeps-data';
import { asks } from '../../model/objects/needs-members';
import { hasProbe, secondsUntilKilled } from '../../model/objects/probes';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Rule } from '../rule';

export const startupProbeRecovery: Rule = {
  id: 'startup-probe-recovery',
  severity: 'warning',
  title: 'a server that is slow to start after a crash has a startup probe, or a liveness probe that waits for it',
  source:
    'kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes; sourcegraph/deploy-sourcegraph#4136; docker-library/mysql#937',
  dependsOn: [`${CONTAINER}.startupProbe`],
  set: (set, report) => {
    for (const holder of set.containers) {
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
      if (asksTheSame(holder) && !map(container.livenessProbe).tcpSocket) continue;
      const { seconds, checks } = server.recovery;
      const limitSeconds = secondsUntilKilled(map(container.livenessProbe));
      if (
        limitSeconds === undefined ||
        limitSeconds >= seconds ||
        !checks.some((check) => asks(container, 'livenessProbe', check))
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
