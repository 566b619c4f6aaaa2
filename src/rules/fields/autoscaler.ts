import { dnsLabel, exactWords, nonNegativeQuantity, pathSegment, positive, qualified, range } from './allow';
import { metadata } from './metadata';
import type { Allow, AllowWhole, Shape, Struct } from './shape';
import { ValueCheck, typed } from './typed';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { list as listOf, map } from '../../model/values/json';

/** The minor version from which the apiVersion of an object reference is validated. Some older ones validate it too. */
const READS_VERSION = 34;
/** Checks an apiVersion. `scaleTargetRef` needs a group, while `describedObject` may omit it. */
const apiVersion =
  (needsGroup: boolean): Allow =>
  (value, minor) => {
    const parts = value.split('/');
    const isValid = parts.length === 2 ? !needsGroup || parts[0] !== '' : parts.length === 1 && !needsGroup;
    return minor < READS_VERSION || isValid ? undefined : 'a group and a version, such as apps/v1';
  };
const reference = (needsGroup: boolean, checked?: Allow) =>
  typed(
    'CrossVersionObjectReference',
    { apiVersion: apiVersion(needsGroup), kind: pathSegment, name: pathSegment },
    ['kind', 'name'],
    checked,
  );
const SCALED = reference(true, (value, minor) =>
  minor < READS_VERSION || (value.apiVersion ?? undefined) !== undefined
    ? undefined
    : 'an apiVersion with a group, such as apps/v1',
);
const METRIC = typed('MetricIdentifier', { name: pathSegment }, ['name']);

const has = (target: any, field: string) => (target[field] ?? undefined) !== undefined;
const oneValue =
  (allowed: readonly string[], both: boolean): Allow =>
  (value) => {
    const present = allowed.filter((field) => has(map(value), field)).length;
    return present === 1 || (both && present === 2) ? undefined : allowed.join(' or ');
  };
const target = (checked: Allow): Struct =>
  typed(
    'MetricTarget',
    {
      type: exactWords('Utilization', 'Value', 'AverageValue'),
      value: positive,
      averageValue: positive,
      averageUtilization: range(1, 2 ** 31),
    },
    ['type'],
    checked,
  );

const OF_RESOURCES = target(oneValue(['averageUtilization', 'averageValue'], false));
const RESOURCE_NAME = /^(cpu|memory|ephemeral-storage|hugepages-.+|.+\/.+)$/;
const resourceName: Allow = (value, minor) =>
  qualified(value, minor) ?? (RESOURCE_NAME.test(value) ? undefined : 'cpu, memory, or a resource with a prefix');

/** For each metric type, the field of MetricSpec that configures it and the shape of that field. */
const SOURCES: Readonly<Record<string, readonly [field: string, shape: Shape]>> = {
  Resource: ['resource', typed('ResourceMetricSource', { target: OF_RESOURCES }, ['name', 'target'])],
  ContainerResource: [
    'containerResource',
    typed('ContainerResourceMetricSource', { name: resourceName, container: dnsLabel, target: OF_RESOURCES }, [
      'name',
      'container',
      'target',
    ]),
  ],
  Pods: [
    'pods',
    typed('PodsMetricSource', { metric: METRIC, target: target(oneValue(['averageValue'], false)) }, [
      'metric',
      'target',
    ]),
  ],
  Object: [
    'object',
    typed(
      'ObjectMetricSource',
      { describedObject: reference(false), metric: METRIC, target: target(oneValue(['value', 'averageValue'], true)) },
      ['describedObject', 'metric', 'target'],
    ),
  ],
  External: [
    'external',
    typed('ExternalMetricSource', { metric: METRIC, target: target(oneValue(['value', 'averageValue'], false)) }, [
      'metric',
      'target',
    ]),
  ],
};
const source: Allow = (value) => {
  const { type } = map(value);
  if (!Object.hasOwn(SOURCES, type)) return `a type: ${Object.keys(SOURCES).join(', ')}`;
  const [field] = SOURCES[type];
  const present = Object.values(SOURCES)
    .map(([each]) => each)
    .filter((each) => has(map(value), each));
  return present.length === 1 && present[0] === field ? undefined : `only ${field} for type ${type}`;
};

const POLICY = typed(
  'HPAScalingPolicy',
  {
    type: exactWords('Pods', 'Percent'),
    value: range(1, 2 ** 31),
    periodSeconds: range(1, 1800),
  },
  ['type', 'value', 'periodSeconds'],
);
const SCALING = typed('HPAScalingRules', {
  stabilizationWindowSeconds: range(0, 3600),
  selectPolicy: exactWords('Max', 'Min', 'Disabled'),
  policies: {
    each: POLICY,
    all: (value) => (value.length > 0 ? undefined : 'at least one policy, or leave the list out'),
  },
  tolerance: nonNegativeQuantity,
});

/** The first minor version that accepts `minReplicas: 0` (feature gate HPAScaleToZero). */
const TO_ZERO = 37;
/** Metric types that have a value even when no pod is running. */
const WITHOUT_PODS = ['Object', 'External'];

/** Scaling up from zero needs a metric that exists without pods. */
const scalesFromZero = (metrics: unknown) => listOf(metrics).some((each) => WITHOUT_PODS.includes(map(each).type));

const bounds: AllowWhole = (value, minor) => {
  const { minReplicas = 1, maxReplicas, metrics } = map(value);
  if (minor >= TO_ZERO && minReplicas === 0 && !scalesFromZero(metrics)) {
    return {
      path: ['minReplicas'],
      expected: `a number of 1 or more, or add a metric of type ${WITHOUT_PODS.join(' or ')}`,
    };
  }
  return Number.isInteger(maxReplicas) && maxReplicas > 0 && maxReplicas < minReplicas
    ? { path: ['maxReplicas'], expected: `a number that is at least minReplicas, which is ${minReplicas}` }
    : undefined;
};
const COMMON: Readonly<Record<string, ValueCheck>> = {
  scaleTargetRef: SCALED,
  minReplicas: (value, minor) =>
    minor < TO_ZERO && value < 1
      ? `a number of 1 or more, or target Kubernetes 1.${TO_ZERO} or later, which accepts 0`
      : range(0, 2 ** 31)(value, minor),
  maxReplicas: range(1, 2 ** 31),
};
const NEEDS = ['scaleTargetRef', 'maxReplicas'];
const META = metadata(isDnsSubdomain, 'a DNS name in lower case');

export const AUTOSCALER = typed(
  'autoscaling/v2/HorizontalPodAutoscaler',
  {
    metadata: META,
    spec: typed(
      'HorizontalPodAutoscalerSpec',
      {
        ...COMMON,
        metrics: { each: typed('MetricSpec', Object.fromEntries(Object.values(SOURCES)), [], source) },
        behavior: typed('HorizontalPodAutoscalerBehavior', { scaleUp: SCALING, scaleDown: SCALING }),
      },
      NEEDS,
      bounds,
    ),
  },
  ['spec'],
);

/** The autoscaling/v1 form, whose only metric is CPU utilization. */
export const AUTOSCALER_V1 = typed(
  'autoscaling/v1/HorizontalPodAutoscaler',
  {
    metadata: META,
    spec: typed(
      'v1.HorizontalPodAutoscalerSpec',
      { ...COMMON, targetCPUUtilizationPercentage: range(1, 2 ** 31) },
      NEEDS,
      bounds,
    ),
  },
  ['spec'],
);
