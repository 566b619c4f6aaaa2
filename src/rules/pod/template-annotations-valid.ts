import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { isBelow } from '../../model/values/paths';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import { TOLERATION } from '../fields/scheduling';
import { list as listOf } from '../fields/shape';
import { mismatches } from '../fields/walk';
import { ALWAYS, type Rule } from '../rule';

const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP = 'container.seccomp.security.alpha.kubernetes.io/';
const MIRROR = 'kubernetes.io/config.mirror';
const TOLERATIONS = 'scheduler.alpha.kubernetes.io/tolerations';
const TOLERATIONS_SHAPE = listOf(TOLERATION);
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
/** The minor version whose API server compares AppArmor annotations with fields. */
const APP_ARMOR_FIELDS = 30;
/** The first minor version that validates the pod spec in a StatefulSet's template. */
export const VALIDATES_TEMPLATES = 34;

export const templateAnnotationsValid: Rule = {
  id: 'template-annotations-valid',
  severity: 'error',
  title: 'pod annotations that Kubernetes reads name existing containers, have valid values, and agree with the fields',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (ValidatePodSpecificAnnotations, validateSeccompAnnotationsAndFields); v1.36.3 L194, L5355, L5385',
  rejected: ALWAYS,
  dependsOn: [`${CONTAINER}.name`],
  set: (set, report, { minor }) => {
    const annotations = set.spec.template?.metadata?.annotations;
    if (!annotations) return;
    for (const [key, value] of Object.entries(map(annotations))) {
      if (typeof value !== 'string' || !key.includes('kubernetes.io/')) continue;
      const fault = faultOf(set, key, value, minor);
      if (!fault) continue;
      report({
        object: set.object,
        path: ['spec', 'template', 'metadata', 'annotations', key],
        rejected: fault.onlyPods ? minor >= VALIDATES_TEMPLATES : undefined,
        rejectsPods: fault.onlyPods,
        message: explained(
          `annotation ${key} ${fault.message}`,
          fault.onlyPods && minor < VALIDATES_TEMPLATES
            ? 'the pod cannot be created'
            : 'the API server rejects the StatefulSet',
        ),
        fix: fault.fix,
      });
    }
  },
};

interface AnnotationFault {
  readonly message: string;
  readonly fix: string;
  /** Whether versions before 1.34 accept the StatefulSet and only reject its pods. */
  readonly onlyPods?: boolean;
}

function faultOf(set: SetView, key: string, value: string, minor: number): AnnotationFault | undefined {
  if (key === DELETION_COST) {
    // Like the API server, accept leading zeros only after a minus sign.
    const isValid = /^(0|[1-9]\d*|-\d+)$/.test(value) && Number(value) >= -(2 ** 31) && Number(value) < 2 ** 31;
    return isValid
      ? undefined
      : {
          message: `is ${shown(value)}, not a whole number`,
          fix: 'write a whole number in quotes, or remove it, because only a ReplicaSet reads it',
        };
  }
  if (key.startsWith(APP_ARMOR)) return appArmor(set, key.slice(APP_ARMOR.length), value, minor);
  if (key === MIRROR) {
    return text(set.pod.nodeName)
      ? undefined
      : {
          message: 'is set on a pod without nodeName',
          fix: 'remove it, because it is meant for the mirror pods of the kubelet',
        };
  }
  if (key === TOLERATIONS) {
    return areTolerations(value, minor)
      ? undefined
      : { message: `is ${shown(value)}, not a list of tolerations`, fix: 'write the field tolerations instead' };
  }
  if (key !== SECCOMP_POD && !key.startsWith(SECCOMP)) return undefined;
  const file = /^localhost\/(.*)$/.exec(value)?.[1];
  if (file === undefined && !/^(runtime\/default|docker\/default|unconfined)$/.test(value)) {
    return { message: `is ${shown(value)}`, fix: 'write the field seccompProfile instead' };
  }
  if (file !== undefined && !isBelow(file)) {
    return {
      message: `is ${shown(value)}, whose file is outside the kubelet's seccomp directory`,
      fix: 'write localhost/ and a relative path without ".."',
    };
  }
  // The API server ignores a seccomp annotation for a container that does not exist.
  const seccomp = key === SECCOMP_POD ? map(set.pod.securityContext) : contextOf(set, key.slice(SECCOMP.length));
  if (!seccomp) return undefined;
  return differs(seccomp.seccompProfile, value, ['runtime/default', 'docker/default'])
    ? {
        message: `is ${shown(value)}, but the field seccompProfile differs`,
        fix: 'remove the annotation and keep the field',
        onlyPods: true,
      }
    : undefined;
}

/** Whether the legacy tolerations annotation, which the API server still validates, has a valid value. */
function areTolerations(value: string, minor: number): boolean {
  if (value === '') return true;
  let parsed: unknown;
  try {
    parsed = JSON.parse(value);
  } catch {
    return false;
  }
  const isValid = ({ operator, effect, value: of }: Json) =>
    ['', 'Exists', 'Equal'].includes(operator ?? '') &&
    ['', ...EFFECTS].includes(effect ?? '') &&
    !(operator === 'Exists' && of);
  return mismatches(parsed, TOLERATIONS_SHAPE, minor).length === 0 && list(parsed).map(map).every(isValid);
}

function appArmor(set: SetView, container: string, value: string, minor: number): AnnotationFault | undefined {
  if (!named(set, container)) {
    return {
      message: 'names no container of the template',
      fix: 'write the name of a container after the slash, or use the field appArmorProfile',
    };
  }
  if (!/^($|runtime\/default$|unconfined$|localhost\/)/.test(value)) {
    return { message: `is ${shown(value)}`, fix: 'write runtime/default, unconfined or localhost/<profile>' };
  }
  const field = contextOf(set, container)?.appArmorProfile ?? map(set.pod.securityContext).appArmorProfile;
  return minor >= APP_ARMOR_FIELDS && map(set.pod.os).name !== 'windows' && differs(field, value, ['runtime/default'])
    ? {
        message: `is ${shown(value)}, but the field appArmorProfile differs`,
        fix: 'remove the annotation and keep the field',
        onlyPods: true,
      }
    : undefined;
}

/** Whether a seccomp or AppArmor profile field contradicts the value of the equivalent annotation. */
function differs(profile: unknown, value: string, ofRuntime: readonly string[]): boolean {
  const { type, localhostProfile } = map(profile);
  switch (type) {
    case 'Unconfined':
      return value !== 'unconfined';
    case 'RuntimeDefault':
      return !ofRuntime.includes(value);
    case 'Localhost':
      return value !== `localhost/${text(localhostProfile)}`;
    default:
      return false;
  }
}

function named(set: SetView, name: string): Json | undefined {
  return [...set.containers.map(({ container }) => container), ...list(set.pod.ephemeralContainers).map(map)].find(
    (each) => each.name === name,
  );
}

function contextOf(set: SetView, name: string): Json | undefined {
  const found = named(set, name);
  return found && map(found.securityContext);
}
