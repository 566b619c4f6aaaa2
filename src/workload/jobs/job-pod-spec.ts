import { compact, nonEmpty } from '../values/compact';
import type * as kube from '../values/kubernetes';

/** The pod of a Job, as far as the Job declares it. A container without an image gets that of the members. */
export type JobPod = Pick<
  kube.PodSpec,
  | 'containers'
  | 'initContainers'
  | 'volumes'
  | 'serviceAccountName'
  | 'automountServiceAccountToken'
  | 'priorityClassName'
>;

/**
 * Completes the pod of a Job with the user, the security settings, the pull secrets and the nodes of the members.
 * Their spread constraints and affinities to other pods are left out, because those could leave no node for the Job.
 */
export function jobPodSpec(
  own: JobPod,
  members: kube.PodSpec,
  podAffinity?: kube.Affinity['podAffinity'],
): kube.PodSpec {
  const [server] = members.containers;
  const { nodeAffinity } = members.affinity ?? {};
  return {
    containers: own.containers.map((container) => completed(container, server)),
    initContainers: nonEmpty(own.initContainers?.map((container) => completed(container, server)) ?? []),
    volumes: nonEmpty(own.volumes ?? []),
    // The kubelet retries in the same pod, so the attempts before the server is up leave no failed pods behind.
    restartPolicy: 'OnFailure',
    serviceAccountName: own.serviceAccountName ?? members.serviceAccountName,
    automountServiceAccountToken: own.automountServiceAccountToken ?? members.automountServiceAccountToken,
    priorityClassName: own.priorityClassName ?? members.priorityClassName,
    securityContext: members.securityContext,
    runtimeClassName: members.runtimeClassName,
    imagePullSecrets: members.imagePullSecrets,
    enableServiceLinks: members.enableServiceLinks,
    schedulerName: members.schedulerName,
    nodeName: members.nodeName,
    nodeSelector: members.nodeSelector,
    tolerations: members.tolerations,
    affinity: (nodeAffinity ?? podAffinity) && { nodeAffinity, podAffinity },
    dnsPolicy: members.dnsPolicy,
    dnsConfig: members.dnsConfig,
    hostAliases: members.hostAliases,
  };
}

function completed(container: kube.Container, server: kube.Container): kube.Container {
  const { image, imagePullPolicy } = container.image ? container : server;
  const securityContext = {
    ...server.securityContext,
    ...container.securityContext,
    // Adding a capability still drops those that the server drops.
    capabilities: compact({ ...server.securityContext?.capabilities, ...container.securityContext?.capabilities }),
  };
  // The API server rejects a privileged container with `allowPrivilegeEscalation: false`.
  if (container.securityContext?.privileged) {
    securityContext.allowPrivilegeEscalation = container.securityContext.allowPrivilegeEscalation;
  }
  return { ...container, image, imagePullPolicy, securityContext: compact(securityContext) };
}

export type SourceKind = 'ConfigMap' | 'Secret' | 'PersistentVolumeClaim';

/** The names of the objects that a pod mounts or reads variables from. */
export function sourcesOf(pod: JobPod): Record<SourceKind, string[]> {
  const { volumes = [] } = pod;
  const containers = [...(pod.initContainers ?? []), ...pod.containers];
  const projections = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  const variables = containers.flatMap(({ env = [] }) => env);
  const imports = containers.flatMap(({ envFrom = [] }) => envFrom);
  return {
    ConfigMap: distinct([
      ...[...volumes, ...projections].map(({ configMap }) => configMap?.name),
      ...variables.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
      ...imports.map(({ configMapRef }) => configMapRef?.name),
    ]),
    PersistentVolumeClaim: distinct(volumes.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName)),
    Secret: distinct([
      ...volumes.map(({ secret }) => secret?.secretName),
      ...projections.map(({ secret }) => secret?.name),
      ...variables.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
      ...imports.map(({ secretRef }) => secretRef?.name),
    ]),
  };
}

function distinct(names: ReadonlyArray<string | undefined>): string[] {
  return [...new Set(names.flatMap((name) => name ?? []))];
}
