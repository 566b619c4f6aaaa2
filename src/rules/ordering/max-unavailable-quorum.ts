import { majority, tolerated } from '../../model/identity/quorum';
import { MAX_UNAVAILABLE } from '../../model/objects/disruption/update-order';
import { rollingUpdate, podsUpdatedAtOnce, updateCanLoseQuorum } from '../../model/objects/disruption/update-strategy';
import { voterCount } from '../../model/objects/servers/server-conditions';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const maxUnavailableQuorum: Rule = {
  id: 'max-unavailable-quorum',
  severity: 'error',
  proof: 'in-use',
  title: 'a rolling update keeps a majority of the members running if they need a quorum',
  source: 'inferred from kubernetes v1.36.3 pkg/controller/statefulset/stateful_set_utils.go L688',
  set: (set, report, { minor }) => {
    if (!updateCanLoseQuorum(set, minor)) return;
    const taken = podsUpdatedAtOnce(set, set.replicas, minor);
    const voters = voterCount(set);
    report({
      object: set.object,
      path: ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'],
      // An error needs a declared quorum. One that is inferred from the image and its settings is less certain.
      severity: set.quorum && taken > tolerated(set.replicas) ? 'error' : 'warning',
      message: explained(
        `maxUnavailable is ${shown(rollingUpdate(set).maxUnavailable)}, which takes down ${taken} of ${set.replicas} members at once${minor < MAX_UNAVAILABLE ? ' if the feature gate MaxUnavailableStatefulSet is on' : ''}`,
        `the quorum needs ${majority(voters)}${voters < set.replicas ? ` of the ${voters} that vote` : ''}`,
      ),
      fix: 'write maxUnavailable: 1, or leave it out',
      correction: { set: { maxUnavailable: 1 } },
    });
  },
};
