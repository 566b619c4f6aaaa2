import { type FieldPath, type Json, list, map, text } from './json';

/** The minor version from which on external addresses make a Service one that clients outside reach. */
const EXTERNAL_IPS = 29;

/** Whether externalTrafficPolicy has a meaning for the API server of a minor version. */
export function isReached({ type, externalIPs }: Json, minor: number): boolean {
  if (type === 'NodePort' || type === 'LoadBalancer') return true;
  return minor >= EXTERNAL_IPS && (text(type) || 'ClusterIP') === 'ClusterIP' && list(externalIPs).length > 0;
}

/** The ports of nodes that a Service asks for; 0 leaves the choice to the server. */
export function nodePortsOf({
  ports,
  type,
  externalTrafficPolicy,
  healthCheckNodePort,
}: Json): Array<{ readonly path: FieldPath; readonly port: number }> {
  const asked = list(ports).map((port, i) => ({ path: ['ports', i, 'nodePort'], port: map(port).nodePort }));
  const checked = type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
  return [...asked, ...(checked ? [{ path: ['healthCheckNodePort'], port: healthCheckNodePort }] : [])].filter(
    ({ port }) => Number.isInteger(port) && port !== 0,
  );
}
