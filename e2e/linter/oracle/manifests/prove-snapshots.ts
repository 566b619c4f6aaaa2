import { deepStrictEqual, match } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Cluster } from './cluster';
import { ensureNamespace } from './ensure';
import { Version } from './versions';
import { ClaimRetention, RestoreClaimsOptions, StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { waitFor } from '../../../harness/process/wait';
import { filledIn, pageBlock } from '../../../scenarios/servers/faults/page-commands';
import { Shell } from '../../procedures/shell';
import { Part } from '../tally';

/** The timeout in seconds. */
const LIMIT = 120;
const SNAPSHOTS = { snapshot: 'snap-{ordinal-5}', ordinals: [5, 6] };
const RESTORED = { 'data-orders-5': 'snap-0', 'data-orders-6': 'snap-1' };
const PRUNE = '--prune -l app.kubernetes.io/name=orders --prune-allowlist=core/v1/PersistentVolumeClaim';

/** The StatefulSet `orders` in its own namespace, applied with kubectl as a user would. */
class Orders {
  private readonly folder: string;
  private readonly shell: Shell;

  public constructor(
    private readonly cluster: Cluster,
    private readonly namespace: string,
  ) {
    this.folder = cluster.plane.folder.file(namespace);
    this.shell = new Shell(cluster.plane, this.folder);
    mkdirSync(`${this.folder}/dist`);
  }

  public synth(restore?: RestoreClaimsOptions, props: StatefulWorkloadProps = {}): this {
    const app = new App();
    const workload = new StatefulWorkload(new Chart(app, 'chart', { namespace: this.namespace }), 'orders', {
      replicas: 2,
      ordinalsStart: 5,
      runAs: 1000,
      ...props,
    });
    workload
      .addContainer({
        image: 'registry.k8s.io/pause:3.9',
        ports: [{ name: 'http', number: 80 }],
        readiness: kplus.Probe.fromTcpSocket({ port: 80 }),
      })
      .mount('/data', workload.claim('data', { storage: Size.gibibytes(1) }));
    if (restore) workload.restoreClaims('data', restore);
    writeFileSync(`${this.folder}/dist/chart.yaml`, app.synthYaml());
    return this;
  }

  /** Applies it, and waits until all pods are ready. */
  public async apply(options = ''): Promise<void> {
    await ensureNamespace(this.cluster.plane.client, this.namespace);
    await this.shell.succeed(`kubectl -n ${this.namespace} apply -f dist ${options}`);
    await this.shell.succeed(`kubectl -n ${this.namespace} rollout status statefulset/orders --timeout=${LIMIT}s`);
  }

  public async runPage(block: string, page: string): Promise<void> {
    await ensureNamespace(this.cluster.plane.client, this.namespace);
    await this.shell.succeed(filledIn(pageBlock(page, block), this.namespace, {}));
  }

  /** The objects that are not being deleted, as the API server has them now. */
  public async list(resource: 'pods' | 'persistentvolumeclaims'): Promise<KubernetesObject[]> {
    const { items } = await this.cluster.plane.client.get(`/api/v1/namespaces/${this.namespace}/${resource}`);
    return items.filter(({ metadata }: KubernetesObject) => !metadata.deletionTimestamp);
  }

  /** The snapshot that each PVC has as its data source. */
  public async sources(): Promise<Record<string, string | undefined>> {
    return Object.fromEntries(
      (await this.list('persistentvolumeclaims')).map(({ metadata, spec }) => [metadata.name, spec.dataSource?.name]),
    );
  }

  public async claimUids(): Promise<unknown[]> {
    return (await this.list('persistentvolumeclaims')).map(({ metadata }) => metadata.uid);
  }
}

/** There is no CSI driver, so these cases never read the content of a snapshot. */
const CASES: ReadonlyArray<readonly [description: string, run: (orders: Orders) => Promise<unknown>]> = [
  [
    'each pod has the claim with its snapshot, and a later pod an empty one',
    async (orders) => {
      await orders.synth(SNAPSHOTS).apply();
      await orders.synth(SNAPSHOTS, { replicas: 3 }).apply();
      deepStrictEqual(await orders.sources(), { ...RESTORED, 'data-orders-7': undefined });
      const mounted = (await orders.list('pods')).map(({ spec }) => spec.volumes[0].persistentVolumeClaim.claimName);
      deepStrictEqual(mounted, ['data-orders-5', 'data-orders-6', 'data-orders-7']);
    },
  ],
  [
    'the controller owns the claims like those that it has made',
    async (orders) => {
      const acknowledge = { 'pvc-when-deleted-delete': 'it makes the controller name itself in its claims' };
      await orders.synth(SNAPSHOTS, { claimRetention: { whenDeleted: ClaimRetention.DELETE }, acknowledge }).apply();
      await waitFor('the set to own both claims', LIMIT, async () => {
        const owners = (await orders.list('persistentvolumeclaims')).map(
          ({ metadata }) => metadata.ownerReferences?.[0]?.name,
        );
        return owners.join() === 'orders,orders';
      });
      deepStrictEqual(await orders.sources(), RESTORED);
    },
  ],
  [
    'a claim that exists is refused a snapshot',
    async (orders) => {
      await orders.synth().apply();
      match(
        await orders
          .synth(SNAPSHOTS)
          .apply()
          .then(() => 'it is applied', String),
        /spec is immutable after creation/,
      );
    },
  ],
  [
    'startPods: false creates the claims ahead of the pods, and after the command of the page they outlast the call',
    async (orders) => {
      await orders.synth({ ...SNAPSHOTS, startPods: false }).apply(PRUNE);
      deepStrictEqual([await orders.sources(), await orders.list('pods')], [RESTORED, []]);
      await orders.synth(SNAPSHOTS).apply(PRUNE);
      const before = await orders.claimUids();
      await orders.runPage('keep-claims', '../reference/volume-snapshots.md');
      await orders.synth().apply(PRUNE);
      deepStrictEqual(await orders.claimUids(), before);
    },
  ],
  [
    'without that command, kubectl apply --prune deletes them',
    async (orders) => {
      await orders.synth(SNAPSHOTS).apply(PRUNE);
      await orders.synth().apply(PRUNE);
      deepStrictEqual(await orders.sources(), {});
    },
  ],
];

/** Tests how the API server, the StatefulSet controller and kubectl handle the PVCs of `restoreClaims()`. */
export async function proveSnapshots(version: Version): Promise<Part> {
  const cluster = await Cluster.start(version);
  const failures: string[] = [];
  try {
    for (const [i, [description, run]] of CASES.entries()) {
      await run(new Orders(cluster, `restore-${i}`)).catch((error: Error) =>
        failures.push(`${description}: ${error.message}`),
      );
    }
  } finally {
    await cluster.stop();
  }
  const detail = 'accepted and taken over; no CSI driver fills them';
  return {
    name: `claims from snapshots, Kubernetes ${version}`,
    passed: CASES.length - failures.length,
    failed: failures.length,
    detail,
    failures,
  };
}
