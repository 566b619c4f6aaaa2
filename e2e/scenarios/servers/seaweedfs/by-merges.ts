import { deepStrictEqual, ok, strictEqual } from 'assert';
import { Items } from './items';
import { SeaweedFsChart, SeaweedFsChartProps } from '../../../../examples/seaweedfs/main';
import { compare } from '../../../../src/diff/pipeline/compare';
import { kubernetesBinary } from '../../../harness/build/kubernetes-binary';
import { Image } from '../../../harness/images/image';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { example } from '../../support/example';
import { logOf } from '../../support/jobs';
import { Merges } from '../../support/merges';
import { whenRolledOut } from '../../support/rollout';
import { seaweedImage } from '../../topics/rehearse/images';

const MASTER = 'http://master-client:9333';
const STAYING = ['data-master-0', 'data-master-1', 'data-master-2', 'data-volume-0', 'data-volume-1', 'data-volume-2'];

/** The image has kubectl 1.34, like the cluster. That build needs the loader, which `true` brings along. */
function kubectlImage(): Image {
  const program = '/usr/local/bin/kubectl';
  const programs = { [program]: kubernetesBinary('kubectl', '1.34'), '/usr/bin/true': '/usr/bin/true' };
  return { name: 'registry.k8s.io/kubectl:v1.35.0', programs, entrypoint: [program] };
}

/** Changes the example only by merges. It reads from the cluster, but writes nothing else to it. */
class Store extends Merges {
  /** @returns the ids of the hazards that `diff` reports */
  public async mergeProps(props: SeaweedFsChartProps): Promise<string[]> {
    this.context.step(`merge: ${JSON.stringify(props)}`);
    const { objects } = example(this.context, SeaweedFsChart, props);
    const { changes } = compare(this.applied, objects, { minor: 35 });
    await this.replaceWith(objects);
    await whenRolledOut(this.context, 420);
    return changes.filter(({ effect }) => effect === 'hazard').map(({ ruleId }) => ruleId);
  }

  public async list(resource: string): Promise<any[]> {
    return (await this.context.client.get(this.context.path(resource))).items;
  }

  public async whenJobsComplete(): Promise<void> {
    const areComplete = async () => (await this.list('batch/v1/jobs')).every(({ status }) => status.succeeded > 0);
    await this.context.until('the Jobs to complete', 600, areComplete, 2000);
  }

  /** The PVCs that nobody has deleted. */
  public async claims(): Promise<string[]> {
    const claims = await this.list('persistentvolumeclaims');
    return claims.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.name);
  }
}

const ask = (context: Context, client: string, url: string) => context.exec(client, ['wget', '-qO-', url], 60);

/** The zone and the number of volumes of each volume server that the masters know. */
async function serversOf(context: Context, client: string): Promise<Record<string, { zone: string; volumes: number }>> {
  const { Topology } = JSON.parse(await ask(context, client, `${MASTER}/dir/status`));
  const racks: any[] = Topology.DataCenters.flatMap(({ Racks }: any) => Racks);
  const servers = racks.flatMap(({ Id, DataNodes }) =>
    (DataNodes ?? []).map(({ Url, Volumes }: any) => [Url.split('.')[0], { zone: Id, volumes: Volumes }]),
  );
  return Object.fromEntries(servers);
}

export const seaweedByMerges: Scenario = {
  name: 'seaweedfs-by-merges',
  description:
    'the example `seaweedfs` grows from three volume servers to five and shrinks again by merges alone while it takes writes, and both copies of every acknowledged item stay readable; without the drain, its Jobs refuse to delete the PVCs',
  system: 'SeaweedFS',
  images: () => [seaweedImage(), kubectlImage()],
  slow: true,
  ours: true,
  run: async (context) => {
    const store = new Store(context);
    const client = await startClient(context, seaweedImage().name, { 'seaweedfs-client': 'true' });
    const servers = () => serversOf(context, client);
    const whenRegistered = (count: number) =>
      context.eventually(`the masters to know ${count} volume servers`, async () =>
        strictEqual(Object.keys(await servers()).length, count),
      );
    /** Asks for new volumes, as the master does by itself when others are full. */
    const grow = () => ask(context, client, `${MASTER}/vol/grow?count=1`).catch(() => 'refused');

    await store.mergeProps({});
    await whenRegistered(3);
    context.runs('weed', /\d+\.\d+/.exec(await context.exec('master-0', ['weed', 'version']))![0]);
    const zones = Object.values(await servers()).map(({ zone }) => zone);
    deepStrictEqual(zones.sort(), ['zone-a', 'zone-b', 'zone-c']);
    const items = await Items.write(context, client, MASTER);
    await items.assertTwoCopies();

    deepStrictEqual(await store.mergeProps({ replicas: 5 }), []);
    await whenRegistered(5);
    await context.eventually('both new pods to get a volume', async () => {
      await grow();
      const { 'volume-3': fourth, 'volume-4': fifth } = await servers();
      ok(fourth.volumes > 0 && fifth.volumes > 0);
    });
    await items.untilMore(40);
    await items.assertTwoCopies();

    context.step('the drain is skipped, and the Jobs must keep the PVCs');
    await store.mergeProps({ replicas: 3, formerReplicas: 5 });
    await context.eventually('both Jobs to refuse', async () => {
      const pods = await store.list('pods?labelSelector=job-name');
      const logs = pods.map(({ metadata, spec }) => logOf(context, metadata.name, spec.initContainers[1].name));
      strictEqual((await Promise.all(logs)).filter((log) => log.includes('This PVC still has data')).length, 2);
    });
    const lacking = (await items.copies()).filter((count) => count < 2).length;
    context.step(`${lacking} acknowledged items lack a copy`);
    ok(lacking > 0, 'the removed pods held no items');
    await store.mergeProps({ replicas: 5 });
    await whenRegistered(5);
    await items.assertTwoCopies();

    deepStrictEqual(await store.mergeProps({ replicas: 5, drainTo: 3 }), []);
    await store.whenJobsComplete();
    for (let attempt = 0; attempt < 6; attempt++) await grow();
    await items.assertTwoCopies();
    const { 'volume-3': fourth, 'volume-4': fifth } = await servers();
    deepStrictEqual([fourth.volumes, fifth.volumes], [0, 0]);
    strictEqual((await context.client.get(context.path('apps/v1/statefulsets/volume'))).status.readyReplicas, 5);

    deepStrictEqual(await store.mergeProps({ replicas: 3 }), ['diff-replicas-down']);
    await whenRegistered(3);
    await items.assertTwoCopies();

    deepStrictEqual(await store.mergeProps({ replicas: 3, formerReplicas: 5 }), []);
    await store.whenJobsComplete();
    deepStrictEqual(await store.claims(), STAYING);
    await store.mergeProps({});
    await context.eventually('the PVCs to be gone', async () =>
      strictEqual((await store.list('persistentvolumeclaims')).length, STAYING.length),
    );
    await items.assertTwoCopies();
    context.step(`${items.acknowledged} writes were acknowledged, and ${items.refused} were refused`);
  },
};
