import type { Shell } from './shell';
import { NEVER_PRUNED } from '../../../src/model/identity/labels';
import { protectionName } from '../../../src/model/identity/names';
import { protectionBindingSpec, protectionPolicySpec } from '../../../src/workload/stateful-set/protection-spec';
import type { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';

export const REFUSAL = 'is protected from deletion, with its PVCs and its namespace';

export const isPolicy = ({ kind }: KubernetesObject): boolean => kind === 'ValidatingAdmissionPolicy';

/** Gives a hand-written StatefulSet the annotations, the policy and the binding of `preventDeletion`. */
export function withProtection(objects: readonly KubernetesObject[]): KubernetesObject[] {
  return objects.flatMap((object) => {
    if (object.kind !== 'StatefulSet') return object;
    const { name, namespace, annotations } = object.metadata;
    const claims = object.spec.volumeClaimTemplates.map(({ metadata }: KubernetesObject) => metadata.name);
    const subject = { set: name, namespace: namespace!, claims };
    const admission = (kind: string, spec: object): KubernetesObject => ({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind,
      metadata: { name: protectionName(name, namespace!), annotations: { 'argocd.argoproj.io/sync-wave': '-1000' } },
      spec,
    });
    return [
      { ...object, metadata: { ...object.metadata, annotations: { ...annotations, ...NEVER_PRUNED } } },
      admission('ValidatingAdmissionPolicy', protectionPolicySpec(subject)),
      admission('ValidatingAdmissionPolicyBinding', protectionBindingSpec(subject)),
    ];
  });
}

/**
 * Waits until `preventDeletion` refuses to delete each object. A policy takes effect only a moment after it is applied.
 *
 * @param objects such as `pvc/data-db-0`
 */
export async function whenProtected(shell: Shell, namespace: string, objects: readonly string[]): Promise<void> {
  const areAllRefused = async (): Promise<boolean> => {
    const { stderr } = await shell.run(`kubectl -n ${namespace} delete ${objects.join(' ')} --dry-run=server`);
    return stderr.split('\n').filter((line) => line.includes(REFUSAL)).length === objects.length;
  };
  await waitFor(`the protection of ${objects.join(', ')} in ${namespace}`, 60, areAllRefused, 500);
}
