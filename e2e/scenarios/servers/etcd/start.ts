import { strictEqual } from 'assert';
import { OF_ETCD } from './etcd';
import { EtcdChart } from '../../../../examples/etcd/main';
import { BUSYBOX } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { dnsPatchFor, keepAnswers, patchCoreDns } from '../../support/core-dns';
import { example } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { isDenied, whenForgotten } from '../../support/lookup';

/**
 * How many times the start with the patched Corefile is measured. A start without the patch takes half a minute, so
 * this count does not apply to it.
 */
const ROUNDS = 3;
/**
 * The limit in seconds from the apply to three ready members, with the patched Corefile. It allows for several
 * readiness periods on a busy machine, and is shorter than a cached negative answer.
 */
const PROMISED = 25;

export const etcdStart: Scenario = {
  name: 'etcd-start',
  description: 'the first start of etcd waits for cached negative DNS answers to expire, unless CoreDNS is patched',
  ...OF_ETCD,
  disturbs: true,
  alone: 'cluster',
  changesDns: true,
  slow: true,
  run: async (context) => {
    await keepAnswers(context);
    const client = await startClient(context, BUSYBOX);
    for (let round = 1; round <= context.rounds; round++) {
      if (round > 1) await whenForgotten(context, 'the members of the round before');
      const seconds = await firstStart(context, client, `Corefile of kubeadm up to 1.31, round ${round}`);
      strictEqual(seconds > PROMISED, true, `the first start took ${seconds} s: there is nothing to cure here`);
    }
    await patchCoreDns(context, await dnsPatchFor(context, 'etcd'));
    for (let round = 1; round <= ROUNDS; round++) {
      await firstStart(context, client, `patched, round ${round}`, PROMISED);
    }
  },
};

/**
 * Measures the time from the apply until a new StatefulSet is ready, and then deletes it. Every DNS server is first
 * made to cache negative answers for its pods, as sometimes happens when a member looks up its peers too early.
 *
 * @returns the seconds
 */
async function firstStart(context: Context, client: string, corefile: string, most?: number): Promise<number> {
  const rendered = example(context, EtcdChart);
  const names = rendered.declared.identity.pods.map(({ fqdn }) => fqdn);
  for (const name of names) await isDenied(context, client, name);
  const start = performance.now();
  const set = await LiveSet.apply(context, rendered);
  await set.whenComplete();
  const seconds = (performance.now() - start) / 1000;
  context.measure(`first start, ${corefile}`, seconds, most);
  await context.kubectl.run(['delete', `--namespace=${context.namespace}`, 'statefulset/etcd', '--wait'], 60);
  await context.until('every member to be gone', 90, async () => (await set.pods()).length === 0);
  await context.kubectl.run(
    ['delete', `--namespace=${context.namespace}`, 'persistentvolumeclaims', '--all', '--wait'],
    90,
  );
  return seconds;
}
