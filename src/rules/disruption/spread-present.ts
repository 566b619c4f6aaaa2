import { takesNodePort } from '../../model/objects/containers/container-ports';
import { isDeclared } from '../../model/objects/declared';
import { beginsEmpty, isForLocalCluster, isWorker } from '../../model/objects/purpose/purpose';
import { fewest } from '../../model/objects/scale';
import { causing } from '../../text/message';
import { splitsWork } from '../readers/shards';
import { antiAffinityTerms, spreadConstraints } from '../readers/spread-terms';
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
      // Only info if nobody waits for the pods, or if no other pod could take over from a lost one.
      severity:
        isWorker(set) || splitsWork(set) || (beginsEmpty(set) && !isDeclared(set)) || isForLocalCluster(set)
          ? 'info'
          : undefined,
      message: causing(
        `neither topologySpreadConstraints nor a pod anti-affinity spreads the ${replicas} pods`,
        'all of them may run on one node if they fit, and a PodDisruptionBudget does not help when that node fails',
      ),
      fix:
        'add a topologySpreadConstraint with maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway and the labels of the pod template. ' +
        'If the nodes are in several zones, add a second one with topologyKey: topology.kubernetes.io/zone, because any constraint turns off the default spreading over zones',
    });
  },
};
