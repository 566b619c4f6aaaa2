import { CLUSTER_DNS } from '../../control-plane/addresses';
import { NodePlan } from '../nodes';

export interface KubeletPlaces {
  readonly containerdSocket: string;
  /** The file that pods with `dnsPolicy: Default` are given. */
  readonly resolvConf: string;
  /** Where the kubelet looks for volume plugins. The default is below /usr. */
  readonly pluginFolder: string;
}

/** `KubeletConfiguration` of a node that shares its machine with other nodes. */
export function kubeletConfig(
  { address }: NodePlan,
  { containerdSocket, resolvConf, pluginFolder }: KubeletPlaces,
): object {
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    address,
    healthzPort: 0,
    // Anonymous access is safe, because only this cluster runs in the network namespace.
    authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
    containerRuntimeEndpoint: `unix://${containerdSocket}`,
    clusterDNS: [CLUSTER_DNS],
    clusterDomain: 'cluster.local',
    resolvConf,
    volumePluginDir: pluginFolder,
    cgroupDriver: 'cgroupfs',
    // All nodes on this machine would share the same QoS cgroups.
    cgroupsPerQOS: false,
    enforceNodeAllocatable: [],
    failSwapOn: false,
    oomScoreAdj: 0,
    localStorageCapacityIsolation: false,
    makeIPTablesUtilChains: false,
    // The nodes share the host's disk, and pods should not be evicted just because it is nearly full.
    evictionHard: { 'memory.available': '50Mi', 'nodefs.available': '1%', 'imagefs.available': '1%' },
    imageGCHighThresholdPercent: 100,
    // A changed ConfigMap reaches its pods within ten seconds; the default is a minute.
    syncFrequency: '10s',
  };
}
