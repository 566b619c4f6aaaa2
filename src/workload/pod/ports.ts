/** A container port that a Service publishes. */
export interface ServicePort {
  readonly name: string;
  readonly number: number;
  /** TCP when absent. */
  readonly protocol?: string;
  readonly appProtocol?: string;
  /** Whether the container gives the port this name, so that a Service may target it by name. */
  readonly targetable: boolean;
}

/** A container port as the user declared it. */
export interface DeclaredPort {
  readonly name?: string;
  readonly number: number;
  readonly protocol?: string;
}

/**
 * Removes duplicate container ports, and names the unnamed ones. SRV records and service meshes use the names, and the
 * API server requires them if a Service has several ports.
 */
export function publishedPorts(
  declared: readonly DeclaredPort[],
  appProtocols: Readonly<Record<string, string>>,
): ServicePort[] {
  const seen = new Set<string>();
  const ports: ServicePort[] = [];
  for (const port of declared) {
    const protocol = port.protocol ?? 'TCP';
    const key = `${port.number}/${protocol}`;
    if (seen.has(key)) continue;
    seen.add(key);
    const name = port.name ?? `${protocol.toLowerCase()}-${port.number}`;
    ports.push({
      name,
      number: port.number,
      protocol,
      appProtocol: appProtocols[name],
      targetable: port.name !== undefined,
    });
  }
  return ports;
}
