import { selectsOperatorPods } from '../../model/objects/completion/operator-workloads';
import { namespaceOf } from '../../model/objects/object-set';
import { workloadsOf } from '../../model/objects/workloads';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { intendedSet } from '../readers/intended-set';
import type { Rule } from '../rule';
import { labelsToPaste, selectorFix } from '../safe-fixes';

/** Common prefixes and suffixes that a NetworkPolicy adds to the name of its StatefulSet. */
const AROUND = /^(allow|deny)-|-(allow|deny|netpol|np|policy|network-?policy|ingress|egress|internal|peers|members)$/g;

export const networkPolicySelectsPods: Rule = {
  id: 'network-policy-selects-pods',
  severity: 'warning',
  title: 'a NetworkPolicy that is meant for a StatefulSet selects its pods',
  source: 'kubernetes.io/docs/concepts/services-networking/network-policies (podSelector)',
  dependsOn: ['NetworkPolicy.spec.podSelector'],
  all: (all, report) => {
    const policies = all.ofKind('NetworkPolicy');
    if (policies.length === 0) return;
    const byName = new Map(all.sets.map((set) => [`${set.namespace}/${set.name}`, set]));
    for (const policy of policies) {
      const podSelector = map(map(policy.spec).podSelector);
      const selector = labelsOfSelector(podSelector);
      const namespace = namespaceOf(policy);
      if (Object.keys(selector).length === 0 || workloadsOf(all).selectedBy(namespace, podSelector).length > 0) {
        continue;
      }
      const name = text(map(policy.metadata).name) ?? '';
      const meant = intendedSet(
        selector,
        all,
        namespace,
        byName.get(`${namespace}/${name}`) ?? byName.get(`${namespace}/${name.replace(AROUND, '')}`),
      );
      if (!meant || selectsOperatorPods(all, namespace, podSelector)) continue;
      const { set, missing } = meant;
      report({
        object: policy,
        path: ['spec', 'podSelector'],
        set,
        // The selector may match a workload outside these manifests.
        outside: true,
        message: explained(
          `podSelector requires ${shown(missing)}, which the pods of StatefulSet ${shown(set.name)} do not have, and it matches no other pods in the manifests`,
          'the policy applies to no pod, so it neither blocks nor allows any traffic',
        ),
        fix: selectorFix(
          policy,
          podSelector,
          set,
          `copy the labels of the StatefulSet: podSelector: { matchLabels: ${labelsToPaste(set)} }; if the pods are already running, first check that the policy allows all their connections`,
        ),
      });
    }
  },
};

/** Converts a selector to a plain label map. Empty if it has an expression other than `In` with a single value. */
function labelsOfSelector({ matchLabels, matchExpressions }: Json): Readonly<Record<string, unknown>> {
  const single = list(matchExpressions)
    .map(map)
    .map(({ key, operator, values }) =>
      operator === 'In' && list(values).length === 1 ? [String(key), values[0]] : undefined,
    );
  return single.includes(undefined)
    ? {}
    : { ...map(matchLabels), ...Object.fromEntries(single as Array<[string, unknown]>) };
}
