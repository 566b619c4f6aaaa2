import { deepStrictEqual, match, strictEqual } from 'assert';
import { IMAGE, glusterImage } from './image';
import { GlusterFsChart } from '../../../../examples/glusterfs/main';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { showLess } from '../../support/columns';
import { example, startRendered, withReplicas } from '../../support/example';
import { Ledger, wordsIn } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { leadsTo } from '../../support/lookup';

export const glusterVolume: Scenario = {
  name: 'glusterfs-volume',
  description:
    'GlusterFS servers keep their ids, a file written through a FUSE mount reaches every brick, a brick that was away is healed, and a fourth copy is added and removed',
  system: 'GlusterFS',
  images: () => [glusterImage()],
  ownImages: new Map([[IMAGE, 'a published version: users build it']]),
  packages: new Map([['/usr/sbin/glusterd', 'glusterfs-server']]),
  privileged: true,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startWithLateServers(context);
    const { pods, serviceFqdn } = set.identity;
    const gluster = (...args: string[]) => context.exec('gluster-0', ['gluster', '--mode=script', ...args], 130);
    // Wait until all servers are connected, because a disconnected server would miss the change, and a change that
    // failed halfway cannot be repeated.
    const change = async (servers: number, ...args: string[]) => {
      for (const { name } of (await set.pods()).slice(0, servers)) {
        await context.eventually(`${name} to be connected to all others`, async () => {
          const status = await context.exec(name, ['gluster', 'peer', 'status']);
          strictEqual(status.match(/Peer in Cluster \(Connected\)/g)?.length, servers - 1, status);
        });
      }
      await gluster(...args);
    };
    const ids = () =>
      Promise.all(pods.map(({ name }) => context.exec(name, ['grep', 'UUID', '/var/lib/glusterd/glusterd.info'])));
    context.runs('glusterfs', /glusterfs (\S+)/.exec(await gluster('--version'))![1]);
    const pool = await gluster('pool', 'list');
    for (const { fqdn } of pods.slice(1)) match(pool, new RegExp(`${fqdn}\\s+Connected`));
    const first = await ids();

    const client = await startClient(context, IMAGE, {}, { pod: {}, container: { privileged: true } });
    await context.exec(
      client,
      ['glusterfs', ...pods.map(({ fqdn }) => `--volfile-server=${fqdn}`), '--volfile-id=gv0', '/data'],
      120,
    );
    const ledger = new Ledger(context, set, {
      add: (word) => context.exec(client, ['sh', '-c', 'echo "$0" | dd "of=/data/$0" conv=fsync', word], 90),
      read: async (pod) => {
        // Trigger healing, which would otherwise wait up to ten minutes. The command may fail, since only the content
        // of the brick is checked.
        await gluster('volume', 'heal', 'gv0').catch(() => undefined);
        return wordsIn(await context.exec(pod, ['sh', '-c', 'cat /bricks/gv0/*']));
      },
    });
    await ledger.replicate('first');
    await ledger.showDrain(await set.pod(2));
    await ledger.showKill(await set.pod(0));
    await ledger.showUpdate();

    const fourth = `gluster-3.${serviceFqdn}`;
    await set.scale(4);
    const address = await context.until(
      'gluster-3 to have an address',
      120,
      async () => (await set.pod(3)).address || undefined,
    );
    await leadsTo(context, 'gluster-0', fourth, address);
    await context.eventually('gluster-3 to answer', () => context.exec('gluster-3', ['gluster', 'peer', 'status']));
    await change(3, 'peer', 'probe', fourth);
    await change(4, 'volume', 'add-brick', 'gv0', 'replica', '4', `${fourth}:/bricks/gv0`);
    await set.whenComplete();
    await ledger.replicate('four');
    await change(4, 'volume', 'remove-brick', 'gv0', 'replica', '3', `${fourth}:/bricks/gv0`, 'force');
    await change(4, 'peer', 'detach', fourth);
    await showLess(set, () => ledger.replicate('three'));
    deepStrictEqual(await ids(), first);
  },
};

/** Pod 0 must still create the volume after a whole round in which the others were missing. */
async function startWithLateServers(context: Context): Promise<LiveSet> {
  const rendered = example(context, GlusterFsChart);
  await context.apply(withReplicas(rendered, 1));
  await context.eventually('pod 0 to miss the others a second time', async () => {
    match(
      await context.kubectl.run(['logs', `--namespace=${context.namespace}`, 'gluster-0']),
      /(peer probe: failed.*){3}/s,
    );
  });
  return startRendered(context, rendered);
}
