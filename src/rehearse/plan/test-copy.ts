// The changes that an object gets before a rehearsal applies it.
import type { SetView } from '../../model/objects/set-view';
import { CLASS_ANNOTATION } from '../../model/objects/storage/storage-class';
import { type Json, isMap, list, map } from '../../model/values/json';

/** The fields of a Service that open it to clients outside the cluster, and those that are valid only with them. */
const EXTERNAL_FIELDS = [
  'externalIPs',
  'externalTrafficPolicy',
  'healthCheckNodePort',
  'allocateLoadBalancerNodePorts',
  'loadBalancerClass',
  'loadBalancerIP',
  'loadBalancerSourceRanges',
];
/** With these annotations, ExternalDNS would point a public name at the pods of the rehearsal. */
const EXTERNAL_DNS = 'external-dns.alpha.kubernetes.io/';
/** With these annotations, a controller copies an object to other namespaces, or fills it with a real one from there. */
const REPLICATORS = ['replicator.v1.mittwald.de/', 'reflector.v1.k8s.emberstack.com/', 'kubed.appscode.com/'];

/**
 * A deep copy without the fields that a cluster has written, such as finalizers, which would keep the namespace from
 * being deleted. It also lacks `items`, because kubectl would apply those in place of the object.
 */
export function testCopyOf(object: Json): Json {
  const { status: _status, items: _items, metadata, ...content } = JSON.parse(JSON.stringify(object));
  const { name, namespace, labels, annotations } = metadata;
  const copy = { ...content, metadata: { name, namespace, labels, annotations } };
  // A Job that has been deleted cannot show that it has completed.
  if (copy.kind === 'Job') delete map(copy.spec).ttlSecondsAfterFinished;
  return copy;
}

export function hasExternalAccess({ kind, metadata, spec }: Json): boolean {
  const hasPublicName = Object.keys(map(metadata.annotations)).some((key) => key.startsWith(EXTERNAL_DNS));
  const hasAddress = ['LoadBalancer', 'NodePort'].includes(spec?.type) || list(spec?.externalIPs).length > 0;
  return kind === 'Service' && (hasAddress || hasPublicName);
}

/** Leaves a Service that only pods can reach. They may need it, so it is not left out as a whole. */
export function removeExternalAccess(service: Json): void {
  const [spec, annotations] = [map(service.spec), map(service.metadata.annotations)];
  spec.type = 'ClusterIP';
  for (const field of EXTERNAL_FIELDS) delete spec[field];
  for (const port of list(spec.ports)) delete map(port).nodePort;
  for (const key of Object.keys(annotations)) if (key.startsWith(EXTERNAL_DNS)) delete annotations[key];
}

export function replicationAnnotations({ metadata }: Json): string[] {
  return Object.keys(map(metadata.annotations)).filter((key) => REPLICATORS.some((prefix) => key.startsWith(prefix)));
}

export function removeReplication(object: Json): void {
  for (const key of replicationAnnotations(object)) delete object.metadata.annotations[key];
}

/** The volume claim templates of a workload, including those of its ephemeral volumes. */
export function claimTemplatesOf({ claims, volumes }: SetView): Json[] {
  return [...claims, ...volumes.map((volume) => volume.ephemeral?.volumeClaimTemplate).filter(isMap)];
}

export function setStorageClass(claim: Json, name: string): void {
  delete map(claim.metadata?.annotations)[CLASS_ANNOTATION];
  claim.spec = { ...map(claim.spec), storageClassName: name };
}
