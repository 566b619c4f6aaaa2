import { NO_POD, POD, POD_TERMS, PREFERRED, REQUIRED, among, constraintRule, isFilled, podOf, repeated } from './rows';
import { type Json, isSet, map, shown } from '../../model/values/json';
import { labelKeysFault } from '../../model/values/label-keys';
import type { Fault, OfValue, FieldContext } from '../fields/constraint';
import { since } from '../rule';

const POD_AFFINITY = `${POD}.affinity.{podAffinity,podAntiAffinity}`;
const NODE_AFFINITY = `${POD}.affinity.nodeAffinity`;
const NODE_EXPRESSION = `${NODE_AFFINITY}.{${REQUIRED}.nodeSelectorTerms[],${PREFERRED}[].preference}.matchExpressions[]`;
const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'];
/** The first minor version that supports `matchLabelKeys` in an affinity (feature gate MatchLabelKeysInPodAffinity). */
const LABEL_KEYS = 31;
/**
 * The first minor version that merges the `matchLabelKeys` of a spread constraint into its selector (feature gate
 * MatchLabelKeysInPodTopologySpreadSelectorMerge).
 */
const MERGED = 34;

const isPositive = (value: Json) => Number.isInteger(value) && value >= 1;
const notWhole =
  (range: string): OfValue<string> =>
  (value, { key }) =>
    value === undefined ? `${key} is not set` : `${key} is ${shown(value)}, not a whole number ${range}`;

function keyFaults(term: Json, at: FieldContext, byNameAlone: boolean): Fault[] {
  const fault = labelKeysFault(term, map(at.object.spec.template.metadata?.labels), byNameAlone);
  return fault
    ? [
        {
          path: [fault.field],
          message: fault.message,
          fix: fault.fix,
          rejected: fault.onlyPods ? false : undefined,
          rejectsPods: fault.onlyPods,
        },
      ]
    : [];
}

/** Whether the enclosing preferred term has `topologyKey` next to `weight` instead of under `podAffinityTerm`. */
function isFlattened(at: FieldContext): boolean {
  const [, , , , affinity, terms, i] = at.path;
  const { podAffinityTerm, topologyKey } = map(podOf(at).affinity[affinity][terms][i]);
  return terms === PREFERRED && podAffinityTerm === undefined && topologyKey !== undefined;
}

export const affinityValid = constraintRule({
  id: 'affinity-valid',
  title: 'affinity terms have a topologyKey, valid operators and, if preferred, a weight from 1 to 100',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validatePodAffinityTerm, validateWeightedPodAffinityTerms, validateNodeAffinity)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${POD}.affinity.{podAffinity,podAntiAffinity,nodeAffinity}.${PREFERRED}[].weight`,
      required: true,
      anyType: true,
      accepts: (weight) => isPositive(weight) && weight <= 100,
      message: notWhole('from 1 to 100'),
      fix: 'write weight: 100',
      correction: { set: { weight: 100 } },
    },
    {
      field: `${POD_AFFINITY}.${PREFERRED}[].podAffinityTerm`,
      when: isFlattened,
      required: true,
      accepts: isSet,
      message: 'the preferred term is at the same level as its weight and is dropped',
      fix: 'write it below podAffinityTerm',
    },
    {
      field: `${POD_AFFINITY}.${POD_TERMS}.topologyKey`,
      when: (at) => !isFlattened(at),
      required: 'always',
      accepts: isFilled,
      message: 'topologyKey is missing',
      fix: 'write the node label that defines the topology, for example kubernetes.io/hostname',
    },
    { field: `${POD_AFFINITY}.${POD_TERMS}`, since: LABEL_KEYS, faults: (term, at) => keyFaults(term, at, false) },
    {
      field: `${NODE_AFFINITY}.${REQUIRED}.nodeSelectorTerms`,
      required: true,
      accepts: isFilled,
      message: 'nodeSelectorTerms are missing',
      fix: 'write at least one term, each with matchExpressions',
    },
    {
      field: `${NODE_EXPRESSION}.operator`,
      required: true,
      ...among(...OPERATORS),
      fix: `write ${OPERATORS.join(', ')}`,
    },
    {
      field: `${NODE_EXPRESSION}.values`,
      when: ({ parent }) => ['In', 'NotIn'].includes(parent.operator),
      required: true,
      accepts: isFilled,
      message: (_, { parent }) => `operator ${parent.operator} has no values`,
      fix: 'list the values',
    },
    {
      field: `${NODE_EXPRESSION}.values`,
      when: ({ parent }) => ['Exists', 'DoesNotExist'].includes(parent.operator),
      accepts: ({ length }) => length === 0,
      message: (_, { parent }) => `operator ${parent.operator} has values`,
      fix: 'remove them, or write operator In',
    },
  ],
});

const SPREAD = `${POD}.topologySpreadConstraints`;

function repeatedConstraints(entries: readonly Json[]): Fault[] {
  if (entries.length < 2) return [];
  const terms = entries.map(map);
  return repeated(terms.map((term) => JSON.stringify([term.topologyKey, term.whenUnsatisfiable]))).map((i) => ({
    path: [i],
    message: `a constraint with topologyKey ${shown(terms[i].topologyKey)} and whenUnsatisfiable ${shown(terms[i].whenUnsatisfiable)} is listed twice`,
    fix: 'merge the two, or remove one',
  }));
}

export const spreadValid = constraintRule({
  id: 'spread-valid',
  title:
    'a topology spread constraint has a key, a maxSkew of at least 1, and a unique pair of key and whenUnsatisfiable',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L7167 (validateTopologySpreadConstraints); run of v1.28.15',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${SPREAD}[].maxSkew`,
      required: true,
      anyType: true,
      accepts: isPositive,
      message: notWhole('of 1 or more'),
      fix: 'write maxSkew: 1',
      correction: { set: { maxSkew: 1 } },
    },
    {
      field: `${SPREAD}[].topologyKey`,
      required: true,
      accepts: isFilled,
      message: 'topologyKey is empty',
      fix: 'write the node label to spread over, for example kubernetes.io/hostname',
    },
    { field: `${SPREAD}[].whenUnsatisfiable`, required: true, ...among('ScheduleAnyway', 'DoNotSchedule') },
    {
      field: `${SPREAD}[].minDomains`,
      anyType: true,
      accepts: isPositive,
      message: notWhole('of 1 or more'),
      fix: 'write how many domains must exist, or leave it out',
    },
    {
      field: `${SPREAD}[].minDomains`,
      accepts: (_, { parent }) => parent.whenUnsatisfiable === 'DoNotSchedule',
      message: (_, { parent }) =>
        `minDomains is set together with whenUnsatisfiable ${shown(parent.whenUnsatisfiable)}`,
      fix: 'write whenUnsatisfiable: DoNotSchedule, or leave minDomains out',
      correction: { set: { whenUnsatisfiable: 'DoNotSchedule' } },
    },
    { field: `${SPREAD}[].{nodeAffinityPolicy,nodeTaintsPolicy}`, ...among('Honor', 'Ignore') },
    { field: `${SPREAD}[]`, faults: (term, at, minor) => keyFaults(term, at, minor < MERGED) },
    { field: SPREAD, faults: repeatedConstraints },
  ],
});
