import { join } from 'path';
import { condaPackages } from './conda-packages';
import { goBinary } from './go-binary';
import { KubernetesCommand, KubernetesVersion, kubectl, kubernetes } from './programs';

/** Releases that are installed from conda-forge, which takes seconds. The others are built, which takes twenty CPU minutes each. */
const PACKAGED: Partial<Record<KubernetesVersion, string>> = { 1.31: '1.31.4', 1.32: '1.32.3', 1.34: '1.34.3' };

/** Path of a program of Kubernetes, which is installed or built at the first call. */
export function kubernetesBinary(command: KubernetesCommand | 'kubectl', version: KubernetesVersion): string {
  const release = PACKAGED[version];
  if (release !== undefined) {
    return join(condaPackages(`kubernetes-server=${release}`, `kubernetes-client=${release}`), 'bin', command);
  }
  return goBinary(command === 'kubectl' ? kubectl(version) : kubernetes(command, version));
}
