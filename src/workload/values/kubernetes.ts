// The types of Kubernetes objects as they are written in a manifest. They are derived from the types that cdk8s-plus
// generates from the OpenAPI schema, which rename some fields and wrap some values.
//
// Every app compiles these declarations, perhaps with a later cdk8s-plus, so beta types go in kubernetes-beta.ts.
import type { k8s } from 'cdk8s-plus-28';

/** The fields of a pod spec that cdk8s-plus renames, each with its name in a manifest. */
export const RENAMED_POD_FIELDS = {
  datasetUuid: 'datasetUUID',
  diskUri: 'diskURI',
  downwardApi: 'downwardAPI',
  hostIp: 'hostIP',
  hostIpc: 'hostIPC',
  hostPid: 'hostPID',
  pdId: 'pdID',
  scaleIo: 'scaleIO',
  setHostnameAsFqdn: 'setHostnameAsFQDN',
  storagePolicyId: 'storagePolicyID',
  targetWwNs: 'targetWWNs',
  volumeId: 'volumeID',
} as const;

type RenamedFields = typeof RENAMED_POD_FIELDS & {
  clientIp: 'clientIP';
  clusterIp: 'clusterIP';
  loadBalancerIp: 'loadBalancerIP';
  nonResourceUrLs: 'nonResourceURLs';
};

type FieldName<Key> = Key extends keyof RenamedFields ? RenamedFields[Key] : Key;

/** `Quantity` and `IntOrString`, whose only property is `value`, become that plain value. */
type ObjectInManifest<T> = keyof T extends 'value'
  ? string | number
  : { -readonly [Key in keyof T as FieldName<Key>]: InManifest<T[Key]> };

/** Converts a type of the `k8s` module of cdk8s-plus to its form in a manifest. */
export type InManifest<T> = T extends readonly (infer Item)[]
  ? readonly InManifest<Item>[]
  : T extends Date
    ? string
    : T extends object
      ? ObjectInManifest<T>
      : T;

export type Affinity = InManifest<k8s.Affinity>;
export type ClusterRoleBody = Omit<InManifest<k8s.KubeClusterRoleProps>, 'metadata'>;
export type ClusterRoleBindingBody = Omit<InManifest<k8s.KubeClusterRoleBindingProps>, 'metadata'>;
export type Container = InManifest<k8s.Container>;
export type CronJobSpec = InManifest<k8s.CronJobSpec>;
export type DeploymentSpec = InManifest<k8s.DeploymentSpec>;
export type EnvVar = InManifest<k8s.EnvVar>;
export type EphemeralVolumeSource = InManifest<k8s.EphemeralVolumeSource>;
export type IpBlock = InManifest<k8s.IpBlock>;
export type JobSpec = InManifest<k8s.JobSpec>;
export type JobTemplateSpec = InManifest<k8s.JobTemplateSpec>;
export type KeyToPath = InManifest<k8s.KeyToPath>;
export type LabelSelector = InManifest<k8s.LabelSelector>;
export type LabelSelectorRequirement = InManifest<k8s.LabelSelectorRequirement>;
export type Lifecycle = InManifest<k8s.Lifecycle>;
export type NetworkPolicyEgressRule = InManifest<k8s.NetworkPolicyEgressRule>;
export type NetworkPolicyIngressRule = InManifest<k8s.NetworkPolicyIngressRule>;
export type NetworkPolicyPeer = InManifest<k8s.NetworkPolicyPeer>;
export type NetworkPolicyPort = InManifest<k8s.NetworkPolicyPort>;
export type NetworkPolicySpec = InManifest<k8s.NetworkPolicySpec>;
export type NodeAffinity = InManifest<k8s.NodeAffinity>;
export type PodDisruptionBudgetSpec = InManifest<k8s.PodDisruptionBudgetSpec>;
export type PodSecurityContext = InManifest<k8s.PodSecurityContext>;
export type PodSpec = InManifest<k8s.PodSpec>;
export type PodTemplateSpec = InManifest<k8s.PodTemplateSpec>;
export type ResourceRequirements = InManifest<k8s.ResourceRequirements>;
export type RollingUpdateStatefulSetStrategy = InManifest<k8s.RollingUpdateStatefulSetStrategy>;
export type SecurityContext = InManifest<k8s.SecurityContext>;
export type ServiceSpec = InManifest<k8s.ServiceSpec>;
export type ServiceSpecPort = InManifest<k8s.ServicePort>;
export type StatefulSetSpec = InManifest<k8s.StatefulSetSpec>;
export type StatefulSetUpdateStrategy = InManifest<k8s.StatefulSetUpdateStrategy>;
export type TopologySpreadConstraint = InManifest<k8s.TopologySpreadConstraint>;
export type TypedLocalObjectReference = InManifest<k8s.TypedLocalObjectReference>;
export type TypedObjectReference = InManifest<k8s.TypedObjectReference>;
export type Volume = InManifest<k8s.Volume>;
export type VolumeDevice = InManifest<k8s.VolumeDevice>;
export type VolumeMount = InManifest<k8s.VolumeMount>;
export type WeightedPodAffinityTerm = InManifest<k8s.WeightedPodAffinityTerm>;

/** A probe or a lifecycle hook. */
export type Handler = InManifest<k8s.Probe & k8s.LifecycleHandler>;

export type NamedMetadata = InManifest<k8s.ObjectMeta> & { name: string };
export type ResourceList = NonNullable<ResourceRequirements['requests']>;

export interface PersistentVolumeClaimSpec extends InManifest<k8s.PersistentVolumeClaimSpec> {
  resources: { requests: { storage: string } };
  /** This field is newer than Kubernetes 1.28. */
  volumeAttributesClassName?: string;
}

interface ObjectWithSpec<Kind, Spec> {
  apiVersion: string;
  kind: Kind;
  metadata: NamedMetadata;
  spec: Spec;
}

export type Job = ObjectWithSpec<'Job', JobSpec>;
export type PersistentVolumeClaim = ObjectWithSpec<'PersistentVolumeClaim', PersistentVolumeClaimSpec>;
