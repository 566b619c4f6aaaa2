import { CONTAINER, NO_POD, POD, among, constraintRule, containerAt, isFilled, podOf, repeated } from './rows';
import { isDnsLabel } from '../../model/identity/dns-names';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { PROTOCOLS, isPortName, isPortNumber } from '../../model/values/ports';
import { parseQuantity } from '../../model/values/quantity';
import { causing } from '../../text/message';
import type { Fault, OfValue, FieldContext } from '../fields/constraint';
import { SIDECARS } from '../fields/container';
import { since } from '../rule';

function repeatedNames({ containers, initContainers }: Json): Fault[] {
  const main = list(containers).length;
  const names = [...list(containers), ...list(initContainers)].map((container) => text(container?.name) ?? '');
  return repeated(names)
    .filter((i) => isDnsLabel(names[i]))
    .map((i) => ({
      path: i < main ? ['containers', i, 'name'] : ['initContainers', i - main, 'name'],
      message: `two containers are named ${shown(names[i])}`,
      fix: 'rename one of them; names must be unique across containers and initContainers',
    }));
}

export const containerNameValid = constraintRule({
  id: 'container-name-valid',
  title: 'container names are DNS labels and are unique across containers and initContainers',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (validateContainers, validateInitContainers)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${CONTAINER}.name`,
      required: true,
      accepts: isDnsLabel,
      message: (name) =>
        name === undefined ? 'a container has no name' : `container name ${shown(name)} is not a DNS label`,
      fix: 'use at most 63 lower-case letters, digits and "-"',
    },
    { field: POD, faults: repeatedNames },
  ],
});

export const containerImagePresent = constraintRule({
  id: 'container-image-present',
  title: 'every container has an image',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateContainerCommon, validateContainersOnlyForPod)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${CONTAINER}.image`,
      required: true,
      accepts: isFilled,
      message: (_, at) => `${containerAt(at)} has no image`,
      fix: 'write the image with its tag',
    },
    {
      field: `${CONTAINER}.image`,
      accepts: (image) => image === image.trim(),
      // The API server checks for whitespace around the image only in pods, not in pod templates.
      rejected: false,
      rejectsPods: true,
      message: (image, at) => `${containerAt(at)} has the image ${shown(image)}`,
      fix: (image) => (image.trim() === '' ? 'write the image with its tag' : `write image: ${image.trim()}`),
      correction: (image) => (image.trim() === '' ? undefined : { set: { image: image.trim() } }),
    },
  ],
});

const PORT = `${CONTAINER}.ports[]`;

export const containerPortValid = constraintRule({
  id: 'container-port-valid',
  title:
    'container ports have numbers from 1 to 65535, known protocols, and valid names that are unique in the container',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (validateContainerPorts)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${PORT}.containerPort`,
      required: true,
      anyType: true,
      accepts: isPortNumber,
      message: (port, at) =>
        `${port === undefined ? 'a port has no containerPort' : `containerPort ${shown(port)} is not a port number`} in ${containerAt(at)}`,
      fix: 'write a number from 1 to 65535, without quotes',
    },
    {
      field: `${PORT}.hostPort`,
      anyType: true,
      accepts: (port) => !port || isPortNumber(port),
      message: (port, at) => `hostPort ${shown(port)} is not a port number in ${containerAt(at)}`,
      fix: 'write a number from 1 to 65535, or leave it out',
    },
    {
      field: `${POD}.containers[].ports[].hostPort`,
      when: (at) => podOf(at).hostNetwork === true,
      accepts: (port, { parent }) => port === 0 || port === parent.containerPort,
      message: (port, at) =>
        `hostPort ${port} differs from containerPort ${shown(at.parent.containerPort)} in ${containerAt(at)}, and the pod uses the host network`,
      fix: 'write the same number, or leave it out',
    },
    {
      field: `${PORT}.protocol`,
      ...among('', ...PROTOCOLS),
      message: (protocol, at) => `protocol ${shown(protocol)} is unknown in ${containerAt(at)}`,
      fix: `write ${PROTOCOLS.join(', ')} or leave it out, which means TCP`,
    },
    {
      field: `${PORT}.name`,
      accepts: (name) => name === '' || isPortName(name),
      message: (name, at) => `port name ${shown(name)} is not valid in ${containerAt(at)}`,
      fix: 'use at most 15 lower-case letters, digits and single "-", with at least one letter',
    },
    {
      field: `${CONTAINER}.ports`,
      faults: (ports: Json[], at) =>
        repeated(ports.map((port) => text(port?.name)))
          .filter((i) => isPortName(ports[i].name))
          .map((i) => ({
            path: [i, 'name'],
            message: `two ports are named ${shown(ports[i].name)} in ${containerAt(at)}`,
            fix: 'give each port a unique name',
          })),
    },
  ],
});

function quantityFaults(amounts: Json, at: FieldContext): Fault[] {
  return Object.keys(map(amounts)).flatMap((resource) => {
    const value = amounts[resource];
    const fault = (what: string, effect: string, fix: string) => ({
      path: [resource],
      message: causing(`${resource} ${what} in ${containerAt(at)}`, effect),
      fix,
    });
    // The API server reads null as 0.
    const amount = value === null ? 0 : parseQuantity(value);
    if (amount === undefined) {
      return fault(
        `${shown(value)} is not a quantity`,
        'the StatefulSet cannot be applied',
        'write a quantity such as 500m, 2 or 512Mi',
      );
    }
    if (amount < 0) return fault(`${shown(value)} is negative`, NO_POD, 'write zero or more');
    const written = at.key === 'requests' ? map(at.parent.limits)[resource] : undefined;
    const limit = written === null ? 0 : written;
    if (amount <= (parseQuantity(limit) ?? Infinity)) return [];
    return fault(
      `request ${shown(value)} is above the limit ${shown(limit)}`,
      NO_POD,
      `lower the request to ${shown(limit)}, or raise the limit to ${shown(value)}`,
    );
  });
}

export const quantityValid = constraintRule({
  id: 'quantity-valid',
  title: 'requests and limits are non-negative quantities, and no request is above its limit',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (ValidateContainerResourceRequirements); apimachinery pkg/api/resource/quantity.go',
  rejected: since(34),
  rows: [{ field: `${CONTAINER}.resources.{requests,limits}`, anyType: true, faults: quantityFaults }],
});

/**
 * The minor version that drops restart policies other than Always unless the alpha gate ContainerRestartRules is on.
 */
const RULES_MINOR = 34;
/** The minor version from which an init container may have every restart policy. */
const EVERY_MINOR = 35;

const INIT_POLICY = `${POD}.initContainers[].restartPolicy`;
const policyAt = (policy: string, at: FieldContext) => `restartPolicy ${shown(policy)} is set on ${containerAt(at)}`;
const dropped =
  (effect: string): OfValue<string> =>
  (policy, at, minor) =>
    `${policyAt(policy, at)}; Kubernetes 1.${minor} silently drops the field, ${effect}`;

export const sidecarMinVersion = constraintRule({
  id: 'sidecar-min-version',
  title: `the restartPolicy of an init container is supported by your version: Always from Kubernetes 1.${SIDECARS} on, others from 1.${EVERY_MINOR} on`,
  source:
    'kubernetes v1.28.15 and v1.34.12 pkg/features/kube_features.go (SidecarContainers, ContainerRestartRules), pkg/api/pod/util.go (dropDisabledFields, dropContainerRestartRules); ' +
    'v1.31.14 pkg/apis/core/validation/validation.go L3122 (validateInitContainerRestartPolicy); run of v1.28.15 and v1.36.3',
  rows: [
    {
      field: INIT_POLICY,
      accepts: (policy, _, minor) => policy !== 'Always' || minor >= SIDECARS,
      message: dropped('so the pod waits forever for this container to exit'),
      fix: `move the container to containers, or target Kubernetes 1.${SIDECARS} or later`,
    },
    {
      field: INIT_POLICY,
      when: (_, minor) => minor < SIDECARS || minor === RULES_MINOR,
      ...among('Always'),
      severity: 'warning',
      message: dropped('so this is an ordinary init container'),
      fix: `remove it, or target Kubernetes 1.${EVERY_MINOR} or later`,
    },
    {
      field: INIT_POLICY,
      when: (_, minor) => minor >= SIDECARS && minor < RULES_MINOR,
      ...among('Always'),
      message: policyAt,
      effect: `before 1.${RULES_MINOR} an init container accepts only Always, so ${NO_POD}`,
      fix: 'write restartPolicy: Always for a sidecar, or remove it',
    },
  ],
});
