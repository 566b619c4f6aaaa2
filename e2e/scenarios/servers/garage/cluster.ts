import { deepStrictEqual, match, rejects, strictEqual } from 'assert';
import { createHash } from 'crypto';
import { join } from 'path';
import { GarageChart } from '../../../../examples/garage/main';
import { condaPackages } from '../../../harness/build/conda-packages';
import { Image } from '../../../harness/images/image';
import { staticBusybox } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { CURL_PACKAGES, curlImage, startCurl } from '../../support/curl';
import { example } from '../../support/example';
import { Ledger } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { followReadme, whenWaiting } from '../../support/readme-steps';
import { showStopOfAll } from '../../support/stop-all';

export const garageCluster: Scenario = {
  name: 'garage-cluster',
  description:
    'A Job connects three Garage nodes and creates their layout once, and they keep their objects through a rolling update, a stop of all pods and the lost disks of one node',
  system: 'Garage',
  images: () => [garageImage(), staticBusybox(), curlImage()],
  packages: CURL_PACKAGES,
  slow: true,
  run: async (context) => {
    await followReadme(context, 'garage', 'secret');
    const rendered = example(context, GarageChart);
    const set = await LiveSet.apply(context, rendered);
    await whenJobIsComplete(context);
    await set.whenComplete(600);
    await rejects(context.exec('garage-0', ['sh', '-c', 'true']), /not found/);
    const admin = async (endpoint: string) =>
      JSON.parse(await context.exec('garage-0', ['/garage', 'json-api', endpoint], 60));
    const whenAllAreUp = () =>
      context.eventually('three connected storage nodes', async () => {
        const { status, storageNodes, storageNodesUp } = await admin('GetClusterHealth');
        deepStrictEqual([status, storageNodes, storageNodesUp], ['healthy', 3, 3]);
      });
    await whenAllAreUp();
    const layout = await admin('GetClusterLayout');
    strictEqual(layout.version, 1);

    const printed = await followReadme(context, 'garage', 'bucket');
    const [keyId, secretKey] = [/Key ID: +(\w+)/, /Secret key: +(\w+)/].map((line) => line.exec(printed)![1]);
    const curl = await startCurl(context);
    const s3 = (host: string, key: string, body = '') => {
      const signed = ['--aws-sigv4', 'aws:amz:garage:s3', '--user', `${keyId}:${secretKey}`];
      const hash = ['--header', `x-amz-content-sha256: ${createHash('sha256').update(body).digest('hex')}`];
      const upload = body === '' ? [] : ['-X', 'PUT', '--data-binary', '@-'];
      return curl([...signed, ...hash, ...upload, `http://${host}:3900/files/${key}`], body || undefined);
    };
    const ledger = new Ledger(context, set, {
      add: (word) => s3('garage-s3', word, contentOf(word)),
      read: async (pod) => {
        const keys = [...(await s3(`${pod}-peer`, '')).matchAll(/<Key>(\w+)<\/Key>/g)].map(([, key]) => key);
        for (const key of keys) strictEqual(await s3(`${pod}-peer`, key), contentOf(key));
        return keys;
      },
    });
    await ledger.replicate('first');
    await ledger.showUpdate();

    await showStopOfAll(context, set);
    await whenAllAreUp();
    await ledger.verify();
    await ledger.replicate('restarted');

    context.step('the Job runs again, and leaves the layout as it is');
    await followReadme(context, 'garage', 'delete-job');
    await context.client.apply(rendered.objects.filter(({ kind }) => kind === 'Job'));
    await whenJobIsComplete(context);
    deepStrictEqual(await admin('GetClusterLayout'), layout);
    await ledger.verify();

    const first = await set.pod(0);
    await set.loseDisk(first);
    await whenWaiting(context, first.name, first.uid);
    await followReadme(context, 'garage', 'empty-node');
    await set.whenComplete(600);
    await whenAllAreUp();
    await ledger.replicate('emptied');
    await context.eventually('only the new layout to be in use', async () =>
      match(await context.exec('garage-1', ['/garage', 'layout', 'history']), /in a stable state/),
    );
  },
};

/** Garage keeps small objects with its metadata. This one is large enough to go to the data volume. */
function contentOf(word: string): string {
  return `${word}\n`.repeat(5000);
}

async function whenJobIsComplete(context: Context): Promise<void> {
  const isComplete = async () => {
    const { items } = await context.client.get(context.path('batch/v1/jobs'));
    return items.length === 1 && items[0].status.succeeded === 1;
  };
  await context.until('the Job to complete', 900, isComplete, 1000);
}

/** The published image has only the file /garage. conda-forge's build also needs its shared libraries. */
export function garageImage(): Image {
  const program = join(condaPackages('garage=2.2.0'), 'bin/garage');
  return {
    name: 'dxflrs/garage:v2.2.0',
    // The program stays at its own path, because it finds its libraries relative to that.
    programs: { [program]: program },
    links: { '/garage': program },
    variables: { RUST_LOG: 'garage=info' },
  };
}
