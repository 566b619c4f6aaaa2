import { deepStrictEqual, match, notStrictEqual, strictEqual } from 'assert';
import { eachHasItsPage, NGINX_PACKAGES, nginxImage, nginxVersion, page, PORT, writePage } from './nginx';
import { WebChart } from '../../../../examples/web/main';
import { BUSYBOX } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { showDrain, showKill, showScale, showUpdate } from '../../support/columns';
import { example, startRendered } from '../../support/example';
import { Pod } from '../../support/pod';
import { PodHistory } from '../../support/pod-history';

export const webOrder: Scenario = {
  name: 'web-order',
  description: 'web servers start, update and stop in order, and each keeps its name and its pages',
  system: 'nginx',
  images: () => [nginxImage()],
  packages: NGINX_PACKAGES,
  disturbs: true,
  run: async (context) => {
    const history = await context.onHost(() => PodHistory.start(context, 'web'));
    const set = await startRendered(context, example(context, WebChart));
    deepStrictEqual(await history.whenRecorded(6), [
      'created 0',
      'ready 0',
      'created 1',
      'ready 1',
      'created 2',
      'ready 2',
    ]);
    const { pods } = set.identity;
    context.runs('nginx', await nginxVersion(context, 'web-0'));
    for (const { name } of pods) await writePage(context, name, `the page of ${name}`);
    const client = await startClient(context, BUSYBOX);
    await eachHasItsPage(context, client, pods);
    const eachHas = () => eachHasItsPage(context, client, pods);
    const before = await set.pod(1);
    await showKill(set, before, {
      back: async (after) => {
        notStrictEqual(after.address, before.address);
        await eachHas();
      },
    });
    await showUpdate(context, set, () => context.apply(example(context, WebChart, { release: '2' })), eachHas, 180);
    await showScale(set, (added) => hasNoPageYet(context, client, added), eachHas);

    const [volumes, smaller] = [await set.volumes(), await set.follow(true)];
    await set.scale(1);
    await set.whenComplete();
    deepStrictEqual(await smaller.whenRecorded(4), ['ending 2', 'deleted 2', 'ending 1', 'deleted 1']);
    await set.scale(3);
    await set.whenComplete();
    deepStrictEqual(await set.volumes(), volumes);
    await eachHas();
    await showDrain(context, set, (await set.pod(1)).node, {
      away: () => eachHasItsPage(context, client, [pods[0], pods[2]]),
      back: eachHas,
    });
  },
};

/** Asserts that a new pod is serving from its own empty volume, and then gives it a page like the others. */
async function hasNoPageYet(context: Context, client: string, { name, address }: Pod): Promise<void> {
  match(await context.exec(client, ['sh', '-c', `wget -O - http://${address}:${PORT}/ 2>&1 || true`]), / 40[34] /);
  await writePage(context, name, `the page of ${name}`);
  strictEqual(await page(context, client, address), `the page of ${name}`);
}
