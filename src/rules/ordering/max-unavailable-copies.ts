import { copiesOfEachItem, mostPodsDown } from '../../model/identity/copies';
import { MAX_UNAVAILABLE } from '../../model/objects/disruption/update-order';
import { podsUpdatedAtOnce, rollingUpdate } from '../../model/objects/disruption/update-strategy';
import { most } from '../../model/objects/scale';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const maxUnavailableCopies: Rule = {
  id: 'max-unavailable-copies',
  severity: 'error',
  proof: 'in-use',
  title: 'a rolling update leaves a copy of each item if the pods hold shards',
  source: 'inferred from kubernetes v1.36.3 pkg/controller/statefulset/stateful_set_utils.go L688',
  // This applies to every version, because an upgrade of Kubernetes turns the field on without a change of the manifests.
  set: (set, report, { minor }) => {
    const { object, copies } = set;
    if (copies === undefined) return;
    const pods = most(set);
    const taken = Math.min(podsUpdatedAtOnce(set, pods, minor), pods);
    if (taken <= mostPodsDown(copies)) return;
    const when = minor < MAX_UNAVAILABLE ? ` from Kubernetes 1.${MAX_UNAVAILABLE} on` : '';
    report({
      object,
      path: ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'],
      message: explained(
        `maxUnavailable is ${shown(rollingUpdate(set).maxUnavailable)}, which takes down ${taken} of ${pods} pods at once${when}`,
        `the server keeps ${copiesOfEachItem(copies)}, so an update can take all copies of some items`,
      ),
      fix: `write maxUnavailable: 1, or leave it out${copies > 2 ? `; the copies allow at most ${mostPodsDown(copies)}` : ''}`,
      correction: { set: { maxUnavailable: 1 } },
    });
  },
};
