import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const revisionHistoryZero: Rule = {
  id: 'revision-history-zero',
  // Only info: 0 is never a default, and teams that roll back with Git need no revisions.
  severity: 'info',
  title: 'revisionHistoryLimit keeps a revision to roll back to',
  source: 'inferred from kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go truncateHistory',
  set: ({ spec, object }, report) => {
    if (spec.revisionHistoryLimit !== 0) return;
    report({
      object,
      path: ['spec', 'revisionHistoryLimit'],
      message: causing(
        'revisionHistoryLimit is 0',
        'no earlier revision is kept, so kubectl rollout undo has nothing to go back to',
      ),
      fix: 'write revisionHistoryLimit: 2 or more, or leave it out for the default of 10; if the StatefulSet already exists, keep its value until you run Kubernetes 1.33, because older API servers reject the change',
      correction: { set: { revisionHistoryLimit: 2 } },
    });
  },
};
