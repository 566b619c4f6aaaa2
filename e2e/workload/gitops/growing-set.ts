import { deepStrictEqual } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import { App as CdkApp, Chart, Size, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { App, Controller } from './controller';
import { Fate, fate, uids } from './fate';
import { Credentials, Postgres, StatefulWorkload } from '../../../src';
import { ApiError } from '../../harness/control-plane/api-error';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { isReady } from '../../harness/control-plane/pod-status';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';
import { Shell } from '../../linter/procedures/shell';
import { filledIn, pageBlock } from '../../scenarios/servers/faults/page-commands';

/** The timeout in seconds for the effects of a sync. */
const LIMIT = 240;

/** The declaration of the set `db`, whose `storage` is 1 GiB. */
export interface Declared {
  /** In GiB. */
  readonly growTo?: number;
  /** 2 by default. */
  readonly replicas?: number;
  readonly preventDeletion?: boolean;
  readonly storageClassName?: string;
  /** Whether the first PVC comes from a snapshot. */
  readonly restored?: boolean;
  readonly startPods?: boolean;
  /** Whether it is a `Postgres`, whose pods start together. Those of a plain workload start one after another. */
  readonly postgres?: boolean;
}

/** A StatefulSet in its own namespace, with the GitOps app that applies it. */
export class GrowingSet {
  public app!: App;
  private declared: Declared = {};
  /** The uid of each PVC, from when it was first seen bound. */
  private readonly known = new Map<string, string>();

  public constructor(
    public readonly plane: ControlPlane,
    private readonly controller: Controller,
    public readonly namespace: string,
  ) {}

  public async install(declared: Declared = {}): Promise<void> {
    // Flux would apply the StatefulSet before a restored PVC.
    this.declared = { ...declared, startPods: !declared.restored };
    this.app = await this.controller.create(this.namespace, this.objects());
    if (declared.restored) {
      await this.app.whenApplied();
      await this.commit({ startPods: true });
    }
    await this.whenDone();
    if (declared.preventDeletion) await this.whenProtected();
  }

  /** Commits a change of the declaration. */
  public async commit(change: Declared): Promise<void> {
    this.declared = { ...this.declared, ...change };
    await this.app.commit(this.objects());
  }

  /** Commits a change, and waits until it is complete. */
  public async rollOut(change: Declared): Promise<void> {
    await this.commit(change);
    await this.whenDone();
  }

  /** Waits until the tool is in sync, all members are ready, and each has a volume of at least the declared size. */
  public async whenDone(): Promise<void> {
    const { replicas = 2, growTo = 1 } = this.declared;
    await this.app.whenSettled();
    await waitFor(
      `${replicas} ready pods with ${growTo}Gi in ${this.namespace}`,
      LIMIT,
      async () => {
        const [pods, capacities] = [await this.list('pods'), await this.capacities()];
        const isLargeEnough = ({ metadata }: KubernetesObject) =>
          parseInt(capacities[`data-${metadata.name}`], 10) >= growTo;
        if (pods.length !== replicas || !pods.every(isReady)) return false;
        if (pods.every(isLargeEnough)) return true;
        // A tool finds a PVC that the StatefulSet controller has created again only at its next regular comparison.
        await this.app.whenSettled();
        return false;
      },
      500,
    );
    for (const { metadata } of await this.list('persistentvolumeclaims')) {
      if (!this.known.has(metadata.name)) this.known.set(metadata.name, metadata.uid);
    }
  }

  /** What has become of every PVC that a member has had. */
  public async claims(): Promise<Fate> {
    return fate([...this.known.values()], uids(await this.list('persistentvolumeclaims')));
  }

  public async pods(): Promise<string[]> {
    return uids(await this.list('pods'));
  }

  /** Asserts the capacity of each PVC, in the order of the ordinals. */
  public async expectCapacities(...expected: readonly string[]): Promise<void> {
    deepStrictEqual(Object.values(await this.capacities()), expected);
  }

  /** Deletes the PVC and the pod of a member, as the pages of the servers advise for a broken replica. */
  public async loseDisk(ordinal: number): Promise<void> {
    const claim = `data-db-${ordinal}`;
    const lost = this.known.get(claim)!;
    this.known.delete(claim);
    await this.plane.client.delete(this.path(`persistentvolumeclaims/${claim}`));
    await this.plane.client.delete(this.path(`pods/db-${ordinal}`));
    await this.whenGone([lost]);
  }

  /** Waits until the tool has asked to delete a PVC. Then the pods restart, which completes the deletion. */
  public async whenDeleted(): Promise<void> {
    // A tool that waits for the PVC to be gone may never answer, since the StatefulSet controller creates another one.
    void this.app.refresh().catch(() => undefined);
    await waitFor(`a deleted PVC in ${this.namespace}`, LIMIT, async () => (await this.claims()) !== 'kept', 500);
    const living = uids(await this.list('persistentvolumeclaims'));
    await this.plane.client.delete(this.path('pods'));
    await this.whenGone([...this.known.values()].filter((uid) => !living.includes(uid)));
  }

  /** Runs a command of a guide in this namespace, with the manifests in `dist`. */
  public async runPage(page: string, block: string): Promise<void> {
    const folder = this.plane.folder.file('shells', this.namespace);
    const shell = new Shell(this.plane, folder);
    mkdirSync(`${folder}/dist`, { recursive: true });
    writeFileSync(`${folder}/dist/chart.yaml`, Yaml.stringify(...this.objects()));
    const commands = filledIn(pageBlock(`../guides/${page}`, block), this.namespace, {});
    await shell.succeed(commands.replaceAll('=orders', '=db'));
  }

  private async whenGone(claims: readonly string[]): Promise<void> {
    await waitFor(
      `the deleted PVCs of ${this.namespace} to be gone`,
      LIMIT,
      async () => !(await this.list('persistentvolumeclaims')).some(({ metadata }) => claims.includes(metadata.uid)),
      500,
    );
  }

  /** Waits until deletion is refused, because an admission policy takes effect only a moment after it is created. */
  private async whenProtected(): Promise<void> {
    const attempt = () => this.plane.client.delete(this.path('persistentvolumeclaims/data-db-0'), { dryRun: ['All'] });
    const isForbidden = (error: unknown) => error instanceof ApiError && error.reason === 'Forbidden';
    await waitFor(`the protection of ${this.namespace}`, LIMIT, () => attempt().then(() => false, isForbidden), 500);
  }

  private async capacities(): Promise<Record<string, string>> {
    const claims = await this.list('persistentvolumeclaims');
    return Object.fromEntries(claims.map(({ metadata, status }) => [metadata.name, status.capacity?.storage]));
  }

  private async list(resource: string): Promise<KubernetesObject[]> {
    return (await this.plane.client.get(this.path(resource))).items;
  }

  private path(rest: string): string {
    return `/api/v1/namespaces/${this.namespace}/${rest}`;
  }

  private objects(): KubernetesObject[] {
    const chart = new Chart(new CdkApp(), 'chart', { namespace: this.namespace });
    declare(chart, this.declared);
    return chart.toJson();
  }
}

function declare(chart: Chart, declared: Declared): void {
  const { growTo, replicas = 2, preventDeletion, storageClassName, restored, startPods, postgres } = declared;
  const claim = { storage: Size.gibibytes(1), growTo: growTo ? Size.gibibytes(growTo) : undefined, storageClassName };
  const common = { replicas };
  if (postgres) {
    const credentials = Credentials.fromSecretName('password');
    new Postgres(chart, 'db', { ...common, ...claim, version: '17.10', credentials, workload: { preventDeletion } });
    return;
  }
  const workload = new StatefulWorkload(chart, 'db', { ...common, runAs: 999, preventDeletion });
  const container = workload.addContainer({
    image: 'example.com/db:1.0',
    ports: [{ name: 'db', number: 7000 }],
    readiness: kplus.Probe.fromTcpSocket({ port: 7000 }),
  });
  workload.claim('data', claim).mount(container, '/data');
  if (restored) workload.restoreClaims('data', { snapshot: 'friday', ordinals: [0], startPods });
}
