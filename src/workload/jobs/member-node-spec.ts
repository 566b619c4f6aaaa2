import { POD_NAME_LABEL } from '../../model/identity/labels';
import { claimName, podName, splitOrdinal } from '../../model/identity/names';
import type * as kube from '../values/kubernetes';

/** The PVCs of a workload's pods. */
export interface MemberStorage {
  readonly set: string;
  readonly firstOrdinal: number;
  readonly templates: readonly kube.PersistentVolumeClaim[];
  /** The access modes of a PVC that all members mount. Undefined for any other PVC, or if the app does not declare it. */
  readonly modesOfShared: (claim: string) => readonly string[] | undefined;
}

/** What a pod needs to run on the node of a member. */
export interface MemberNode {
  readonly labels: Record<string, string>;
  readonly podAffinity: kube.Affinity['podAffinity'];
}

/** The name of the pod that holds a PVC which only one node can attach. Undefined for all other PVCs. */
export function holderOf(
  claim: string,
  { set, firstOrdinal, templates, modesOfShared }: MemberStorage,
): string | undefined {
  const ordinal = splitOrdinal(claim)?.ordinal ?? firstOrdinal;
  const template = templates.find(({ metadata }) => claimName(metadata.name, set, ordinal) === claim);
  if (template) return isForOneNode(template.spec.accessModes) ? podName(set, ordinal) : undefined;
  // All members that run with such a PVC are on one node.
  return isForOneNode(modesOfShared(claim)) ? podName(set, firstOrdinal) : undefined;
}

function isForOneNode(modes: readonly string[] = []): boolean {
  return modes.includes('ReadWriteOnce') && !modes.includes('ReadWriteMany');
}

/**
 * Ties a pod to the node of a member, for as long as that member exists.
 *
 * If no pod matches a required affinity, the scheduler ignores it for a pod that matches it itself. The label lets the
 * pod do so, under a name that no member has. The same template therefore works at zero replicas, and scaling does not
 * change the name of the Job.
 */
export function nodeOf(member: string): MemberNode {
  const own = `${member}-job`;
  const labelSelector = { matchExpressions: [{ key: POD_NAME_LABEL, operator: 'In', values: [member, own] }] };
  return {
    labels: { [POD_NAME_LABEL]: own },
    podAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'kubernetes.io/hostname' }],
    },
  };
}
