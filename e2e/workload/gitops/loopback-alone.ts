import { NetworkInterfaceInfo, networkInterfaces } from 'os';

/** Set for the process that runs without a network. */
export const CUT_OFF = 'CDK8S_STATEFUL_GITOPS';

/** A command line that runs a command where there is a loopback of its own, and no other interface. */
export function withLoopbackAlone(command: readonly string[]): string[] {
  return ['unshare', '--net', '--map-root-user', 'sh', '-c', 'ip link set lo up && exec "$@"', 'cut-off', ...command];
}

/**
 * @throws if there is any network interface besides loopback, because controllers that delete objects must not reach
 *   another cluster
 */
export function assertLoopbackAlone(interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> = networkInterfaces()): void {
  const others = Object.entries(interfaces)
    .filter(([, addresses]) => addresses!.some(({ internal }) => !internal))
    .map(([name]) => name);
  if (others.length > 0) throw new Error(`this must run without a network, and there is ${others.join(', ')}`);
}
