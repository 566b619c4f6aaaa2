import type { SetView } from '../../model/objects/set-view';
import { type Json, list, map, shown } from '../../model/values/json';
import { isHugepages, isResourceOfPod } from '../../model/values/resource-names';
import { amountOf, type ReportResourceFault, holder } from '../../model/values/resource-pairs';

/** The first minor version that accepts pod-level `resources` (gate PodLevelResources). Older versions drop them. */
export const POD_RESOURCES = 34;
/** The first minor version that also compares the limits of init containers (gate PodLevelResourcesFixInitContainerLimits). */
const INIT_LIMITS = 38;

type Amounts = Map<string, number>;

/** Checks pod-level resources, alone and against those of the containers. */
export function ofPod(set: SetView, fault: ReportResourceFault, minor: number): void {
  const { resources } = set.pod;
  const at = (...rest: Array<string | number>) => set.podPath('resources', ...rest);
  holder(resources, at(), 'the pod', isResourceOfPod, fault);
  if ((resources.claims ?? undefined) !== undefined) {
    fault(at('claims'), 'the pod has resource claims', 'move them to containers[].resources');
  }
  const { requests, limits } = map(resources);
  for (const [name, request] of Object.entries(map(requests))) {
    const [asked, most] = [amountOf(request), amountOf(map(limits)[name])];
    if (asked === undefined) continue;
    if (asked < 0) {
      fault(
        at('requests', name),
        `the pod requests ${shown(request)} of ${name}, which is negative`,
        'write zero or more',
      );
    }
    if (most !== undefined && asked > most) {
      fault(
        at('requests', name),
        `the pod requests ${shown(request)} of ${name}, above its limit ${shown(limits[name])}`,
        'lower the request, or raise the limit',
      );
    }
    const [written, filled] = [false, true].map(
      (withLimits) => together(set, (container) => requested(container, withLimits)).get(name) ?? 0,
    );
    if (filled > asked) {
      fault(
        at('requests', name),
        `the containers request more ${name} than the pod-level request of ${shown(request)}`,
        'raise the request of the pod, or leave it out',
        written <= asked,
      );
    }
  }
  for (const [name, limit] of Object.entries(map(limits))) {
    const most = amountOf(limit);
    if (most === undefined) continue;
    if (most < 0) {
      fault(
        at('limits', name),
        `the pod has a limit of ${shown(limit)} for ${name}, which is negative`,
        'write zero or more',
      );
      continue;
    }
    const asked = together(set, (container) => requested(container, true)).get(name) ?? 0;
    if (map(requests)[name] === undefined && asked > most) {
      fault(
        at('limits', name),
        `the containers request more ${name} than the pod-level limit of ${shown(limit)}`,
        'raise the limit of the pod',
        true,
      );
    }
    for (const { container, init, path } of set.containers) {
      const own = map(map(container.resources).limits)[name];
      if ((!init || minor >= INIT_LIMITS) && (amountOf(own) ?? 0) > most) {
        fault(
          [...path, 'resources', 'limits', name],
          `the limit ${shown(own)} for ${name} is above the pod-level limit of ${shown(limit)}`,
          'lower it, or raise the limit of the pod',
        );
      }
    }
    const all = isHugepages(name)
      ? (together(set, ({ resources: own }) => amounts(map(own).limits)).get(name) ?? 0)
      : 0;
    if (all > most) {
      fault(
        at('limits', name),
        `the containers have more ${name} than the pod-level limit of ${shown(limit)}`,
        'raise the limit of the pod',
      );
    }
  }
}

function amounts(quantities: unknown): Amounts {
  return new Map(Object.entries(map(quantities)).map(([name, value]) => [name, amountOf(value) ?? 0] as const));
}

/** A container's requests. In a pod (`withLimits`), but not in its template, missing requests default to the limits. */
function requested({ resources }: Json, withLimits: boolean): Amounts {
  const { requests, limits } = map(resources);
  return withLimits ? new Map([...amounts(limits), ...amounts(requests)]) : amounts(requests);
}

/**
 * The pod's effective amounts: the sum over containers and sidecars or, if that is higher, the peak of any init
 * container together with the sidecars that start before it.
 */
function together(set: SetView, of: (container: Json) => Amounts): Amounts {
  const sum = (into: Amounts, more: Amounts) =>
    more.forEach((amount, name) => into.set(name, (into.get(name) ?? 0) + amount));
  const all: Amounts = new Map();
  const sidecars: Amounts = new Map();
  const start: Amounts = new Map();
  list(set.pod.containers).forEach((container) => sum(all, of(map(container))));
  for (const container of list(set.pod.initContainers).map(map)) {
    const own = of(container);
    if (container.restartPolicy === 'Always') {
      sum(all, own);
      sum(sidecars, own);
    }
    const now = new Map(sidecars);
    if (container.restartPolicy !== 'Always') sum(now, own);
    now.forEach((amount, name) => start.set(name, Math.max(start.get(name) ?? 0, amount)));
  }
  start.forEach((amount, name) => all.set(name, Math.max(all.get(name) ?? 0, amount)));
  return all;
}
