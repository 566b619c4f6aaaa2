import { isSinglePod } from '../../model/objects/purpose/purpose';
import { list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const storageClassBindingMode: Rule = {
  id: 'storage-class-binding-mode',
  severity: 'warning',
  title: 'a StatefulSet that is spread over nodes or zones uses a StorageClass with WaitForFirstConsumer',
  source: 'volume node affinity conflict: kubernetes#91299; aws/karpenter#2971',
  set: (set, report) => {
    if (list(set.pod.topologySpreadConstraints).length === 0 && !map(set.pod.affinity).podAntiAffinity) return;
    set.claims.forEach((claim, i) => {
      const name = text(map(claim.spec).storageClassName) ?? '';
      const found = name === '' ? undefined : set.all.find('StorageClass', '', name);
      if (!found || (found.volumeBindingMode ?? 'Immediate') !== 'Immediate') return;
      report({
        object: set.object,
        path: ['spec', 'volumeClaimTemplates', i, 'spec', 'storageClassName'],
        severity: isSinglePod(set) ? 'info' : 'warning',
        message: explained(
          `StorageClass ${shown(name)} binds volumes immediately (volumeBindingMode ${shown(found.volumeBindingMode ?? 'Immediate')}), before the scheduler chooses a node`,
          'a volume in the wrong zone leaves its pod Pending forever',
        ),
        fix: `set volumeBindingMode: WaitForFirstConsumer in StorageClass ${name} (you have to delete and recreate it), or for a new StatefulSet use a StorageClass that has this mode`,
      });
    });
  },
};
