import { copiesOfEachItem } from '../../model/identity/copies';
import { fewest } from '../../model/objects/scale';
import { causing } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const copiesFitReplicas: Rule = {
  id: 'copies-fit-replicas',
  severity: 'error',
  proof: 'in-use',
  title: 'a StatefulSet with shards has a pod for each copy of an item',
  source: 'follows from the annotation, which counts the pods that have a copy of each item',
  dependsOn: [`${SPEC}.replicas`],
  set: (set, report) => {
    const { object, copies } = set;
    const pods = fewest(set);
    // A server that is stopped as a whole keeps all its copies on its PVCs.
    if (copies === undefined || pods < 1 || copies <= pods) return;
    report({
      object,
      path: ['spec', 'replicas'],
      message: causing(
        `the server keeps ${copiesOfEachItem(copies)}, but may have only ${pods} ${pods === 1 ? 'pod' : 'pods'}`,
        'it either refuses writes, or stores fewer copies than drains and updates rely on',
      ),
      fix: `run at least ${copies} pods, or lower the number of copies both here and in the settings of the server`,
    });
  },
};
