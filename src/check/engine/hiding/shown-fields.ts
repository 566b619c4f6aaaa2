// What a report may show if values are hidden. Everything that this file does not list is hidden.
import { OUTLIVES_APP, POD_INDEX_LABEL, QUORUM } from '../../../model/identity/labels';
import { classNames, directoryNames } from '../../../model/values/server-words';

/**
 * What a string field holds.
 *
 * - `name`, `image`, `quantity`: shown if the string has that form. YAML joins a stray line to the value above it.
 * - `label`: shown if it consists of the names of objects.
 * - `path`: each part is shown if it is a name or a well-known directory.
 * - `choice`: shown if it is one of the words that Kubernetes or this library defines.
 * - `value`: never shown.
 */
export type Content = 'name' | 'image' | 'quantity' | 'label' | 'path' | 'choice' | 'value';

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Fields by their content. A field is written as `name`, or as `Type.name` if the type matters. See `KNOWN`. */
const FIELDS: Readonly<Partial<Record<Content, string>>> = {
  name: `
    apiVersion apiGroup kind name namespace generateName serviceName serviceAccount serviceAccountName secretName claimName
    volumeName containerName storageClassName volumeAttributesClassName priorityClassName runtimeClassName schedulerName
    key topologyKey matchLabelKeys port targetPort`,
  image: 'Container.image EphemeralContainer.image',
  label: `
    labels matchLabels ServiceSpec.selector nodeSelector LabelSelectorRequirement.values NodeSelectorRequirement.values`,
  path: 'mountPath subPath devicePath workingDir KeyToPath.path HostPathVolumeSource.path',
  quantity: 'limits requests sizeLimit maxUnavailable minAvailable',
  value: 'args command data stringData binaryData EnvVar.value HTTPHeader.value',
};

const CONTENTS = new Map(
  Object.entries(FIELDS).flatMap(([content, fields]) => words(fields).map((field) => [field, content as Content])),
);

/** @param type the type that has the field, such as `Container` */
export function contentOf(type: string, field: string): Content {
  return CONTENTS.get(`${type}.${field}`) ?? CONTENTS.get(field) ?? 'choice';
}

export const NAME = /^[\w./-]{1,253}$/;
/** An image reference. It has no room for the `user:password@` of a URL. */
export const IMAGE = /^(?:[\w.-]+:\d{1,5}\/)?[a-z\d][a-z\d._/-]*(?::\w[\w.-]*)?(?:@sha256:[\da-f]{64})?$/;
/** One of our annotations that count pods or copies, as `key=value`. */
export const OWN_COUNT = /^cdk8s-stateful\.dev\/(?:copies=|replicas=\d{1,4}-|bootstrap=together, )\d{1,4}$/;
export const QUANTITY = /^\d{1,12}(?:\.\d{1,3})?(?:[KMGTPE]i|[mkMGTPE%])?$/;

export const CHOICES: ReadonlySet<string> = new Set([
  ...words(`
    OrderedReady Parallel RollingUpdate OnDelete Retain Delete Always IfNotPresent Never OnFailure OnRootMismatch
    ReadWriteOnce ReadWriteOncePod ReadWriteMany ReadOnlyMany Filesystem Block Immediate WaitForFirstConsumer Memory
    ClusterIP NodePort LoadBalancer ExternalName None Cluster Local ClientIP TCP UDP SCTP HTTP HTTPS Ingress Egress
    IPv4 IPv6 SingleStack PreferDualStack RequireDualStack ClusterFirst ClusterFirstWithHostNet Default
    In NotIn Exists DoesNotExist Equal NoSchedule PreferNoSchedule NoExecute DoNotSchedule ScheduleAnyway
    IfHealthyBudget AlwaysAllow RuntimeDefault Unconfined Localhost ALL Opaque File FallbackToLogsOnError
    metadata.name metadata.namespace spec.nodeName status.podIP status.hostIP privileged baseline restricted
    true false cdk8s Helm ${QUORUM} metadata.labels['${POD_INDEX_LABEL}']`),
  ...Object.values(OUTLIVES_APP),
  ...classNames(),
]);

export const DIRECTORIES: ReadonlySet<string> = new Set([
  ...words(
    '. .. bin bitnami conf config data dev etc home lib local log logs mnt opt run scripts share srv tmp usr var',
  ),
  ...directoryNames(),
]);

/** For workloads that the API description lacks, the types of the fields that they share with a StatefulSet. */
const POD_TEMPLATE = { 'spec.template': 'PodTemplateSpec', 'spec.selector': 'LabelSelector' };
export const TYPES_IN_WORKLOADS: ReadonlyMap<unknown, Readonly<Record<string, string>>> = new Map<
  unknown,
  Record<string, string>
>([
  ['Deployment', POD_TEMPLATE],
  ['DaemonSet', POD_TEMPLATE],
  ['ReplicaSet', POD_TEMPLATE],
  ['Job', POD_TEMPLATE],
  ['CronJob', { 'spec.jobTemplate.spec.template': 'PodTemplateSpec' }],
  ['Pod', { spec: 'PodSpec' }],
]);
