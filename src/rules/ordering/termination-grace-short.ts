import { keepsData } from '../../model/objects/storage/keeps-data';
import { integer } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** The default grace period. It is not reported, because upstream charts size theirs for the largest installations. */
const DEFAULT = 30;

export const terminationGraceShort: Rule = {
  id: 'termination-grace-short',
  severity: 'warning',
  title: 'a server that is slow to shut down is not given less than the default grace period',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kuberuntime/kuberuntime_container.go (killContainer); times: src/facts, each with its source',
  set: (set, report) => {
    const seconds = integer(set.pod.terminationGracePeriodSeconds) ?? DEFAULT;
    // `termination-grace-zero` reports a grace period of 0.
    if (seconds <= 0 || seconds >= DEFAULT) return;
    for (const holder of set.containers) {
      const software = set.all.serverIn(holder.container)?.software;
      if (holder.init || !software?.stop || !keepsData(set, holder)) continue;
      report({
        object: set.object,
        path: set.podPath('terminationGracePeriodSeconds'),
        message: explained(
          `terminationGracePeriodSeconds is ${seconds}, but the Helm chart or operator of ${software.title} gives it ${software.stop.seconds} s to shut down`,
          'a server that needs longer is killed, so every update or node drain is like a crash for it',
        ),
        fix: `raise it to the time that a shutdown under load takes, between ${DEFAULT} and ${software.stop.seconds} seconds; a pod that stops sooner does not wait that long`,
      });
      return;
    }
  },
};
