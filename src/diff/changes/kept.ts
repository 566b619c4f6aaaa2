import { isLive, lastApplied } from '../../model/objects/live-objects';
import { needsTwoClusterIps } from '../../model/objects/network/services';
import { type Json, isMap, list, map } from '../../model/values/json';

export { isLive, lastApplied };

type FieldsToKeep = Record<string, any>;

/** The annotation that `kubectl rollout restart` sets. It is not in the manifests, and an apply leaves it in place. */
const RESTARTED = 'kubectl.kubernetes.io/restartedAt';

/**
 * Adds to a new manifest the fields of the live object that an apply leaves in place, because other clients set them.
 *
 * @see k8s.io/apimachinery v0.37.3 pkg/util/strategicpatch/patch.go (CreateThreeWayMergePatch): only fields of the last
 * applied manifest are deleted
 */
export function withKept(live: Json, declared: Json): Json {
  if (!isLive(live)) return declared;
  const applied = lastApplied(live);
  if (applied !== undefined) {
    return merged(live, applied, declared.kind === 'Service' ? withSharedNodePorts(live, applied, declared) : declared);
  }
  const metadata = map(declared.metadata);
  const labels = { ...map(live.metadata.labels), ...map(metadata.labels) };
  const notes = { ...map(live.metadata.annotations), ...map(metadata.annotations) };
  const kept = { ...declared, metadata: { ...metadata, labels, annotations: notes } };
  const restarted = map(live.spec?.template?.metadata?.annotations)[RESTARTED];
  const template = map(map(declared.spec).template);
  if (restarted === undefined || Object.keys(template).length === 0) return kept;
  const annotations = { [RESTARTED]: restarted, ...map(template.metadata?.annotations) };
  return {
    ...kept,
    spec: { ...declared.spec, template: { ...template, metadata: { ...map(template.metadata), annotations } } },
  };
}

/**
 * If a manifest has the same port for TCP and UDP and states the node port of only one, the API server gives both that
 * node port. An apply leaves it in place, as long as the manifest neither states it nor changes the port.
 *
 * @see kubernetes v1.37.3 pkg/registry/core/service/storage/alloc.go (initNodePorts); runs of v1.28.15 and v1.37.3
 */
function withSharedNodePorts(live: Json, applied: Json, declared: Json): Json {
  const spec = map(declared.spec);
  const unchanged = list(spec.ports).filter((port) => port?.nodePort && port.nodePort === nodePortIn(live, port));
  if (unchanged.length === 0) return declared;
  const ports = list(spec.ports).map((port) => {
    const nodePort = nodePortIn(live, port);
    const isNeverStated = port?.nodePort === undefined && nodePortIn(applied, port) === undefined;
    const isShared = unchanged.some((other) => other.nodePort === nodePort);
    return isNeverStated && isShared ? { ...port, nodePort } : port;
  });
  return { ...declared, spec: { ...spec, ports } };
}

/** The node port that a Service has for the same number and protocol as this port. */
function nodePortIn(service: Json, port: Json): unknown {
  const protocolOf = (each: Json) => each?.protocol || 'TCP';
  const isSamePort = (other: Json) => other?.port === port?.port && protocolOf(other) === protocolOf(port);
  return list(map(service.spec).ports).find(isSamePort)?.nodePort;
}

/** Fields with mutually exclusive members, such as a probe's `exec` and `httpGet`. They are replaced, not merged. */
const UNIONS = new Set([
  'volumes',
  'updateStrategy',
  'emptyDir',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
]);

function merged(live: FieldsToKeep, applied: FieldsToKeep, declared: FieldsToKeep): FieldsToKeep {
  const found: FieldsToKeep = { ...declared };
  for (const key of Object.keys(live)) {
    const next = declared[key];
    if (next === undefined && !(key in applied) && key !== 'status') {
      found[key] = live[key];
    } else if (isMap(next) && isMap(live[key]) && !UNIONS.has(key)) {
      found[key] = merged(live[key], map(applied[key]), next);
    }
  }
  return found;
}

/**
 * Adds to a new Service the allocated IPs and node ports that the API server keeps from the old one. Both Services must
 * have their defaults filled in.
 *
 * @param written the new Service as it is written, because filling in the defaults can remove a list of one cluster IP
 * @see kubernetes v1.37.3 pkg/registry/core/service/storage/storage.go (patchAllocatedValues); `clusterIP: None` is put back too
 */
export function withAllocated(old: Json, next: Json, written: Json = next): Json {
  const [before, spec] = [map(old.spec), { ...map(next.spec) }];
  if (before.type !== 'ExternalName' && spec.type !== 'ExternalName') {
    const keep = (key: string) => {
      if (spec[key] === undefined && before[key] !== undefined) spec[key] = before[key];
    };
    ['clusterIP', 'ipFamilies', 'ipFamilyPolicy'].forEach(keep);
    const addresses = list(map(written.spec).clusterIPs);
    if (addresses.length === 0 && spec.clusterIP === before.clusterIP) keep('clusterIPs');
    const hadAddressList = before.clusterIPs !== undefined || needsTwoClusterIps(before);
    if (addresses.length > 0 && hadAddressList) spec.clusterIPs = addresses;
  }
  if (before.type === spec.type) spec.healthCheckNodePort ??= before.healthCheckNodePort;
  if (spec.healthCheckNodePort === undefined) delete spec.healthCheckNodePort;
  if (!hasNodePorts(before) || !hasNodePorts(spec)) return { ...next, spec };
  const ports = new Map(list(before.ports).map((port) => [port?.name, port?.nodePort]));
  const used = new Set(list(spec.ports).map((port) => port?.nodePort));
  spec.ports = list(spec.ports).map((port) => {
    const nodePort = port?.nodePort ?? ports.get(port?.name);
    return port?.nodePort !== undefined || nodePort === undefined || used.has(nodePort) ? port : { ...port, nodePort };
  });
  return { ...next, spec };
}

function hasNodePorts({ type }: FieldsToKeep): boolean {
  return type === 'NodePort' || type === 'LoadBalancer';
}
