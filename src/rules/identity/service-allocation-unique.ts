import { identityOf, namespaceOf } from '../../model/objects/object-set';
import { isHook } from '../../model/objects/other-workloads';
import { addressKey } from '../../model/values/addresses';
import { type FieldPath, type Json, list, map, shown, text } from '../../model/values/json';
import { nodePortsOf } from '../../model/values/service-spec';
import { explained } from '../../text/message';
import { ALWAYS, type Rule } from '../rule';

/** A cluster IP or node port that a Service requests explicitly. */
export interface Allocation {
  /** A canonical form of the value, so that different spellings of one address are equal. */
  readonly key: string;
  readonly field: string;
  /** The path of the field, relative to `spec`. */
  readonly path: FieldPath;
  readonly value: unknown;
}

export const serviceAllocationUnique: Rule = {
  id: 'service-allocation-unique',
  severity: 'error',
  title: 'no two Services request the same node port or cluster IP',
  source:
    'kubernetes v1.28.15 pkg/registry/core/service/storage/alloc.go (txnAllocNodePorts, allocClusterIPs), pkg/registry/core/service/portallocator/allocator.go ' +
    'and ipallocator/interfaces.go (ErrAllocated); run of v1.28.15 and v1.36.3',
  rejected: ALWAYS,
  all: (all, report) => {
    const holders = new Map<string, Json>();
    for (const [service, allocations] of allocationsByService(all.services)) {
      for (const { key, field, path, value } of allocations) {
        const holder = holders.get(key);
        if (!holder) {
          holders.set(key, service);
          continue;
        }
        report({
          object: service,
          path: ['spec', ...path],
          related: holder,
          message: explained(
            `${field} ${shown(value)} is also used by ${nameOf(holder)}, but must be unique in the cluster`,
            'the API server rejects the Service that is applied later',
          ),
          fix: 'remove it from one of them, so that the API server assigns one, or write another value',
        });
      }
    }
  },
};

/** The Services that request a cluster IP or node port. Among duplicates of a Service, the last one wins. */
function allocationsByService(services: readonly Json[]): Map<Json, Allocation[]> {
  const last = new Map<unknown, readonly [Json, Allocation[]]>();
  for (const service of services) {
    const allocations = allocationsOf(service);
    // Helm creates and deletes its hooks one at a time, so they do not conflict.
    if (allocations.length > 0 && !isHook({ object: service })) {
      last.set(identityOf(service) ?? service, [service, allocations]);
    }
  }
  return new Map(last.values());
}

function nameOf(service: Json): string {
  const namespace = namespaceOf(service);
  return `Service ${shown(map(service.metadata).name)}${namespace === '' ? '' : ` in namespace ${shown(namespace)}`}`;
}

/**
 * The cluster IPs and node ports that a Service requests, without duplicates: a node port may be listed for two
 * protocols, and `clusterIPs` repeats `clusterIP`.
 */
export function allocationsOf(service: Json): Allocation[] {
  const spec = map(service.spec);
  if (spec.type === 'ExternalName' || spec.clusterIP === 'None') return [];
  const found = new Map<string, Allocation>();
  const add = (key: string | undefined, field: string, path: FieldPath, value: unknown) => {
    if (key !== undefined && !found.has(key)) found.set(key, { key, field, path, value });
  };
  if (spec.type === 'NodePort' || spec.type === 'LoadBalancer') {
    for (const { path, port } of nodePortsOf(spec)) add(`port ${port}`, String(path.at(-1)), path, port);
  }
  if (text(spec.clusterIP)) add(addressKey(spec.clusterIP), 'clusterIP', ['clusterIP'], spec.clusterIP);
  list(spec.clusterIPs).forEach((address, i) => {
    if (text(address)) add(addressKey(address), 'clusterIPs', ['clusterIPs', i], address);
  });
  return [...found.values()];
}
