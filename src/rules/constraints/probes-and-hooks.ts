import {
  CONTAINER,
  NO_POD,
  PROBE,
  constraintRule,
  containerAt,
  entryOf,
  isInit,
  isNotNegative,
  podOf,
  setFields,
} from './rows';
import { HANDLERS } from '../../model/objects/containers/probes';
import { type Json, integer, shown } from '../../model/values/json';
import { isPortName, isPortNumber, portNames } from '../../model/values/ports';
import type { OfValue, FieldContext, ValueRow } from '../fields/constraint';
import { SIDECARS } from '../fields/container';
import { since } from '../rule';

/** Main containers and sidecars; only they can have probes and hooks. */
const keepsRunning = (at: FieldContext, minor: number) =>
  !isInit(at) || (minor >= SIDECARS && entryOf(at).restartPolicy === 'Always');
const probeAt = (at: FieldContext) => `${at.path[5]} of ${containerAt(at)}`;
const hasNumber: OfValue<string> = (value, at) => `${probeAt(at)} has ${at.key} ${shown(value)}`;

/**
 * Whether a probe may use this port name. An invalid name that the container declares is reported on the port instead,
 * unless it has no letter and so is a quoted number.
 */
const isProbedName = (port: string, at: FieldContext) =>
  isPortName(port) || (portNames(entryOf(at)).includes(port) && /[A-Za-z]/.test(port));

const PORT: Omit<ValueRow, 'field' | 'accepts' | 'fix'> = {
  required: true,
  when: (at, minor) => keepsRunning(at, minor) && setFields(entryOf(at)[at.path[5]], HANDLERS).length === 1,
  message: (port, at) => `${probeAt(at)} has ${port === undefined ? 'no port' : `the port ${shown(port)}`}`,
};
/** The constraint on a probe's numeric fields. Zero is valid, and selects the default. */
const COUNT = {
  when: keepsRunning,
  accepts: isNotNegative,
  message: hasNumber,
  fix: 'write a whole number of 1 or more',
};

export const probeFieldsValid = constraintRule({
  id: 'probe-fields-valid',
  title:
    'a probe has one handler, a valid port and no negative number, and is not on an init container other than a sidecar',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (validateProbe, validateInitContainers)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: PROBE,
      accepts: (_, at, minor) => keepsRunning(at, minor),
      message: (_, at) => `${probeAt(at)} is set on an init container`,
      fix: `remove it, or make the container a sidecar with restartPolicy: Always, on Kubernetes 1.${SIDECARS} or later`,
    },
    {
      field: PROBE,
      accepts: (probe) => setFields(probe, HANDLERS).length === 1,
      message: (probe, at) => {
        const handlers = setFields(probe, HANDLERS).join(' and ');
        return `${probeAt(at)} has ${handlers ? `the handlers ${handlers}` : 'no handler'}`;
      },
      fix: `write exactly one of ${HANDLERS.join(', ')}`,
    },
    {
      field: `${PROBE}.{httpGet,tcpSocket}.port`,
      ...PORT,
      accepts: (port, at) => (typeof port === 'string' ? isProbedName(port, at) : isPortNumber(port)),
      fix: 'write the number of the port without quotes, or its name',
    },
    { field: `${PROBE}.grpc.port`, ...PORT, anyType: true, accepts: isPortNumber, fix: 'write the number of the port' },
    { field: `${PROBE}.initialDelaySeconds`, ...COUNT, fix: 'write a whole number of 0 or more' },
    { field: `${PROBE}.{timeoutSeconds,periodSeconds,failureThreshold}`, ...COUNT },
    { field: `${CONTAINER}.readinessProbe.successThreshold`, ...COUNT },
  ],
});

export const livenessSuccessThreshold = constraintRule({
  id: 'liveness-success-threshold',
  title: 'successThreshold of a liveness or startup probe is 1',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (validateLivenessProbe), run on 1.28.15 and 1.36.3',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${CONTAINER}.{startupProbe,livenessProbe}.successThreshold`,
      when: (at) => keepsRunning(at, SIDECARS),
      // Zero stands for the default, which is 1.
      accepts: (threshold) => threshold === 0 || threshold === 1,
      message: hasNumber,
      fix: 'write successThreshold: 1, or leave it out',
      correction: { set: { successThreshold: 1 } },
    },
  ],
});

const HOOK = `${CONTAINER}.lifecycle.{postStart,preStop}`;
/** The first minor version that supports the `sleep` handler; older ones drop it. */
const SLEEP = 30;

const hookAt = (at: FieldContext) => `${at.key} of ${containerAt(at)}`;
const gracePeriod = (at: FieldContext) => integer(podOf(at).terminationGracePeriodSeconds) ?? 30;

/**
 * The handlers of a hook that this version does not drop. A preStop hook with only `sleep` counts in every version,
 * because `pre-stop-within-grace` reports it and suggests a replacement.
 */
function handlersOf(hook: Json, { key }: FieldContext, minor: number): string[] {
  const handlers = setFields(hook, ['exec', 'httpGet', 'tcpSocket', 'sleep']);
  return minor < SLEEP && (key === 'postStart' || handlers.length > 1)
    ? handlers.filter((name) => name !== 'sleep')
    : handlers;
}

export const lifecycleValid = constraintRule({
  id: 'lifecycle-valid',
  title: 'a lifecycle hook has one handler, and is not on an init container other than a sidecar',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateHandler, validateLifecycle, validateInitContainers)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: HOOK,
      accepts: (_, at, minor) => keepsRunning(at, minor),
      message: (_, at) => `${hookAt(at)} is set on an init container`,
      fix: (_hook, _at, minor) =>
        `remove it, or ${minor < SIDECARS ? `target Kubernetes 1.${SIDECARS} or later` : 'make the container a sidecar with restartPolicy: Always'}`,
    },
    {
      field: HOOK,
      accepts: (hook, at, minor) => handlersOf(hook, at, minor).length === 1,
      message: (hook, at, minor) => {
        const handlers = handlersOf(hook, at, minor).join(' and ');
        return `${hookAt(at)} has ${handlers ? `the handlers ${handlers}` : `no known handler (${Object.keys(hook).join(', ') || 'empty'})`}`;
      },
      fix: 'write one of exec, httpGet and sleep',
    },
    {
      field: `${CONTAINER}.lifecycle.postStart`,
      accepts: ({ sleep }, at) =>
        typeof sleep?.seconds !== 'number' || (sleep.seconds >= 0 && sleep.seconds <= gracePeriod(at)),
      message: ({ sleep }, at) =>
        `${hookAt(at)} sleeps ${sleep.seconds} seconds, more than the ${gracePeriod(at)} seconds that the pod has to stop`,
      fix: 'shorten the sleep, or raise terminationGracePeriodSeconds',
    },
  ],
});
