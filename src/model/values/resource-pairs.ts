import { type FieldPath, map, shown } from './json';
import { parseQuantity } from './quantity';
import { badAmount, isHugepages, isShareable } from './resource-names';

/**
 * Reports a problem in a `resources` field.
 *
 * @param onlyPods true if the API server accepts the pod template but rejects the pods
 */
export type ReportResourceFault = (path: FieldPath, message: string, fix: string, onlyPods?: boolean) => void;

/** Parses a resource quantity as the API server does, which treats null as 0. */
export const amountOf = (value: unknown) => (value === null ? 0 : parseQuantity(value));

/** Checks the resource names and amounts in the requests and limits of a container or a pod. */
export function holder(
  resources: unknown,
  path: FieldPath,
  of: string,
  isName: (name: string) => boolean,
  fault: ReportResourceFault,
): void {
  const { requests, limits } = map(resources);
  const places =
    path[path.length - 1] === 'overhead'
      ? ([['', limits]] as const)
      : ([
          ['requests', requests],
          ['limits', limits],
        ] as const);
  let pages = false;
  let shares = false;
  for (const [field, amounts] of places) {
    for (const [name, value] of Object.entries(map(amounts))) {
      const at = field === '' ? [...path, name] : [...path, field, name];
      pages ||= isHugepages(name);
      shares ||= name === 'cpu' || name === 'memory';
      if (!isName(name)) {
        fault(
          at,
          `${of} asks for ${shown(name)}, which is not a valid resource here`,
          name === 'storage'
            ? 'write ephemeral-storage, or request storage in volumeClaimTemplates'
            : 'write cpu, memory, ephemeral-storage, hugepages-<size>, or a resource with a prefix such as nvidia.com/gpu',
        );
        continue;
      }
      const bad = badAmount(name, amountOf(value));
      if (bad) {
        fault(
          at,
          `${of}: ${name} ${shown(value)} ${bad}`,
          isHugepages(name)
            ? 'write a multiple of the page size, for example hugepages-2Mi: 64Mi'
            : 'write a whole number, because a device cannot be split',
        );
      }
      if (field === 'requests' && !isShareable(name)) overcommitFault(name, value, map(limits)[name], at, of, fault);
    }
  }
  if (pages && !shares) {
    fault(path, `${of} asks for hugepages, but for neither cpu nor memory`, 'ask for memory as well');
  }
}

/** A resource that cannot be overcommitted needs a limit, and no smaller request. */
function overcommitFault(
  name: string,
  request: unknown,
  limit: unknown,
  at: FieldPath,
  of: string,
  fault: ReportResourceFault,
): void {
  if (limit === undefined) {
    fault(
      at,
      `${of} requests ${name} without a limit`,
      `write limits: { ${name}: ${shown(request)} } and leave out the request, which defaults to the limit`,
    );
    return;
  }
  const [asked, most] = [amountOf(request), amountOf(limit)];
  if (asked !== undefined && most !== undefined && asked < most) {
    fault(
      at,
      `${of} requests ${shown(request)} of ${name} with a limit of ${shown(limit)}, but this resource cannot be overcommitted`,
      `write only the limit: ${name}: ${shown(limit)}`,
    );
  }
}
