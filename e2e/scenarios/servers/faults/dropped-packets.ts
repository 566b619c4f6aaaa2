import { runTool } from '../../../harness/build/cached-folder';

/** The packets from one pod to another, by their addresses. */
export interface Traffic {
  readonly source: string;
  readonly destination: string;
  /** Whether this means only the packets that open a TCP connection. */
  readonly onlyNewConnections?: boolean;
  /** Limits the traffic to the TCP connection from this port. */
  readonly sourcePort?: number;
}

/**
 * Drops packets between nodes for as long as the action takes. The iptables rules are in the test cluster's network
 * namespace, in which this process runs. They also block traffic through Services, because the address of a Service is
 * translated to that of a pod first.
 *
 * @param action gets a function with which it can remove the rules earlier
 */
export async function whileDropping(
  traffic: readonly Traffic[],
  action: (stopDropping: () => void) => Promise<void>,
): Promise<void> {
  const inserted: string[][] = [];
  const stopDropping = () => {
    for (const rule of inserted.splice(0)) runTool('iptables', '--wait', '--delete', ...rule);
  };
  try {
    for (const rule of traffic.map(ruleFor)) {
      runTool('iptables', '--wait', '--insert', ...rule);
      inserted.push(rule);
    }
    await action(stopDropping);
  } finally {
    stopDropping();
  }
}

function ruleFor({ source, destination, onlyNewConnections, sourcePort }: Traffic): string[] {
  const tcpOptions = [];
  if (onlyNewConnections) tcpOptions.push('--syn');
  if (sourcePort !== undefined) tcpOptions.push('--source-port', `${sourcePort}`);
  const protocol = tcpOptions.length > 0 ? ['--protocol', 'tcp', ...tcpOptions] : [];
  return ['FORWARD', '--source', source, '--destination', destination, ...protocol, '--jump', 'DROP'];
}

/** Whether a rule of `whileDropping()` has dropped a packet from or to this address. */
export function hasDroppedPackets(address: string): boolean {
  const rules = runTool('iptables', '--wait', '--list', 'FORWARD', '--verbose', '--numeric', '--exact').split('\n');
  return rules.some((rule) => {
    const [packets, , target, ...rest] = rule.trim().split(/\s+/);
    return target === 'DROP' && rest.includes(address) && Number(packets) > 0;
  });
}
