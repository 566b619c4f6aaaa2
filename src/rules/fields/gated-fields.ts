/** The first minor version that stores the owners of projected files (gate AtomicWriteVolumeUserFields). */
export const FILE_OWNERS = 38;
/** The same for `stopSignal` (gate ContainerStopSignals). */
export const STOP_SIGNALS = 38;
/** The same for the `protocol` of `httpGet` and the `mode` of `grpc` (gates H2CContainerProbe and GRPCContainerProbeTLS). */
export const PROBE_PROTOCOLS = 38;
/** The same for the `mode` of an emptyDir (gate EmptyDirVolumeMode). */
export const EMPTY_DIR_MODES = 38;

const NEVER = Infinity;

/** Fields that the API server knows, but silently drops before the given minor version, because their feature gates are off. */
const GATED: ReadonlyMap<string, number> = new Map([
  ['Container restartPolicy', 29],
  ['Container resizePolicy', 33],
  ['PodSpec resourceClaims', 34],
  ['ResourceRequirements claims', 34],
  ['PersistentVolumeClaimSpec volumeAttributesClassName', 34],
  ['Container restartPolicyRules', 35],
  ['Volume image', 35],
  ['Lifecycle stopSignal', STOP_SIGNALS],
  ['HTTPGetAction protocol', PROBE_PROTOCOLS],
  ['GRPCAction mode', PROBE_PROTOCOLS],
  ['EmptyDirVolumeSource mode', EMPTY_DIR_MODES],
  ['SecretVolumeSource defaultUser', FILE_OWNERS],
  ['ConfigMapVolumeSource defaultUser', FILE_OWNERS],
  ['DownwardAPIVolumeSource defaultUser', FILE_OWNERS],
  ['ProjectedVolumeSource defaultUser', FILE_OWNERS],
  ['KeyToPath user', FILE_OWNERS],
  ['DownwardAPIVolumeFile user', FILE_OWNERS],
  ['ServiceAccountTokenProjection user', FILE_OWNERS],
  ['ClusterTrustBundleProjection user', FILE_OWNERS],
  ['PodCertificateProjection user', FILE_OWNERS],
  ['PodSpec evictionResponders', NEVER],
  ['PodSpec podNetwork', NEVER],
  ['Container hostCgroupNamespace', NEVER],
  ['SecurityContext cgroupOptions', NEVER],
  ['SeccompProfile oci', NEVER],
  ['VolumeMount bindMountOptions', NEVER],
]);
const GATED_KEYS = new Set([...GATED.keys()].map((name) => name.split(' ')[1]));

/** The first minor version whose feature gates let a field through. It is infinite if no tested version has the gate on. */
export function enabledSince(type: string, key: string): number {
  return GATED_KEYS.has(key) ? (GATED.get(`${type} ${key}`) ?? 0) : 0;
}
