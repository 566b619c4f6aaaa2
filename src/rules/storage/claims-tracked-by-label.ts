import { APP_INSTANCE } from '../../model/identity/labels';
import type { SetView } from '../../model/objects/set-view';
import { cleaned } from '../../model/objects/workloads';
import { type FieldPath, map, shown } from '../../model/values/json';
import { type Message, explained } from '../../text/message';
import type { Rule } from '../rule';

export const claimsTrackedByLabel: Rule = {
  id: 'claims-tracked-by-label',
  severity: 'info',
  title: 'PVCs have no label that makes Argo CD track them',
  source: 'run of Argo CD 2.14.21 and 3.2.11 on Kubernetes v1.36.3; gitops-engine pkg/cache/references.go',
  set: (set, report) => {
    const label = trackingLabelOf(set);
    if (label === undefined) return;
    report({
      object: set.object,
      path: label.path,
      // The fix is a single setting of Argo CD for the whole cluster.
      oneOf: `StatefulSet ${shown(set.name)}`,
      message: message(label.value),
      fix: `${TRACK_BY_ANNOTATION}. For a new StatefulSet only, you can instead ${label.remedy}. Without Argo CD there is nothing to do`,
    });
  },
};

const TRACK_BY_ANNOTATION = 'set application.resourceTrackingMethod: annotation in the ConfigMap argocd-cm and sync';

/** A PVC gets the labels of its template, and those of the selector, which take precedence. */
function trackingLabelOf({
  selector,
  claims,
}: SetView): { path: FieldPath; value: unknown; remedy: string } | undefined {
  const { matchLabels } = cleaned(selector);
  if (claims.length > 0 && APP_INSTANCE in matchLabels) {
    const remedy = 'declare it with `untracked: true`, or leave this label out of its selector and pods';
    return { path: ['spec', 'selector', 'matchLabels', APP_INSTANCE], value: matchLabels[APP_INSTANCE], remedy };
  }
  const index = claims.findIndex(({ metadata }) => APP_INSTANCE in map(metadata?.labels));
  if (index < 0) return undefined;
  return {
    path: ['spec', 'volumeClaimTemplates', index, 'metadata', 'labels', APP_INSTANCE],
    value: claims[index].metadata.labels[APP_INSTANCE],
    remedy: 'leave this label out of its volume claim templates',
  };
}

function message(instance: unknown): Message {
  return explained(
    `the controller copies ${APP_INSTANCE}: ${shown(instance)} to the PVCs`,
    'if Argo CD tracks resources by label (the default up to 2.x) and an Application has that name, it deletes the PVCs and their data ' +
      'when the StatefulSet is deleted, even with --cascade=orphan',
  );
}
