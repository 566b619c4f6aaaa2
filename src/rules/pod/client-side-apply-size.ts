import { APP_NAME } from '../../model/identity/labels';
import { SYNC_OPTIONS } from '../../model/identity/sync-options';
import { isEncrypted } from '../../model/objects/completion/replaced-values';
import { isDeclared, isFromCdk8s } from '../../model/objects/declared';
import { allReferencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { otherPodTemplates } from '../../model/objects/workloads';
import { MOST_ANNOTATION_BYTES, annotationBytesAfterApply } from '../../model/values/applied-size';
import type { Json } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** With either option, Argo CD writes no copy of the object. */
const WITHOUT_COPY = /\b(ServerSideApply|Replace)=true\b/;

export const clientSideApplySize: Rule = {
  id: 'client-side-apply-size',
  severity: 'warning',
  // Flux, Helm and a server-side apply accept the object.
  stopsChange: false,
  title: 'the ConfigMaps and Secrets that pods use are small enough for a client-side apply',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go (TotalAnnotationSizeLimitB)',
  dependsOn: ['ConfigMap.metadata.annotations', 'Secret.metadata.annotations'],
  all: (all, report) => {
    if (all.ofKind('ConfigMap').length + all.ofKind('Secret').length === 0) return;
    const seen = new Set<Json>();
    for (const workload of [...all.sets, ...otherPodTemplates(all)]) {
      for (const object of configurationOf(workload)) {
        if (seen.has(object)) continue;
        seen.add(object);
        const bytes = needsMeasuring(object, workload) ? annotationBytesAfterApply(object) : 0;
        if (bytes <= MOST_ANNOTATION_BYTES) continue;
        report({
          object,
          path: ['metadata', 'name'],
          set: workload.object.kind === 'StatefulSet' ? workload : undefined,
          message: explained(
            `a client-side apply copies the ${object.kind} into an annotation, which brings its annotations to ${bytes} bytes`,
            `the API server rejects more than ${MOST_ANNOTATION_BYTES}, so kubectl apply fails, and so does Argo CD by default`,
          ),
          fix: `use kubectl apply --server-side, or for Argo CD add the annotation ${SYNC_OPTIONS}: ServerSideApply=true; or split the data into several objects`,
        });
      }
    }
  },
};

function configurationOf(workload: SetView): Json[] {
  return allReferencesOf(workload)
    .filter(({ kind }) => kind === 'ConfigMap' || kind === 'Secret')
    .flatMap(({ kind, name }) => workload.all.find(kind, workload.namespace, name) ?? []);
}

function needsMeasuring(object: Json, workload: SetView): boolean {
  const { annotations, labels, resourceVersion } = object.metadata;
  // Our constructs report their own ConfigMaps, with advice about their props.
  const isOfConstruct = isFromCdk8s(object) && labels[APP_NAME] === workload.labels[APP_NAME] && isDeclared(workload);
  const isFromCluster = resourceVersion !== undefined;
  return (
    !isOfConstruct && !isFromCluster && !isEncrypted(object) && !WITHOUT_COPY.test(String(annotations?.[SYNC_OPTIONS]))
  );
}
