import { CONTAINER, NO_POD, POD, SECURITY_CONTEXT, among, constraintRule, isFilled, never, repeated } from './rows';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { list, shown, stated } from '../../model/values/json';
import { badLabels } from '../../model/values/label-syntax';
import { isBelow } from '../../model/values/paths';
import { causing } from '../../text/message';
import type { OfValue, FieldContext } from '../fields/constraint';
import { ALWAYS, since } from '../rule';

const MAX_ID = 2147483647;

export const restartPolicyAlways = constraintRule({
  id: 'restart-policy-always',
  title: 'restartPolicy is Always and activeDeadlineSeconds is not set',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L154, L157',
  rejected: ALWAYS,
  effect: 'the API server rejects a StatefulSet whose pods can run to completion',
  rows: [
    {
      field: `${POD}.restartPolicy`,
      anyType: true,
      ...among('', 'Always'),
      fix: 'write restartPolicy: Always, or leave it out; use a Job for work that runs to completion',
      correction: { set: { restartPolicy: 'Always' } },
    },
    { field: `${POD}.activeDeadlineSeconds`, accepts: never, fix: 'remove activeDeadlineSeconds' },
  ],
});

export const containerPresent = constraintRule({
  id: 'container-present',
  title: 'the pod template has a container',
  source: 'kubernetes v1.36.3 pkg/apis/apps/validation/validation.go L214; kubernetes#131790',
  rejected: since(34),
  effect: 'before 1.34 the API server accepts the StatefulSet, but no pod can be created',
  rows: [
    {
      field: `${POD}.containers`,
      required: 'always',
      accepts: isFilled,
      message: (containers) =>
        `the pod template has ${containers === undefined ? 'no' : `${shown(containers)} for`} containers`,
      fix: 'add a container with a name and an image',
    },
  ],
});

const ID = {
  accepts: (id: number) => Number.isInteger(id) && id >= 0 && id <= MAX_ID,
  fix: 'write a user or group id of 0 or more, or leave the field out',
};

export const podSecurityIds = constraintRule({
  id: 'pod-security-ids',
  title: 'user and group ids are whole numbers from 0 to 2147483647',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L4563 (validatePodSpecSecurityContext), L6824 (ValidateSecurityContext); run of v1.28.15',
  rejected: since(34),
  effect: `an id must be from 0 to ${MAX_ID}, so ${NO_POD}`,
  rows: [
    { field: `${SECURITY_CONTEXT}.{runAsUser,runAsGroup}`, ...ID },
    { field: `${POD}.securityContext.fsGroup`, ...ID },
    { field: `${POD}.securityContext.supplementalGroups[]`, anyType: true, ...ID },
  ],
});

const PROFILES = ['RuntimeDefault', 'Unconfined', 'Localhost'];
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const isLocalhost = ({ parent }: FieldContext) => parent.type === 'Localhost';
const isObjectName = (name: string) => name === '' || isDnsSubdomain(name);
const ofToleration: OfValue<string> = (value, { key }) => `${key} of a toleration is ${shown(value)}`;

export const templatePodValid = constraintRule({
  id: 'template-pod-valid',
  title: 'names, enum values and node labels in the pod template are valid',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L3943 (ValidatePodSpec); v1.36.3 pkg/apis/apps/validation/validation.go L214; run of v1.28.15',
  rejected: since(34),
  failsStart: true,
  effect: NO_POD,
  rows: [
    {
      field: `${POD}.nodeSelector`,
      anyType: true,
      faults: (labels) =>
        badLabels(labels).map(({ key, problem }) => ({
          path: [key],
          message: `nodeSelector: ${problem}`,
          fix: 'write the label exactly as it is on the nodes',
        })),
    },
    {
      field: `${POD}.{priorityClassName,runtimeClassName,serviceAccountName,serviceAccount}`,
      // The deprecated `serviceAccount` is only used if `serviceAccountName` is empty.
      when: ({ key, parent }) => key !== 'serviceAccount' || !parent.serviceAccountName,
      accepts: isObjectName,
      message: (name, { key }) => `${key} ${shown(name)} is not a valid object name`,
      fix: 'write lower-case letters, digits, inner hyphens and dots',
    },
    {
      field: `${POD}.schedulerName`,
      accepts: isObjectName,
      // The API server does not validate schedulerName: the pod waits for a scheduler of that name.
      severity: 'warning',
      rejected: false,
      message: (name) => `schedulerName is ${shown(name)}, which is an unlikely name for a scheduler`,
      effect: 'the pods stay Pending without an event',
      fix: 'write the name of a scheduler of the cluster, or leave it out',
    },
    { field: `${POD}.dnsPolicy`, ...among('', 'ClusterFirst', 'ClusterFirstWithHostNet', 'Default', 'None') },
    {
      field: POD,
      faults: ({ dnsPolicy, dnsConfig }) =>
        dnsPolicy !== 'None' || list(dnsConfig?.nameservers).length > 0
          ? []
          : [
              {
                path: ['dnsConfig', 'nameservers'],
                message: 'dnsPolicy is None and dnsConfig lists no nameservers',
                fix: 'list the nameservers, or write dnsPolicy: ClusterFirst',
              },
            ],
    },
    { field: `${POD}.preemptionPolicy`, ...among('', 'PreemptLowerPriority', 'Never') },
    {
      field: `${POD}.ephemeralContainers`,
      accepts: ({ length }) => length === 0,
      message: 'ephemeralContainers are set in a pod template',
      fix: 'remove them, and use kubectl debug to add one to a running pod',
    },
    { field: `${CONTAINER}.imagePullPolicy`, ...among('', 'Always', 'IfNotPresent', 'Never') },
    { field: `${CONTAINER}.terminationMessagePolicy`, ...among('', 'File', 'FallbackToLogsOnError') },
    { field: `${POD}.securityContext.fsGroupChangePolicy`, ...among('', 'OnRootMismatch', 'Always') },
    {
      field: `${SECURITY_CONTEXT}.seccompProfile.type`,
      required: true,
      ...among(...PROFILES),
      message: (type) => `type of the seccomp profile is ${stated(type)}`,
      fix: `write ${PROFILES.join(', ')}`,
    },
    {
      field: `${SECURITY_CONTEXT}.seccompProfile.localhostProfile`,
      when: isLocalhost,
      required: true,
      accepts: isFilled,
      message: 'a seccomp profile of type Localhost names no file',
      fix: 'write localhostProfile, relative to the seccomp directory of the kubelet',
    },
    {
      field: `${SECURITY_CONTEXT}.seccompProfile.localhostProfile`,
      when: isLocalhost,
      accepts: isBelow,
      fix: 'write a path relative to the seccomp directory of the kubelet, without ".."',
    },
    {
      field: `${SECURITY_CONTEXT}.seccompProfile.localhostProfile`,
      when: (at) => PROFILES.includes(at.parent.type) && !isLocalhost(at),
      accepts: (file) => file === '',
      message: (_, { parent }) => `localhostProfile is set together with type ${parent.type}`,
      fix: 'remove it, or write type: Localhost',
    },
    { field: `${POD}.tolerations[].operator`, ...among('', 'Exists', 'Equal'), message: ofToleration },
    {
      field: `${POD}.tolerations[].value`,
      accepts: (value, { parent }) => value === '' || parent.operator !== 'Exists',
      message: (value) => `a toleration with operator Exists has the value ${shown(value)}`,
      fix: 'remove the value, or write operator: Equal',
    },
    {
      field: `${POD}.tolerations[].effect`,
      ...among('', ...EFFECTS),
      message: ofToleration,
      fix: `write ${EFFECTS.join(', ')}, or leave it out to match all effects`,
    },
  ],
});

export const templateNodeName = constraintRule({
  id: 'template-node-name',
  title: 'the pod template does not set nodeName',
  source:
    'accepted by 1.28.15 and 1.36.3; kubernetes.io/docs/concepts/storage/storage-classes (WaitForFirstConsumer and nodeName)',
  failsStart: true,
  rows: [
    {
      field: `${POD}.nodeName`,
      isUnproven: ALWAYS,
      faults: (name) =>
        name === ''
          ? []
          : [
              {
                rejected: !isDnsSubdomain(name) && since(34),
                message: causing(
                  `nodeName is ${shown(name)}`,
                  'every pod bypasses the scheduler and runs on this node, so PVCs of a StorageClass with WaitForFirstConsumer stay Pending, and all pods go down if the node fails',
                ),
                fix: `remove nodeName; to choose nodes, use nodeSelector, for example kubernetes.io/hostname: ${name}`,
              },
            ],
    },
    {
      field: `${POD}.schedulingGates`,
      accepts: (gates, { parent }) => gates.length === 0 || !parent.nodeName,
      // Repeated gates make the StatefulSet itself invalid, and this finding must not take the place of that one.
      when: ({ parent }) => repeated(list(parent.schedulingGates).map((gate) => gate?.name)).length === 0,
      // The API server checks this only in pods, not in pod templates.
      rejectsPods: true,
      message: 'schedulingGates is set together with nodeName',
      effect: NO_POD,
      fix: 'remove nodeName, because only the scheduler can wait for the gates',
    },
  ],
});

/** The minor version from which `hostnameOverride` has an effect by default. */
const OVERRIDE = 35;

export const templateHostnameOverride = constraintRule({
  id: 'template-hostname-override',
  title: 'the pod template sets no hostnameOverride',
  source: 'kubernetes v1.36.3 pkg/kubelet/kubelet_pods.go L583, gate HostnameOverride',
  effect: 'every pod gets this same host name, without a domain, so no pod can find its ordinal in it',
  rows: [
    {
      field: `${POD}.hostnameOverride`,
      isUnproven: ALWAYS,
      faults: (name, { parent: pod }, minor) => [
        {
          severity: minor >= OVERRIDE ? 'error' : 'warning',
          rejected:
            (pod.setHostnameAsFQDN === true || pod.hostNetwork === true || name.length > 64 || !isDnsSubdomain(name)) &&
            since(OVERRIDE),
          message: `hostnameOverride is ${shown(name)}${minor >= OVERRIDE ? '' : `, which has no effect before Kubernetes 1.${OVERRIDE} but takes effect when you upgrade`}`,
          fix: 'remove hostnameOverride',
        },
      ],
    },
  ],
});
