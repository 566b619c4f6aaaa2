import { startupOf } from '../../../facts';
import type { SoftwareFacts } from '../../../facts/software';
import { type Json, list, map } from '../../values/json';
import { isShared } from '../network/shared-service';
import { type ObjectSet, namespaceOf } from '../object-set';
import type { ServerConfig } from '../servers/server-config';
import type { SetView } from '../set-view';

/** The known servers that a pod's main containers run, regardless of who publishes the image. */
export function serversIn(all: ObjectSet, pod: Json): SoftwareFacts[] {
  return list(map(pod).containers).flatMap((container) => startupOf(all.knownImageIn(map(container)))?.software ?? []);
}

/** Whether a server joins hosts that are not pods or Services of its own StatefulSet. */
export function joinsOthers(config: ServerConfig): boolean {
  const hosts = (config.valuesOf(config.startup.joins) ?? []).flatMap(({ value }) =>
    value.includes('provider=k8s') ? [] : value.split(','),
  );
  return hosts.some((host) => !isOwnHost(config.set, host));
}

/**
 * Whether a StatefulSet's pods are the server's whole cluster: they join no other host, and no other workload in the
 * namespace runs the same server or shares their Services.
 */
export function isWholeCluster(config: ServerConfig): boolean {
  const { set, software } = config;
  const sharesService = set.services.some((service) => isShared(set, service));
  return (
    !sharesService && !joinsOthers(config) && workloadCounts(set.all).get(`${set.namespace}/${software.title}`) === 1
  );
}

const counted = new WeakMap<ObjectSet, ReadonlyMap<string, number>>();

/** Counts workloads by namespace and server. Jobs count too, because a Job may set up the server's cluster. */
function workloadCounts(all: ObjectSet): ReadonlyMap<string, number> {
  const known = counted.get(all);
  if (known) return known;
  const counts = new Map<string, number>();
  for (const object of ['StatefulSet', 'Deployment', 'Job'].flatMap((kind) => all.ofKind(kind))) {
    const titles = serversIn(all, map(map(object.spec).template).spec).map(({ title }) => title);
    for (const title of new Set(titles)) {
      const key = `${namespaceOf(object)}/${title}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  counted.set(all, counts);
  return counts;
}

function isOwnHost({ name, serviceName, services }: SetView, host: string): boolean {
  const own = ['localhost', '127', name, serviceName, ...services.map((service) => map(service.metadata).name)];
  const first = /(?:.*[@+])?\W*([\w-]*)/.exec(host)![1];
  return first === '' || own.includes(first) || first.replace(/-\d+$/, '') === name;
}
