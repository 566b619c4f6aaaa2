import { takesNodePort } from '../../model/objects/container-ports';
import { isForLocalCluster } from '../../model/objects/nothing-to-lose';
import { fewest } from '../../model/objects/scale';
import { splitsWork } from '../../model/objects/shards';
import { antiAffinityTerms, spreadConstraints } from '../../model/objects/spread-terms';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const spreadPresent: Rule = {
  id: 'spread-present',
  severity: 'warning',
  title: 'the pods of a StatefulSet are spread over nodes',
  source:
    'kubernetes v1.28.15 pkg/scheduler/framework/plugins/podtopologyspread/plugin.go L42-L53 (the default only prefers), scoring.go L61-L75 (it ends with the first constraint of the pod), L80-L87 (nodes without a key do not count); kube-score statefulset-has-host-podantiaffinity',
  set: (set, report) => {
    const replicas = fewest(set);
    if (replicas < 2 || spreadConstraints(set).length > 0 || antiAffinityTerms(set).length > 0 || takesNodePort(set)) {
      return;
    }
    report({
      object: set.object,
      path: set.podPath('topologySpreadConstraints'),
      // Only info on a local cluster, or if each pod has its own share of the work, which spreading cannot protect.
      severity: splitsWork(set) || isForLocalCluster(set) ? 'info' : undefined,
      message: causing(
        `neither topologySpreadConstraints nor a pod anti-affinity spreads the ${replicas} pods`,
        'all of them may run on one node, and a PodDisruptionBudget does not help when that node fails',
      ),
      fix:
        'add a topologySpreadConstraint with maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway and the labels of the pod template. ' +
        'If the nodes are in several zones, add a second one with topologyKey: topology.kubernetes.io/zone, because any constraint turns off the default spreading over zones',
    });
  },
};
