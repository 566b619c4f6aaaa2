import { SOFTWARE } from '../../facts';
import { OTHER_DATABASES } from '../../facts/helpers';
import { parseImage } from '../../facts/image';
import type { SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import { POD_RESOURCES } from '../readers/pod-resources';
import type { Rule } from '../rule';

/** Image name patterns of servers that depend heavily on memory, for caches, indexes or heaps. */
const DATABASES: readonly RegExp[] = [
  ...SOFTWARE.filter(({ memoryIntensive }) => memoryIntensive).map(({ words }) => words),
  OTHER_DATABASES,
];
/** Proxies and sidecars of databases. */
const HELPER =
  /exporter|proxy|router|pgbouncer|pgpool|backup|operator|init|agent|admin|\bui\b|client|reloader|connect/i;

export const memoryRequestPresent: Rule = {
  id: 'memory-request-present',
  severity: 'info',
  title: 'a database requests the memory that it needs',
  source:
    'kubernetes v1.28.15 pkg/kubelet/eviction/helpers.go (rankMemoryPressure), pkg/kubelet/qos/policy.go (GetContainerOOMScoreAdjust)',
  set: (set, report, { minor }) => {
    for (const holder of set.containers) {
      const { container } = holder;
      const name = parseImage(set.all.knownImageIn(container)).repository;
      if (
        holder.init ||
        !DATABASES.some((words) => words.test(name)) ||
        HELPER.test(name.slice(name.lastIndexOf('/') + 1)) ||
        !keepsData(set, holder)
      ) {
        continue;
      }
      if (hasMemory(container.resources) || (minor >= POD_RESOURCES && hasMemory(set.pod.resources)) || isGiven(set)) {
        continue;
      }
      report({
        object: set.object,
        path: [...holder.path, 'resources', 'requests', 'memory'],
        oneOf: `StatefulSet ${shown(set.name)}`,
        message: causing(
          `container ${shown(container.name)} stores data and has no memory request`,
          'the scheduler assumes that it needs none, and on a node that runs out of memory it is among the first to be killed',
        ),
        fix: 'set resources.requests.memory to its peak usage, and set the limit to the same value',
      });
    }
  },
};

/** Whether a memory request or limit is set. The request defaults to the limit. */
function hasMemory(resources: unknown): boolean {
  const { requests, limits } = map(resources);
  return (map(requests).memory ?? map(limits).memory ?? undefined) !== undefined;
}

/** Whether a LimitRange in the namespace or a VerticalPodAutoscaler supplies the memory request. */
function isGiven({ all, namespace, name }: SetView): boolean {
  const here = (object: Json) => (text(map(object.metadata).namespace) ?? '') === namespace;
  const specsOf = (kind: string) =>
    all
      .ofKind(kind)
      .filter(here)
      .map(({ spec }) => map(spec));
  const limits = specsOf('LimitRange').flatMap((spec) => list(spec.limits).map(map));
  const ofContainers = limits.filter(({ type }) => (type ?? 'Container') === 'Container');
  if (ofContainers.some((limit) => hasMemory({ requests: limit.defaultRequest, limits: limit.default }))) return true;
  return specsOf('VerticalPodAutoscaler').some(({ targetRef }) => map(targetRef).name === name);
}
