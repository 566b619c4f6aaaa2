import { most } from '../../model/objects/scale';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { antiAffinityTerms, spreadsItself } from '../readers/spread-terms';
import type { Rule } from '../rule';

export const requiredAntiAffinityCapacity: Rule = {
  id: 'required-anti-affinity-capacity',
  // Only info: the manifests do not show how many nodes and zones the cluster has.
  severity: 'info',
  failsStart: true,
  title: 'the cluster has a node or zone for every pod that a required anti-affinity keeps apart',
  source:
    'kubernetes v1.28.15 pkg/scheduler/framework/plugins/interpodaffinity/filtering.go L321 (satisfyPodAntiAffinity)',
  set: (set, report) => {
    const replicas = most(set);
    for (const own of antiAffinityTerms(set)) {
      if (replicas < 2 || !own.required || !spreadsItself(set, own)) continue;
      report({
        object: set.object,
        path: own.path,
        failsStart: true,
        message: causing(
          `the anti-affinity over ${shown(own.term.topologyKey)} is required`,
          `if the nodes have fewer than ${replicas} different values of this label, the last pods stay Pending, ${set.parallel ? 'and an evicted pod has nowhere to go' : 'and OrderedReady creates no further pods'}`,
        ),
        fix: `make sure that there are at least ${replicas}, plus one spare for node drains, or use preferredDuringSchedulingIgnoredDuringExecution`,
      });
    }
  },
};
