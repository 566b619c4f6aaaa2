import { KUBERNETES_VERSIONS, KubernetesVersion } from '../../../harness/build/programs';

/** The Kubernetes versions against which the rules and their pages are tested. */
export const VERSIONS = KUBERNETES_VERSIONS;

export type Version = KubernetesVersion;

export function minorOf(version: string): number {
  return Number(version.split('.')[1]);
}
