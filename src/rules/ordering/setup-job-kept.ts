import { addedJobsOf } from '../../model/objects/ordering/added-jobs';
import { SYNC_HOOK } from '../../model/objects/ordering/sync-waves';
import { isHook } from '../../model/objects/other-workloads';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const setupJobKept: Rule = {
  id: 'setup-job-kept',
  severity: 'warning',
  title: 'a Job of addJob() stays in the cluster after it has completed',
  source: 'kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished',
  all: (all, report) => {
    for (const { pods, set } of addedJobsOf(all)) {
      const seconds = pods.spec.ttlSecondsAfterFinished;
      // Argo CD and Helm do not create a deleted hook again before the next sync or upgrade.
      const isAnyHook = isHook(pods) || SYNC_HOOK in pods.annotations;
      if (typeof seconds !== 'number' || isAnyHook) continue;
      report({
        object: pods.object,
        set,
        path: ['spec', 'ttlSecondsAfterFinished'],
        subjects: { isOfAddedJob: true },
        message: explained(
          `ttlSecondsAfterFinished makes Kubernetes delete this Job ${seconds} seconds after it has finished`,
          'Flux, and Argo CD with self-healing, then create it again, so its command is repeated forever',
        ),
        fix: 'remove ttlSecondsAfterFinished; with pruning, your tool deletes the Job when a new one replaces it',
      });
    }
  },
};
