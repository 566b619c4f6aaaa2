import { strictEqual } from 'assert';
import { POD_NAME_LABEL } from '../../../src/model/identity/labels';
import { Context } from '../runner/context';

/** The cluster's DNS pods. Each is queried directly, because their Service would pick one at random. */
const SERVERS = '/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns';
/** One second longer than the Corefile of kubeadm up to 1.31 caches a positive or negative answer. */
const KEPT = 31;
/** About how many seconds pass on a busy machine until a new pod has an address in its EndpointSlice. */
const UNTIL_PUBLISHED = 15;
const END = '--';

/** Queries every DNS server from a pod until all answers satisfy `wanted`, and returns one of the answers. */
export async function everyServer(
  context: Context,
  pod: string,
  type: 'a' | 'srv',
  name: string,
  wanted: (answer: string) => boolean,
  what = 'as wanted',
  seconds = 45,
): Promise<string> {
  const { items } = await context.client.get(SERVERS);
  const servers = items.map(({ status }: any) => status.podIP);
  strictEqual(servers.length > 0, true, 'the cluster has no DNS server with the label k8s-app=kube-dns');
  const script = `for server; do nslookup -type=${type} ${name}. $server 2>&1; echo ${END}; done`;
  return context.until(`every DNS server to answer ${pod} ${what}: ${type} ${name}`, seconds, async () => {
    const answers = (await context.exec(pod, ['sh', '-c', script, 'ask', ...servers])).split(`${END}\n`).slice(0, -1);
    return answers.length === servers.length && answers.every(wanted) && answers[0];
  });
}

/** Waits until every DNS server resolves the name to exactly this address. */
export function leadsTo(context: Context, pod: string, name: string, address: string): Promise<string> {
  const only = (answer: string) => addresses(answer).join() === address;
  return everyServer(context, pod, 'a', name, only, `with ${address}`);
}

/** Waits until every DNS server gives a negative answer for the name. */
export function isDenied(context: Context, pod: string, name: string, seconds?: number): Promise<string> {
  return everyServer(context, pod, 'a', name, (answer) => /NXDOMAIN|No answer/.test(answer), 'with a denial', seconds);
}

/** Waits until the cached answers for a name have expired. No pod may look the name up in the meantime. */
export async function whenForgotten(context: Context, name: string): Promise<void> {
  const start = performance.now();
  await context.until(
    `what was said of ${name} to be forgotten`,
    KEPT + 10,
    () => performance.now() - start > KEPT * 1000,
  );
}

/**
 * Whether a pod is a member of a StatefulSet that a client may not reach yet. A DNS server can still have the address
 * of the pod that it has replaced. Its readiness can also change again, since a sidecar restarts once after a restore.
 *
 * @param isCached whether the cluster's DNS caches its answers
 */
export function isSettlingMember({ metadata, status }: any, now: number, isCached: boolean): boolean {
  if (metadata.labels?.[POD_NAME_LABEL] === undefined) return false;
  const secondsSince = (time: string) => (now - Date.parse(time)) / 1000;
  if (secondsSince(metadata.creationTimestamp) < UNTIL_PUBLISHED + (isCached ? KEPT : 0)) return true;
  const readiness = status.conditions?.find(({ type }: any) => type === 'Ready');
  return readiness !== undefined && secondsSince(readiness.lastTransitionTime) < UNTIL_PUBLISHED;
}

/** The addresses in the output of nslookup, except for the address of the DNS server. */
export function addresses(answer: string): string[] {
  return [...answer.matchAll(/^Address: (\S+)$/gm)].map(([, address]) => address);
}
