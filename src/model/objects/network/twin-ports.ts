import { type Json, list } from '../../values/json';

/**
 * Whether a Service, or a container of a StatefulSet, has one port number twice, as for TCP and UDP. Client-side apply
 * finds a port by its number alone, so it changes or removes the wrong one.
 */
export function hasTwinPorts({ kind, spec }: Json): boolean {
  if (kind === 'Service') return repeats(spec?.ports, 'port');
  if (kind !== 'StatefulSet') return false;
  const { containers, initContainers } = spec?.template?.spec ?? {};
  return [...list(containers), ...list(initContainers)].some((each) => repeats(each?.ports, 'containerPort'));
}

function repeats(ports: Json, key: string): boolean {
  const numbers = list(ports).map((port) => port?.[key]);
  return numbers.length > 1 && new Set(numbers).size < numbers.length;
}
