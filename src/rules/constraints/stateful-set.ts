import { NO_SET, SPEC, among, constraintRule, isNotNegative, toOneOf } from './rows';
import { isDnsLabel, labelFault } from '../../model/identity/dns-names';
import { MAX_LABEL, MAX_SET_NAME } from '../../model/identity/names';
import { MAX_UNAVAILABLE, RECREATE } from '../../model/objects/disruption/update-order';
import { isMaxUnavailable, rolls } from '../../model/objects/disruption/update-strategy';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { ALWAYS, since } from '../rule';
import { BY_RECREATING } from '../safe-fixes';

export const stsNameDnsLabel = constraintRule({
  id: 'sts-name-dns-label',
  title: 'a StatefulSet name is a DNS label: lower case, no dots, at most 63 characters',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L39',
  rejected: ALWAYS,
  rows: [
    {
      field: 'StatefulSet.metadata.name',
      required: 'always',
      anyType: true,
      when: ({ parent }) => Boolean(parent.name) || !text(parent.generateName),
      accepts: (name) => isDnsLabel(text(name) ?? ''),
      message: (name) => (name === undefined ? 'name is not set' : `${shown(name)} ${labelFault(text(name) ?? '')}`),
      effect: `${NO_SET}, because the name must be usable in the host names of its pods`,
      fix: 'use lower-case letters, digits and inner hyphens before the first apply, because a StatefulSet cannot be renamed',
    },
  ],
});

export const stsNameMax52 = constraintRule({
  id: 'sts-name-max-52',
  title: `a StatefulSet name has at most ${MAX_SET_NAME} characters`,
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L506; kubernetes#64023',
  rows: [
    {
      field: 'StatefulSet.metadata.name',
      accepts: ({ length }) => length <= MAX_SET_NAME || length > MAX_LABEL,
      rejectsPods: true,
      message: (name) => `"${name}" has ${name.length} characters`,
      effect:
        'every pod gets the label controller-revision-hash, which is this name plus up to 11 characters. ' +
        'A label value can have at most 63, so the API server accepts the StatefulSet but the controller creates no pods (or stops creating them after the next image change)',
      fix: (name) =>
        `shorten the name by ${name.length - MAX_SET_NAME} or more characters before the first apply, because a StatefulSet cannot be renamed`,
    },
  ],
});

export const serviceNameLabel = constraintRule({
  id: 'service-name-label',
  title: 'spec.serviceName is a bare Service name, not a domain name',
  source: 'kubernetes v1.36.3 pkg/apis/apps/validation/validation.go L175; kubernetes#130233',
  rejected: since(33),
  rows: [
    {
      field: `${SPEC}.serviceName`,
      accepts: (name) => name === '' || isDnsLabel(name),
      message: (name) => `${shown(name)} ${labelFault(name)}`,
      effect:
        'it becomes the subdomain of every pod, so Kubernetes 1.33 and later reject the StatefulSet, ' +
        'and earlier versions create the PVCs of the first pod but never the pod',
      fix: (name) =>
        `write only the name of the headless Service, for example ${shown(name.split('.')[0].toLowerCase().slice(0, MAX_LABEL))}; ` +
        `the field is immutable, so an existing StatefulSet has to be deleted and created again; ${BEFORE_DELETING}`,
    },
  ],
});

export const ordinalsNonnegative = constraintRule({
  id: 'ordinals-nonnegative',
  title: 'replicas and ordinals.start are not negative',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L133',
  rejected: ALWAYS,
  effect: 'the API server rejects a negative number',
  rows: [
    { field: `${SPEC}.replicas`, accepts: isNotNegative, fix: 'set replicas to 0 or more' },
    {
      field: `${SPEC}.ordinals.start`,
      accepts: isNotNegative,
      message: (start) => `ordinals.start is ${start}`,
      fix: 'set ordinals.start to 0 or more',
    },
  ],
});

export const podManagementPolicyValid = constraintRule({
  id: 'pod-management-policy-valid',
  title: 'podManagementPolicy is OrderedReady or Parallel',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L99',
  rejected: ALWAYS,
  effect: 'the API server accepts only OrderedReady and Parallel',
  rows: [
    {
      field: `${SPEC}.podManagementPolicy`,
      anyType: true,
      ...among('', 'OrderedReady', 'Parallel'),
      fix: 'write podManagementPolicy: OrderedReady (one pod after the other) or Parallel (all at once)',
      correction: toOneOf('OrderedReady', 'Parallel'),
    },
  ],
});

export const minReadySecondsNonnegative = constraintRule({
  id: 'min-ready-seconds-nonnegative',
  title: 'minReadySeconds is 0 or more',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go',
  rejected: ALWAYS,
  effect: 'the API server rejects a negative number',
  rows: [
    {
      field: `${SPEC}.minReadySeconds`,
      accepts: isNotNegative,
      fix: 'write 0 or a number of seconds, or leave the field out',
    },
  ],
});

export const revisionHistoryNonnegative = constraintRule({
  id: 'revision-history-nonnegative',
  title: 'revisionHistoryLimit is 0 or more',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_control.go L198-L202; kubernetes#129018',
  rows: [
    {
      field: `${SPEC}.revisionHistoryLimit`,
      isUnproven: since(33),
      accepts: isNotNegative,
      message: (limit, _, minor) =>
        explained(
          `revisionHistoryLimit is ${limit}`,
          minor < 33
            ? 'a single such StatefulSet crashes the kube-controller-manager of the whole cluster, in 1.28 and in later versions without the fix'
            : 'every revision is kept forever',
        ),
      fix: `write revisionHistoryLimit: 10, or leave it out; before Kubernetes 1.33, ${BY_RECREATING}`,
      correction: { set: { revisionHistoryLimit: 10 } },
    },
  ],
});

const strategiesOf = (minor: number) => ['RollingUpdate', 'OnDelete', ...(minor < RECREATE ? [] : ['Recreate'])];

export const updateStrategyValid = constraintRule({
  id: 'update-strategy-valid',
  title: 'the update strategy exists in your version of Kubernetes, and only RollingUpdate has parameters',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L112, L122; v1.38.0-rc.0 L160',
  rejected: ALWAYS,
  effect: 'the API server rejects it',
  rows: [
    {
      field: `${SPEC}.updateStrategy.type`,
      anyType: true,
      accepts: (type, _, minor) => type === '' || strategiesOf(minor).includes(type),
      message: (type, _, minor) =>
        type === 'Recreate'
          ? `type is Recreate, which a StatefulSet can have only from Kubernetes 1.${RECREATE} on`
          : `type is ${shown(type)}, which is neither ${strategiesOf(minor).join(' nor ')}`,
      fix: (type) =>
        type === 'Recreate'
          ? `write type: RollingUpdate, or target Kubernetes 1.${RECREATE} or later`
          : 'write type: RollingUpdate or type: OnDelete',
      correction: (type, at, minor) => toOneOf(...strategiesOf(minor))(type, at, minor),
    },
    {
      field: `${SPEC}.updateStrategy.rollingUpdate`,
      accepts: (_, { parent }) => parent.type !== 'OnDelete' && parent.type !== 'Recreate',
      message: (_, { parent }) => `rollingUpdate is set together with type: ${parent.type}`,
      fix: 'remove rollingUpdate, or write type: RollingUpdate',
    },
    {
      field: `${SPEC}.updateStrategy.rollingUpdate.partition`,
      when: ({ set }) => rolls(set!),
      accepts: isNotNegative,
      message: (partition) => `partition is ${partition}, which is negative`,
      fix: 'write 0, which updates every pod, or leave the field out',
    },
  ],
});

export const maxUnavailableValid = constraintRule({
  id: 'max-unavailable-valid',
  title: 'maxUnavailable of a rolling update is a positive integer, or a percentage from 1% to 100%',
  source:
    'kubernetes v1.36.3 pkg/apis/apps/validation/validation.go L507-L514; run of v1.28.15 (0 is accepted and dropped) and of v1.37.3 (refused)',
  rejected: since(MAX_UNAVAILABLE),
  rows: [
    {
      field: `${SPEC}.updateStrategy.rollingUpdate.maxUnavailable`,
      when: ({ set }) => rolls(set!),
      accepts: isMaxUnavailable,
      message: (value, _, minor) =>
        explained(
          `maxUnavailable is ${shown(value)}`,
          minor < MAX_UNAVAILABLE
            ? 'the API server rejects the StatefulSet if the feature gate MaxUnavailableStatefulSet is on, and otherwise drops the field'
            : NO_SET,
        ),
      fix: 'write a positive whole number or a percentage from 1% to 100%, or leave it out; to turn off automatic updates, use type: OnDelete',
    },
  ],
});

export const pvcRetentionValues = constraintRule({
  id: 'pvc-retention-values',
  title: 'whenDeleted and whenScaled are Retain or Delete',
  source: 'kubernetes v1.28.15 pkg/apis/apps/validation/validation.go L70',
  rejected: ALWAYS,
  rows: [
    {
      field: `${SPEC}.persistentVolumeClaimRetentionPolicy.{whenDeleted,whenScaled}`,
      anyType: true,
      ...among('', 'Retain', 'Delete'),
      message: (value, { key }) => `${key} is ${shown(value)}, which the API server rejects`,
      fix: (value, { key }) => `write ${key}: ${text(value)?.toLowerCase() === 'delete' ? 'Delete' : 'Retain'}`,
      correction: toOneOf('Retain', 'Delete'),
    },
  ],
});
