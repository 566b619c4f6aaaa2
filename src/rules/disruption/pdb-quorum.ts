import { majority, tolerated } from '../../model/identity/quorum';
import { betterBudget, quorumLostAfterScaling, verdictOn } from '../../model/objects/disruption/budget-verdict';
import { budgetViews } from '../../model/objects/disruption/budget-view';
import { fewest } from '../../model/objects/scale';
import { voterCount } from '../../model/objects/servers/server-conditions';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pdbQuorum: Rule = {
  id: 'pdb-quorum',
  severity: 'error',
  proof: 'in-use',
  title: 'a PodDisruptionBudget keeps a majority of the members running if they need a quorum',
  source: 'kubernetes v1.28.15 pkg/controller/disruption/disruption.go L797-L816; cozystack/etcd-operator#351',
  all: (all, report) => {
    for (const budget of budgetViews(all)) {
      const verdict = verdictOn(budget);
      const scaledUp = verdict?.outcome === 'fits' ? quorumLostAfterScaling(budget) : undefined;
      if (verdict && scaledUp) {
        report({
          object: budget.object,
          path: verdict.path,
          severity: 'warning',
          message: causing(
            `${verdict.written}: once StatefulSet ${shown(verdict.set.name)} is autoscaled to ${scaledUp.pods} pods, ${scaledUp.allowed} may be evicted at once, but its ${scaledUp.voters} voters need ${majority(scaledUp.voters)} for a majority`,
            'a node drain can cost them their quorum',
          ),
          ...betterBudget(verdict),
          set: verdict.set,
        });
      }
      if (verdict?.outcome !== 'quorum') continue;
      const { set, allowed, pods } = verdict;
      const members = voterCount(set, fewest(set));
      report({
        object: budget.object,
        path: verdict.path,
        // An error needs a declared quorum. One that is inferred from the image and its settings is less certain.
        severity: set.quorum && allowed > tolerated(fewest(set)) ? 'error' : 'warning',
        message: causing(
          `${verdict.written}: ${allowed} of ${pods} pods may be evicted at once, but the ${members} ${members < fewest(set) ? 'voters' : 'members'} of StatefulSet ${shown(set.name)} need ${majority(members)} for a majority`,
          'a node drain can cost them their quorum',
        ),
        ...betterBudget(verdict),
        set,
      });
    }
  },
};
