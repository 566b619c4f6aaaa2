import { map, shown } from '../../model/values/json';
import { hasVersion, moves } from '../../model/values/moving-labels';
import { manualPage } from '../../text/manual';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const vctLabelsStable: Rule = {
  id: 'vct-labels-stable',
  // Only a warning: the StatefulSet works as it is, and the value may never change.
  severity: 'warning',
  title: 'the labels and annotations of a volume claim template do not change from release to release',
  source: 'run on 1.28.15 and 1.36.3: volumeClaimTemplates are immutable; helm/charts#7803',
  set: (set, report) =>
    set.claims.forEach((claim, i) => {
      for (const field of ['labels', 'annotations']) {
        const changes = (entry: [string, unknown]) => moves(entry) || (field === 'labels' && hasVersion(entry, set));
        for (const [key, value] of Object.entries(map(map(claim.metadata)[field])).filter(changes)) {
          report({
            object: set.object,
            path: ['spec', 'volumeClaimTemplates', i, 'metadata', field, key],
            message: explained(
              `volume claim template ${shown(set.claimNameAt(i))} has ${key}: ${shown(value)}`,
              'when a release changes this value, the API server rejects the whole update, because volumeClaimTemplates is immutable',
            ),
            fix:
              `remove ${key} from the volume claim template; ` +
              'for an existing StatefulSet the API server rejects that too, so either keep the current value in all later releases, ' +
              `or recreate the StatefulSet without deleting its pods and PVCs, as ${manualPage('guides/changes.md#manual-steps')} describes`,
          });
        }
      }
    }),
};
