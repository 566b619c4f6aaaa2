import { setTimeout } from 'timers/promises';
import { runTool } from '../../../harness/build/cached-folder';
import type { Context } from '../../runner/context';

/** The source of a connection, and the address that answers it, which is a pod's even if the client used a Service. */
const TRACKED_CONNECTION = /src=(\S+) dst=\S+ sport=(\d+) .* src=(\S+) dst=\S+ sport=(\d+) /g;
/** The kernel remembers a connection for at least ten seconds after it was reset or closed. */
const MILLISECONDS_BETWEEN_LOOKS = 2000;

interface Connection {
  readonly from: string;
  readonly to: string;
  readonly port: string;
}

/** Runs an action, and returns the TCP connections that were attempted meanwhile between the pods of two namespaces. */
export async function contactsDuring(one: Context, other: Context, action: () => Promise<void>): Promise<string[]> {
  // These can belong to earlier pods with the same addresses.
  const earlier = trackedConnections();
  const connections = new Map<string, Connection>();
  const pods = new Map<string, { readonly namespace: string; readonly name: string }>();
  const look = async () => {
    for (const [key, connection] of trackedConnections()) if (!earlier.has(key)) connections.set(key, connection);
    for (const context of [one, other]) {
      const { items } = await context.client.get(context.path('pods'));
      for (const { metadata, status } of items) if (status.podIP) pods.set(status.podIP, metadata);
    }
  };

  let hasEnded = false;
  const keepLooking = async () => {
    while (!hasEnded) {
      await look();
      await setTimeout(MILLISECONDS_BETWEEN_LOOKS);
    }
  };
  // Even if a look fails, the action must end first, or it would go on during the next fault.
  const outcomes = await Promise.allSettled([action().finally(() => (hasEnded = true)), keepLooking()]);
  for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  await look();

  const contacts = [...connections.values()].flatMap(({ from, to, port }) => {
    const [client, server] = [pods.get(from), pods.get(to)];
    if (!client || !server || client.namespace === server.namespace) return [];
    return `${client.namespace}/${client.name} to ${server.namespace}/${server.name}:${port}`;
  });
  return [...new Set(contacts)].sort();
}

function trackedConnections(): Map<string, Connection> {
  const table = runTool('conntrack', '--dump', '--proto', 'tcp');
  return new Map(
    [...table.matchAll(TRACKED_CONNECTION)].map(([, from, fromPort, to, port]) => [
      `${from}:${fromPort} ${to}:${port}`,
      { from, to, port },
    ]),
  );
}
