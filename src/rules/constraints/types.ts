import { CONTAINER, POD, PROBE, SPEC, constraintRule, ofSet } from './rows';
import { type FieldPath, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Fault, FaultsRow, FieldContext, ValueRow } from '../fields/constraint';
import { ALWAYS } from '../rule';

const MAX_INT32 = 2147483647;
const SELECTOR = '{StatefulSet,PodDisruptionBudget}.spec.selector';

const undecodable = ({ object }: FieldContext) => `the API server cannot read the ${object.kind} and rejects it`;

const INT64: Omit<ValueRow, 'field'> = {
  anyType: true,
  accepts: Number.isInteger,
  message: (value, at) => explained(`${at.key} is ${shown(value)}, which is not a whole number`, undecodable(at)),
  fix: 'write a whole number without quotes',
};
const INT32: typeof INT64 = { ...INT64, accepts: (value) => Number.isInteger(value) && Math.abs(value) <= MAX_INT32 };

export const integerFields = constraintRule({
  id: 'integer-fields',
  title: 'counts, ordinals, seconds and ids are whole numbers without quotes',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/api/apps/v1/types.go: int32 and int64 fields; the decoder refuses anything else',
  rejected: ALWAYS,
  when: ofSet,
  rows: [
    {
      field: `${SPEC}.{replicas,ordinals.start,minReadySeconds,revisionHistoryLimit,updateStrategy.rollingUpdate.partition}`,
      ...INT32,
    },
    { field: `${POD}.{terminationGracePeriodSeconds,activeDeadlineSeconds}`, ...INT64 },
    { field: `${POD}.securityContext.{runAsUser,runAsGroup,fsGroup}`, ...INT64 },
    { field: `${CONTAINER}.securityContext.{runAsUser,runAsGroup}`, ...INT64 },
    {
      field: `${PROBE}.{initialDelaySeconds,periodSeconds,timeoutSeconds,successThreshold,failureThreshold}`,
      ...INT32,
    },
    { field: 'Service.spec.ports[].{port,nodePort}', ...INT32 },
    { field: 'HorizontalPodAutoscaler.spec.{minReplicas,maxReplicas}', ...INT32 },
  ],
});

function notText(value: unknown, at: FieldContext, path?: FieldPath): Fault {
  const boolean = typeof value === 'boolean';
  const ofObject =
    at.key === 'selector' && path?.[0] === 'matchLabels'
      ? `a Service has no matchLabels: write selector: ${shown(value)}`
      : 'write a string';
  return {
    path,
    message: `${shown(value)} is not a string${boolean ? ' (YAML reads true, yes, on and their opposites as booleans)' : ''}`,
    effect: undecodable(at),
    fix:
      typeof value === 'object'
        ? ofObject
        : `put it in quotes: ${boolean ? '"true", or "yes" if you mean that word' : JSON.stringify(String(value))}`,
    correction: typeof value === 'number' ? { value: `"${value}"` } : undefined,
  };
}

const TEXT: Omit<FaultsRow, 'field'> = {
  anyType: true,
  faults: (value, at) => (typeof value === 'string' ? [] : [notText(value, at)]),
};
const TEXTS: typeof TEXT = {
  anyType: true,
  faults: (values, at) =>
    Object.keys(map(values))
      .filter((key) => typeof (values[key] ?? '') !== 'string')
      .map((key) => notText(values[key], at, [key])),
};

export const textFields = constraintRule({
  id: 'text-fields',
  title: 'environment variable values, command arguments, selector values and ConfigMap entries are strings',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/api/core/v1/types.go (EnvVar.Value, Container.Args, ConfigMap.Data): the decoder refuses anything else',
  rejected: ALWAYS,
  rows: [
    { field: `${CONTAINER}.{env[].value,command[],args[]}`, ...TEXT },
    {
      field: `${CONTAINER}.{command,args}`,
      anyType: true,
      accepts: Array.isArray,
      message: (value, { key }) => `${key} is ${shown(value)}, not a list`,
      effect: 'the API server cannot read the object and rejects it',
      fix: (value) =>
        typeof value === 'string' ? `write a list: ${JSON.stringify(value.split(/\s+/))}` : 'write a list of strings',
    },
    { field: `${SELECTOR}.matchLabels`, ...TEXTS },
    { field: `${SELECTOR}.matchExpressions[].values[]`, ...TEXT },
    { field: '{Service.spec.selector,ConfigMap.data,Secret.stringData}', when: ofSet, ...TEXTS },
  ],
});
