import { installPackages } from './debian-packages';
import { missingPackages, obstacles, refusal, THIS_MACHINE } from './requirements';
import { goBinary } from '../build/go-binary';
import { kubernetesBinary } from '../build/kubernetes-binary';
import { ClusterVersion, ETCD, KubernetesCommand } from '../build/programs';
import { imageArchive } from '../images/archive';
import { baseImages } from '../images/library';

const COMMANDS: readonly KubernetesCommand[] = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
  'kubelet',
];

/**
 * Installs or builds the packages, binaries and images of a cluster. This must happen first, because the cluster's
 * network namespace cannot download anything.
 *
 * @throws one error that lists all requirements that this machine does not meet
 */
export function prepare(version: ClusterVersion): void {
  const problems = obstacles(THIS_MACHINE);
  if (problems.length > 0) throw new Error(refusal(problems));
  installPackages(missingPackages(THIS_MACHINE));
  goBinary(ETCD);
  for (const command of [...COMMANDS, 'kubectl'] as const) kubernetesBinary(command, version);
  for (const image of baseImages(version)) imageArchive(image);
}
