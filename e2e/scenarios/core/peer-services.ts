import { strictEqual } from 'assert';
import * as kplus from 'cdk8s-plus-28';
import { PodIdentity } from '../../../src';
import { Endpoints } from '../../dns/delays/endpoints';
import { BUSYBOX } from '../../harness/images/library';
import { Scenario } from '../runner/scenario';
import { RESTRICTED } from '../support/client-pod';
import { LiveSet } from '../support/live-set';
import { memberSet, PORT } from '../support/member-set';
import { Attempt, Prober } from '../support/prober';

/**
 * The limit in seconds. kube-proxy batches changes for one second (`iptables.minSyncPeriod`, kubernetes v1.28.15
 * pkg/proxy/apis/config/v1alpha1/defaults.go), and the rest allows for a busy machine.
 */
const FIRST_CONTACT = 2;
/** The limit in seconds for a replaced pod, whose old address kube-proxy must remove first. */
const AGAIN = 3;

/** Seconds since 1970, by the clock of the pod. */
const NOW = "ts '%.s'";

/** Serves the pod's name, an id that is unique to this start, and the time at which it began to listen. */
const TELLS_ITS_LIFE = `trap 'exit 0' TERM
cd /tmp && httpd -p ${PORT}
echo "$POD_NAME $(cat /proc/sys/kernel/random/uuid) $(echo | ${NOW})" > index.html
while :; do sleep 1 & wait $!; done`;

const ask = (name: string) => `timeout 1 wget -q -O- http://${name}:${PORT} 2>/dev/null | ${NOW}`;

/**
 * A member's response, with the time at which it arrived, the pod that gave it, and the time at which that pod began to
 * listen.
 */
interface Answer {
  readonly received: number;
  readonly name: string;
  readonly life: string;
  readonly since: number;
}

function parseAnswer(text: string): Answer | undefined {
  const [, received, name, life, since] = /^(\S+) (member-\d) (\S+) (\S+) /.exec(text) ?? [];
  return life === undefined ? undefined : { received: Number(received), name, life, since: Number(since) };
}

/** Whether the response comes from this member's current pod, and not from the one that it replaced. */
const says =
  ({ name }: PodIdentity, before?: string) =>
  (text: string) => {
    const answer = parseAnswer(text);
    return answer !== undefined && answer.name === name && answer.life !== before;
  };

/** The seconds until the first response, counted from when the address is in the API and the member is listening. */
function delay({ at, text }: Attempt, endpoint: number): number {
  const { received, since } = parseAnswer(text)!;
  return Math.max(0, Math.min((at - endpoint) / 1000, received - since));
}

export const peerServices: Scenario = {
  name: 'peer-services',
  description:
    'every member is reachable through its own Service within two seconds of its start, and within three after it is replaced',
  alone: 'cluster',
  run: async (context) => {
    const rendered = context.synth((chart) => {
      const workload = memberSet(chart, {
        script: TELLS_ITS_LIFE,
        claim: false,
        podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
      });
      workload.addPeerServices();
      return workload;
    });
    const { pods } = rendered.declared.identity;
    const endpoints = await context.onHost(() => Endpoints.start(context.client));
    context.atEnd(async () => endpoints.stop());
    // Start the client before the members, like a member that starts before its peers.
    await context.client.create(client(context.namespace));
    await context.started(
      'the client to run',
      60,
      async () => (await context.client.get(context.path('pods/client'))).status.phase === 'Running',
    );
    await context.apply({ objects: rendered.objects.filter(({ kind }) => kind === 'Service') });
    const byPeer = await Promise.all(pods.map(({ peerFqdn }) => Prober.start(context, 'client', ask(peerFqdn))));
    const byPod = await Prober.start(context, 'client', ask(pods[0].fqdn));
    const set = await LiveSet.start(context, rendered);
    const met: Attempt[] = [];
    for (const [at, pod] of pods.entries()) {
      met.push(await byPeer[at].first(`${pod.peerFqdn} to answer`, 60, says(pod)));
    }
    const delays = await Promise.all(
      (await set.pods()).map(async ({ address }, at) => delay(met[at], await endpoints.when(address))),
    );
    context.measure(
      'first contact by the peer Service, since the member listens and has an address, the slowest of three',
      Math.max(...delays),
      FIRST_CONTACT,
    );
    const metByPod = await byPod.first(`${pods[0].fqdn} to answer`, 60, says(pods[0]));
    context.measure(
      'the same by the name of the headless Service',
      delay(metByPod, await endpoints.when((await set.pod(0)).address)),
    );
    byPod.stop();

    const again: Contact[] = [];
    for (const [at, pod] of pods.entries()) {
      again.push(await replaced(set, endpoints, byPeer[at], pod, parseAnswer(met[at].text)!.life));
    }
    context.measure(
      'contact again by the peer Service, since the next member listens and has an address, the slowest of three',
      Math.max(...again.map(({ late }) => late)),
      AGAIN,
    );
    context.measure(
      'without contact in all, by the peer Service, the longest of three',
      Math.max(...again.map(({ without }) => without)),
    );
  },
};

/** The delays in seconds after a member was replaced. */
interface Contact {
  /** The time to the first response, from when the new pod listens and has an address. */
  readonly late: number;
  /** The time between the last response of the old pod and the first of the new one. */
  readonly without: number;
}

async function replaced(
  set: LiveSet,
  endpoints: Endpoints,
  asked: Prober,
  pod: PodIdentity,
  life: string,
): Promise<Contact> {
  const before = await set.pod(pod.ordinal);
  await set.remove(before);
  const again = await asked.first(`the next ${pod.name} to answer by its peer Service`, 60, says(pod, life));
  const after = await set.whenReplaced(before);
  strictEqual(after.name, before.name);
  const lost = asked.last((text) => parseAnswer(text)?.life === life)!;
  return { late: delay(again, await endpoints.when(after.address)), without: (again.at - lost.at) / 1000 };
}

function client(namespace: string) {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'client', namespace },
    spec: {
      securityContext: RESTRICTED.pod,
      terminationGracePeriodSeconds: 1,
      containers: [
        { name: 'client', image: BUSYBOX, command: ['sleep', '3600'], securityContext: RESTRICTED.container },
      ],
    },
  };
}
