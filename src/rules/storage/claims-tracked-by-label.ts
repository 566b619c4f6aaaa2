import { APP_INSTANCE } from '../../model/identity/labels';
import { acknowledged } from '../../model/objects/acknowledged';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { shown } from '../../model/values/json';
import { type Message, explained } from '../../text/message';
import type { Rule } from '../rule';

const ID = 'claims-tracked-by-label';

export const claimsTrackedByLabel: Rule = {
  id: ID,
  severity: 'info',
  title: 'PVCs have no label that makes Argo CD track them',
  source: 'run of Argo CD 2.14.21 and 3.2.11 on Kubernetes v1.36.3; gitops-engine pkg/cache/references.go',
  all: ({ sets }, report) => {
    const tracked = sets.filter((set) => set.claims.length > 0 && APP_INSTANCE in cleaned(set.selector).matchLabels);
    const open = tracked.filter(({ object }) => acknowledged(object, ID) === undefined);
    // Report only the first StatefulSet, because the fix is a single Argo CD setting for the whole cluster.
    const [set] = open;
    if (set) {
      report({
        object: set.object,
        set,
        path: ['spec', 'selector', 'matchLabels', APP_INSTANCE],
        message: message(set, open.length - 1),
        fix: FIX,
      });
    }
  },
};

const FIX =
  'set application.resourceTrackingMethod: annotation in the ConfigMap argocd-cm and sync. For a new StatefulSet only, you can instead declare it with ' +
  '`untracked: true`, or leave this label out of its selector and pods. Without Argo CD there is nothing to do';

function message({ selector }: SetView, others: number): Message {
  const instance = cleaned(selector).matchLabels[APP_INSTANCE];
  return explained(
    `the controller copies ${APP_INSTANCE}: ${shown(instance)} to the PVCs`,
    'if Argo CD tracks resources by label (the default up to 2.x) and an Application has that name, it deletes the PVCs and their data ' +
      `when the StatefulSet is deleted, even with --cascade=orphan${others > 0 ? `; the same applies to ${others} more` : ''}`,
  );
}
