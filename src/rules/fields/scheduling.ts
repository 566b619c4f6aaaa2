import { dnsLabel, dnsSubdomain, exactWords, labelValue, qualified, qualifiedOrEmpty } from './allow';
import { CHECKED_SELECTOR } from './metadata';
import type { Allow } from './shape';
import { ValueCheck, typed } from './typed';
import { map } from '../../model/values/json';

/** In a node selector requirement, the operators Gt and Lt need exactly one value. */
const nodeRequirement: Allow = (value) => {
  const { operator, values } = map(value);
  const count = Array.isArray(values) ? values.length : 0;
  return (operator === 'Gt' || operator === 'Lt') && count !== 1 ? `one value, which ${operator} needs` : undefined;
};

/** The name is the only node field that can be selected. */
const FIELD = typed(
  'NodeSelectorRequirement',
  {
    key: exactWords('metadata.name'),
    operator: exactWords('In', 'NotIn'),
    values: { each: dnsSubdomain, all: (value) => (value.length === 1 ? undefined : 'exactly one node name') },
  },
  ['key', 'operator', 'values'],
);

const nodeTerm = (values: ValueCheck) =>
  typed('NodeSelectorTerm', {
    matchFields: { each: FIELD },
    matchExpressions: { each: typed('NodeSelectorRequirement', { key: qualified, values }, ['key'], nodeRequirement) },
  });

const POD_TERM = {
  topologyKey: qualified,
  namespaces: { each: dnsLabel },
  namespaceSelector: CHECKED_SELECTOR,
  matchLabelKeys: { each: qualified },
  mismatchLabelKeys: { each: qualified },
};
const podTerms = (term: ValueCheck) => ({
  requiredDuringSchedulingIgnoredDuringExecution: { each: term },
  preferredDuringSchedulingIgnoredDuringExecution: {
    each: typed('WeightedPodAffinityTerm', { podAffinityTerm: term }),
  },
});

export const AFFINITY = typed('Affinity', {
  nodeAffinity: typed('NodeAffinity', {
    requiredDuringSchedulingIgnoredDuringExecution: typed('NodeSelector', {
      nodeSelectorTerms: { each: nodeTerm({ each: labelValue }) },
    }),
    preferredDuringSchedulingIgnoredDuringExecution: {
      each: typed('PreferredSchedulingTerm', { preference: nodeTerm({}) }),
    },
  }),
  podAffinity: typed(
    'PodAffinity',
    podTerms(typed('PodAffinityTerm', { ...POD_TERM, labelSelector: CHECKED_SELECTOR })),
  ),
  podAntiAffinity: typed('PodAntiAffinity', podTerms(typed('PodAffinityTerm', POD_TERM))),
});

export const SPREAD = typed('TopologySpreadConstraint', { matchLabelKeys: { each: qualified } });

export const TOLERATION = typed(
  'Toleration',
  { key: qualifiedOrEmpty, value: (value) => (value === '' ? undefined : labelValue(value, 0)) },
  [],
  (value) => {
    const { key, operator, effect, tolerationSeconds } = map(value);
    if (!key && (!operator || operator === 'Equal')) return 'a key, or operator: Exists to tolerate every taint';
    return (tolerationSeconds ?? undefined) !== undefined && (!effect || /^(Prefer)?NoSchedule$/.test(effect))
      ? 'effect: NoExecute, which tolerationSeconds needs'
      : undefined;
  },
);
