import { deepStrictEqual, match } from 'assert';
import { IMAGE, glusterImage } from './image';
import { GlusterFsChart } from '../../../examples/glusterfs/main';
import { startClient } from '../client-pod';
import { startExample } from '../example';
import { Ledger, wordsIn } from '../ledger';
import { Scenario } from '../scenario';

export const glusterVolume: Scenario = {
  name: 'glusterfs-volume',
  law: 'GlusterFS servers keep their ids, a file written through a FUSE mount reaches every brick, and a brick that was away is healed',
  system: 'GlusterFS',
  images: () => [glusterImage()],
  ownImages: new Map([[IMAGE, 'a published version: users build it']]),
  packages: new Map([['/usr/sbin/glusterd', 'glusterfs-server']]),
  privileged: true,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startExample(context, GlusterFsChart);
    const { pods } = set.identity;
    const gluster = (...args: string[]) => context.exec('gluster-0', ['gluster', '--mode=script', ...args], 130);
    const ids = () => Promise.all(pods.map(({ name }) => context.exec(name, ['grep', 'UUID', '/var/lib/glusterd/glusterd.info'])));
    context.runs('glusterfs', /glusterfs (\S+)/.exec(await gluster('--version'))![1]);
    const pool = await gluster('pool', 'list');
    for (const { fqdn } of pods.slice(1)) match(pool, new RegExp(`${fqdn}\\s+Connected`));
    const first = await ids();

    const client = await startClient(context, IMAGE, {}, { pod: {}, container: { privileged: true } });
    await context.exec(client, ['glusterfs', ...pods.map(({ fqdn }) => `--volfile-server=${fqdn}`), '--volfile-id=gv0', '/data'], 120);
    const ledger = new Ledger(context, set, {
      add: (word) => context.exec(client, ['sh', '-c', 'echo "$0" | dd "of=/data/$0" conv=fsync', word], 90),
      read: async (pod) => {
        // Healing would otherwise wait for its next round, up to ten minutes. What counts is the brick, not whether this was taken.
        await gluster('volume', 'heal', 'gv0').catch(() => undefined);
        return wordsIn(await context.exec(pod, ['sh', '-c', 'cat /bricks/gv0/*']));
      },
    });
    await ledger.replicate('first');
    context.shows('members see each other');
    await ledger.showDrain(await set.pod(2));
    await ledger.showKill(await set.pod(0));
    await ledger.showUpdate();
    deepStrictEqual(await ids(), first);
  },
};
