import { hasNamedMembers, isPodNameUnused, isWorker, runsDatabase } from '../../model/objects/purpose/purpose';
import { hasStorage } from '../../model/objects/storage/volumes';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const terminationGraceZero: Rule = {
  id: 'termination-grace-zero',
  severity: 'error',
  title: 'terminationGracePeriodSeconds is above 0',
  source: 'kubernetes v1.28.15 pkg/registry/core/pod/strategy.go L163; kubernetes#55713',
  set: (set, report) => {
    const seconds = set.pod.terminationGracePeriodSeconds;
    if (typeof seconds !== 'number' || seconds > 0) return;
    const mayBeNamed = hasNamedMembers(set) || !(isWorker(set) || isPodNameUnused(set));
    const isDatabase = set.containers.some((holder) => runsDatabase(set, holder));
    report({
      object: set.object,
      path: set.podPath('terminationGracePeriodSeconds'),
      // Two pods with the same name do no certain harm if they share neither data nor a DNS name.
      severity: hasStorage(set) || mayBeNamed ? 'error' : 'warning',
      proof: isDatabase && hasStorage(set) ? 'data-loss' : 'none',
      message:
        seconds < 0
          ? causing(
              `terminationGracePeriodSeconds is ${seconds}, which is treated as 1`,
              'the process is killed after one second',
            )
          : causing(
              'terminationGracePeriodSeconds is 0',
              `a deleted pod is replaced before its process has stopped, so two pods can have the same identity${set.claims.length > 0 ? ' and the same volume' : ''}`,
            ),
      fix: 'write the number of seconds that a clean shutdown takes, or leave the field out for the default of 30',
    });
  },
};
