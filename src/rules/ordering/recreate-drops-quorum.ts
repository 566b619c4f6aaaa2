import { majority } from '../../model/identity/quorum';
import { RECREATE, strategyOf } from '../../model/objects/disruption/update-order';
import { needsMajority, voterCount } from '../../model/objects/servers/server-conditions';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const recreateDropsQuorum: Rule = {
  id: 'recreate-drops-quorum',
  // Only a warning, because some servers must not run two versions side by side, and their users accept the outage.
  severity: 'warning',
  title: 'members that need a quorum are not all stopped at once by the update strategy Recreate',
  source: 'kubernetes v1.38.0-rc.0 pkg/controller/statefulset/stateful_set_control.go (recreateDeleteAndWait)',
  dependsOn: [`${SPEC}.replicas`],
  set: (set, report, target) => {
    // With one or two members, every restart loses the majority.
    if (strategyOf(set.spec) !== 'Recreate' || set.replicas < 3 || !needsMajority(set)) return;
    if (target.minor < RECREATE) return;
    report({
      object: set.object,
      path: ['spec', 'updateStrategy', 'type'],
      message: explained(
        `type is Recreate, so every update stops all ${set.replicas} members at once, and a PodDisruptionBudget does not limit that`,
        `the quorum needs ${majority(voterCount(set))}, and a bad image or setting keeps all members down`,
      ),
      fix: 'write type: RollingUpdate, unless members of different versions must never run together',
      correction: { set: { type: 'RollingUpdate' } },
    });
  },
};
