import { APP_INSTANCE, KEPT_BY_ARGO_CD } from '../../model/identity/labels';
import { SYNC_OPTIONS } from '../../model/identity/sync-options';
import type { SetView } from '../../model/objects/set-view';
import { isKeptByArgoCd } from '../../model/objects/storage/kept-claims';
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
      message: message(label.key, label.value),
      fix: `${TRACK_BY_ANNOTATION}. For a new StatefulSet only, you can instead ${label.remedy}. Without Argo CD there is nothing to do`,
    });
  },
};

const TRACK_BY_ANNOTATION = 'set application.resourceTrackingMethod: annotation in the ConfigMap argocd-cm and sync';

/** The label that is commonly chosen as `application.instanceLabelKey`. */
const ARGO_CD_INSTANCE = 'argocd.argoproj.io/instance';

interface TrackingLabel {
  readonly key: string;
  readonly path: FieldPath;
  readonly value: unknown;
  readonly remedy: string;
}

function trackingLabelOf(set: SetView): TrackingLabel | undefined {
  return copiedLabel(set, APP_INSTANCE) ?? copiedLabel(set, ARGO_CD_INSTANCE);
}

/** A PVC gets the labels of its template, and those of the selector, which take precedence. */
function copiedLabel({ selector, claims }: SetView, key: string): TrackingLabel | undefined {
  const { matchLabels } = cleaned(selector);
  if (!claims.every(isKeptByArgoCd) && key in matchLabels) {
    const remedy = `annotate its volume claim templates with "${SYNC_OPTIONS}: ${KEPT_BY_ARGO_CD[SYNC_OPTIONS]}"`;
    return { key, path: ['spec', 'selector', 'matchLabels', key], value: matchLabels[key], remedy };
  }
  const index = claims.findIndex((claim) => key in map(claim.metadata?.labels) && !isKeptByArgoCd(claim));
  if (index < 0) return undefined;
  return {
    key,
    path: ['spec', 'volumeClaimTemplates', index, 'metadata', 'labels', key],
    value: claims[index].metadata.labels[key],
    remedy: 'leave this label out of its volume claim templates',
  };
}

function message(key: string, instance: unknown): Message {
  const tracking = key === APP_INSTANCE ? 'by label (the default up to 2.x)' : 'by this label';
  return explained(
    `the controller copies ${key}: ${shown(instance)} to the PVCs`,
    `if Argo CD tracks resources ${tracking} and an Application has that name, it deletes the PVCs and their data ` +
      'when the StatefulSet is deleted, even with --cascade=orphan',
  );
}
