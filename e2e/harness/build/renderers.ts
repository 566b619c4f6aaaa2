import { join } from 'path';
import { condaPackages } from './conda-packages';

/** The path of Helm, which is installed at the first call. */
export function helmBinary(): string {
  return join(condaPackages('kubernetes-helm=3.19.0'), 'bin', 'helm');
}

/** The path of Kustomize, which is installed at the first call. */
export function kustomizeBinary(): string {
  return join(condaPackages('kustomize=5.7.1'), 'bin', 'kustomize');
}

/** The path of a kubectl whose Kustomize cannot name the origin of an object. It is installed at the first call. */
export function oldKubectlBinary(): string {
  return join(condaPackages('kubernetes-client=1.21.2'), 'bin', 'kubectl');
}
