import { Option } from 'commander';
import { ClusterState } from './cluster-state';
import { CLUSTER_VERSIONS, ClusterVersion } from '../build/programs';

export function kubernetesOption(): Option {
  return new Option(
    '--kubernetes <version>',
    `version of Kubernetes for a cluster that is started (default: ${CLUSTER_VERSIONS[0]})`,
  ).choices(CLUSTER_VERSIONS);
}

/**
 * The Kubernetes version of the running cluster, or else the version to start.
 *
 * @param asked the value of `--kubernetes`
 * @throws if a cluster of another version is running; it is not stopped, because it may be in use
 */
export function versionOf(asked: ClusterVersion | undefined, there: ClusterState | undefined): ClusterVersion {
  if (there && asked !== undefined && there.version !== asked) {
    throw new Error(
      `a cluster of Kubernetes ${there.versions.kubernetes} runs already, and ${asked} is asked for: end it by npm run e2e:down, or leave out --kubernetes`,
    );
  }
  return there?.version ?? asked ?? CLUSTER_VERSIONS[0];
}
