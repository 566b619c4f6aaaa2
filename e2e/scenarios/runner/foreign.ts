import { Scenario } from './scenario';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { qualifiedName } from '../../harness/images/image';

/** One node for each member of the smallest quorum. */
const NODES = 3;
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

/** Whether pods without tolerations can be scheduled on a node. */
function takesPods({ spec }: KubernetesObject): boolean {
  return !spec?.unschedulable && !spec?.taints?.some(({ effect }: any) => effect !== 'PreferNoSchedule');
}

export function defaultStorageClass(storageClasses: readonly KubernetesObject[]): string | undefined {
  return storageClasses.find(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS] === 'true')?.metadata.name;
}

export function hasDefaultStorageClass(storageClasses: readonly KubernetesObject[]): boolean {
  return defaultStorageClass(storageClasses) !== undefined;
}

/** One message for each requirement of the scenarios that a user's cluster does not meet. */
export function lacks(nodes: readonly KubernetesObject[], storageClasses: readonly KubernetesObject[]): string[] {
  const takers = nodes.filter(takesPods);
  return [
    ...(takers.length < NODES ? [`${NODES} nodes that take pods are needed, and there are ${takers.length}`] : []),
    ...(hasDefaultStorageClass(storageClasses)
      ? []
      : ['a default StorageClass is needed: the claims of the sets name none']),
  ];
}

export interface Others {
  /** The pods of all namespaces. */
  readonly pods?: readonly KubernetesObject[];
  /** Why the cluster's DNS cannot be changed. */
  readonly noDnsChange?: string;
}

/** The pods on these nodes that `kubectl drain` refuses to delete, because no controller or kubelet manages them. */
function barePods(nodes: readonly KubernetesObject[], pods: readonly KubernetesObject[]): string[] {
  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  const isBare = ({ metadata, spec, status }: KubernetesObject) =>
    names.has(spec?.nodeName) &&
    !metadata.ownerReferences?.some(({ controller }: any) => controller) &&
    !['Succeeded', 'Failed'].includes(status?.phase);
  return pods.filter(isBare).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
}

/**
 * The reason why a scenario cannot run on a user's cluster, or undefined if it can. The nodes are assumed to be able to
 * pull published images.
 *
 * @param nodes the Node objects, whose status lists their images
 */
export function whyLeft(
  { ownImages, changesDns, disturbs }: Scenario,
  nodes: readonly KubernetesObject[],
  others: Others = {},
): string | undefined {
  if (changesDns && others.noDnsChange !== undefined) return others.noDnsChange;
  const bare = disturbs && !changesDns ? barePods(nodes.filter(takesPods), others.pods ?? []) : [];
  if (bare.length > 0) {
    return `it drains nodes, and nobody would make these pods anew, which have no controller: ${bare.join(', ')}`;
  }
  const has = (node: KubernetesObject, image: string) =>
    node.status?.images?.some(({ names }: any) => names?.includes(qualifiedName(image)));
  const missing = [...(ownImages ?? [])].filter(
    ([image]) => !nodes.filter(takesPods).every((node) => has(node, image)),
  );
  if (missing.length === 0) return undefined;
  const reasons = missing.map(([image, lack]) => `${image} (the published one lacks ${lack})`).join(', ');
  return `not every node that takes pods has our own image ${reasons}; npm run test:e2e -- --all --images FOLDER makes archives to import`;
}
