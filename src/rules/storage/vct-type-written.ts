import type { SetView } from '../../model/objects/set-view';
import { map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const vctTypeWritten: Rule = {
  id: 'vct-type-written',
  severity: 'info',
  title: 'volume claim templates have apiVersion and kind, which the API server otherwise adds',
  source:
    'kubernetes v1.28.15 pkg/apis/apps/v1/conversion.go (Convert_apps_StatefulSetSpec_To_v1_StatefulSetSpec); argoproj/argo-cd#11143',
  set: (set, report) => {
    const i = set.claims.findIndex(({ apiVersion, kind }) => !apiVersion || !kind);
    if (i === -1) return;
    const missing = ['apiVersion', 'kind'].filter((field) => !set.claims[i][field]);
    report({
      object: set.object,
      path: ['spec', 'volumeClaimTemplates', i, missing[0]],
      severity: isOfArgo(set) ? 'warning' : 'info',
      // A project usually omits these fields in all its StatefulSets, so merge the findings into one.
      oneOf: `StatefulSet ${shown(set.name)}`,
      message: explained(
        `volume claim template ${shown(set.claimNameAt(i))} has no ${missing.join(' and no ')}`,
        'the API server adds them, so the live object differs from the manifest and Argo CD can show the StatefulSet as OutOfSync, above all with server-side apply',
      ),
      fix: 'write apiVersion: v1 and kind: PersistentVolumeClaim above its metadata; this is safe on a running StatefulSet',
    });
  },
};

/** Whether the StatefulSet has a label or annotation of Argo CD. */
function isOfArgo({ object }: SetView): boolean {
  const { labels, annotations } = map(object.metadata);
  return [labels, annotations].some((keys) =>
    Object.keys(map(keys)).some((key) => key.split('/')[0].endsWith('argoproj.io')),
  );
}
