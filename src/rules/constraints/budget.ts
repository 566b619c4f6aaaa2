import { among, constraintRule, toOneOf } from './rows';
import { isBudgetValue } from '../../model/values/budget-arithmetic';
import { isSet, shown } from '../../model/values/json';
import { ALWAYS } from '../rule';

const BUDGET = 'PodDisruptionBudget.spec';

/** A custom resource of another API group may have the same kind. */
const isOfOtherGroup = (apiVersion: unknown) =>
  typeof apiVersion === 'string' && apiVersion.includes('/') && !apiVersion.startsWith('policy/');

export const pdbApiVersion = constraintRule({
  id: 'pdb-api-version',
  title: 'a PodDisruptionBudget uses policy/v1',
  source: 'kubernetes v0.36.3 api/policy/v1 types.go; policy/v1beta1 is gone since 1.25',
  rejected: ALWAYS,
  effect:
    'Kubernetes 1.25 and later serve PodDisruptionBudgets only as policy/v1. An empty selector selects all pods in v1, but selected none in v1beta1',
  rows: [
    {
      field: 'PodDisruptionBudget.apiVersion',
      required: true,
      anyType: true,
      accepts: (version) => version === 'policy/v1' || isOfOtherGroup(version),
      fix: 'write apiVersion: policy/v1, and check the selector',
    },
  ],
});

export const pdbOneField = constraintRule({
  id: 'pdb-one-field',
  title: 'a PodDisruptionBudget has minAvailable or maxUnavailable, not both',
  source: 'kubernetes v1.28.15 pkg/apis/policy/validation/validation.go L69',
  rejected: ALWAYS,
  effect: 'the API server rejects a PodDisruptionBudget with both',
  rows: [
    {
      field: BUDGET,
      accepts: (spec) => !isSet(spec.minAvailable) || !isSet(spec.maxUnavailable),
      message: (spec) =>
        `minAvailable is ${shown(spec.minAvailable)} and maxUnavailable is ${shown(spec.maxUnavailable)}`,
      fix: 'keep one of them; maxUnavailable: 1 suits most StatefulSets',
    },
  ],
});

export const pdbValueFormat = constraintRule({
  id: 'pdb-value-format',
  title: 'minAvailable and maxUnavailable are non-negative integers or percentages from 0% to 100%',
  source: 'kubernetes v1.28.15 pkg/apis/policy/validation/validation.go',
  rejected: ALWAYS,
  effect: 'the API server rejects it',
  rows: [
    {
      field: `${BUDGET}.{minAvailable,maxUnavailable}`,
      anyType: true,
      accepts: isBudgetValue,
      message: (value, { key }) =>
        `${key} is ${shown(value)}, which is neither a non-negative integer nor a percentage from 0% to 100%`,
      fix: (_, { key }) => `write an integer without quotes, for example ${key}: 1`,
    },
  ],
});

export const pdbUnhealthyPolicyValue = constraintRule({
  id: 'pdb-unhealthy-policy-value',
  title: 'unhealthyPodEvictionPolicy is IfHealthyBudget or AlwaysAllow',
  source: 'kubernetes v1.28.15 pkg/apis/policy/validation/validation.go L86',
  rejected: ALWAYS,
  effect: 'the API server accepts only IfHealthyBudget and AlwaysAllow',
  rows: [
    {
      field: `${BUDGET}.unhealthyPodEvictionPolicy`,
      anyType: true,
      ...among('IfHealthyBudget', 'AlwaysAllow'),
      fix: 'write unhealthyPodEvictionPolicy: AlwaysAllow or IfHealthyBudget',
      correction: toOneOf('AlwaysAllow', 'IfHealthyBudget'),
    },
  ],
});
