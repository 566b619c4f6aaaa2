import { type FieldPath, type Json, list, map, text } from './json';

/** The first minor version in which a ClusterIP Service with `externalIPs` counts as externally accessible. */
const EXTERNAL_IPS = 29;

/** Whether a Service is externally accessible in this minor version, so that `externalTrafficPolicy` applies. */
export function isReached({ type, externalIPs }: Json, minor: number): boolean {
  if (type === 'NodePort' || type === 'LoadBalancer') return true;
  return minor >= EXTERNAL_IPS && (text(type) || 'ClusterIP') === 'ClusterIP' && list(externalIPs).length > 0;
}

/** The node ports that a Service requests explicitly. A value of 0 lets the API server choose, and is skipped. */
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
