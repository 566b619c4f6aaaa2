// Flux applies a StatefulSet before its PVCs, so a restore races with the StatefulSet controller. The cluster has no CSI
// driver: its provisioner fills a PVC from the volume of the PVC that has the snapshot's name.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { Chart } from 'cdk8s';
import { Postgres, RestoreClaimsOptions } from '../../../../src';
import { RESTORE_GUARD } from '../../../../src/model/identity/labels';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { jobBusybox } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';
import { Deploy, FLUX_WITHOUT_WAITING } from '../../support/deployers';
import { podOf } from '../../support/pod';
import { CopyFixture, SMALL_SERVER } from '../copying/fixture';

const RESTORES = 10;
const FROM_SNAPSHOT: RestoreClaimsOptions = { snapshot: 'data-source-0', ordinals: [0] };
const WORDS = ['before', 'the', 'snapshot'];

type Outcome = 'restored' | 'stopped';

function server(name: string, restore?: RestoreClaimsOptions): (chart: Chart) => void {
  return (chart) => {
    const { workload } = new Postgres(chart, name, { ...SMALL_SERVER, version: MAJOR_VERSIONS[17] });
    if (restore) workload.restoreClaims('data', restore);
  };
}

class Restores {
  public constructor(
    private readonly app: CopyFixture,
    private readonly deploy: Deploy,
  ) {}

  /** Leaves the volume of a stopped server with some rows. */
  public async makeSnapshot(): Promise<void> {
    await this.app.merge('a server', server('source'));
    await this.app.whenReady('source');
    await this.sql('source', `CREATE TABLE words AS SELECT unnest('{${WORDS}}'::text[]) AS word`);
    await this.app.replaceWith([]);
    await this.whenGone('pods', 'source-0');
  }

  public async merge(name: string, restore?: RestoreClaimsOptions): Promise<void> {
    await this.deploy(this.objectsOf(name, restore));
  }

  /** Loses the race on purpose, by letting the StatefulSet create its PVC before Flux gets the commit. */
  public async mergeTooLate(name: string): Promise<void> {
    const others = this.objectsOf(name, FROM_SNAPSHOT).filter(({ kind }) => kind !== 'PersistentVolumeClaim');
    await this.deploy(others);
    await this.app.until('an empty PVC', () => this.app.get(`persistentvolumeclaims/data-${name}-0`));
    await this.merge(name, FROM_SNAPSHOT);
  }

  /** Waits until the server has started or its guard has failed. A server that starts must have the rows. */
  public async outcomeOf(name: string): Promise<Outcome> {
    const pod = await this.app.until(`${name} to start, or its guard to fail`, async () => {
      const found = await this.app.get(`pods/${name}-0`);
      return (podOf(found).ready || guardMessageOf(found) !== undefined) && found;
    });
    if (podOf(pod).ready) {
      await this.assertHasRows(name);
      return 'restored';
    }
    match(guardMessageOf(pod)!, new RegExp(`The PVC data-${name}-0 is empty`));
    strictEqual((await this.app.get(`persistentvolumeclaims/data-${name}-0`)).spec.dataSource, undefined);
    return 'stopped';
  }

  /** What the guard's message says to do, with the steps of the guide. */
  public async restoreInTwoMerges(name: string): Promise<void> {
    await this.merge(name, { ...FROM_SNAPSHOT, startPods: false });
    await this.merge(name, FROM_SNAPSHOT);
    strictEqual(await this.outcomeOf(name), 'restored');
  }

  public async deleteWithClaim(name: string): Promise<void> {
    const { context } = this.app;
    await context.client.delete(context.path(`apps/v1/statefulsets/${name}`));
    await context.client.delete(context.path(`persistentvolumeclaims/data-${name}-0`));
    await this.whenGone('persistentvolumeclaims', `data-${name}-0`);
  }

  public async assertHasRows(name: string, words = WORDS): Promise<void> {
    deepStrictEqual((await this.sql(name, 'TABLE words')).split('\n'), words);
  }

  public sql(name: string, text: string): Promise<string> {
    return this.app.shell(`${name}-0`, 'psql -XAt -c "$1"', [text]);
  }

  private objectsOf(name: string, restore?: RestoreClaimsOptions): readonly KubernetesObject[] {
    return this.app.context.synth(server(name, restore)).objects;
  }

  private async whenGone(resource: string, name: string): Promise<void> {
    await this.app.until(`${name} to be gone`, async () =>
      (await this.app.get(resource)).items.every(({ metadata }: KubernetesObject) => metadata.name !== name),
    );
  }
}

/** The termination message of a guard that has failed. */
function guardMessageOf({ status }: KubernetesObject): string | undefined {
  const guard = status?.initContainerStatuses?.find(({ name }: { name: string }) => name === RESTORE_GUARD);
  const ended = guard?.state?.terminated ?? guard?.lastState?.terminated;
  return ended?.exitCode === 1 ? ended.message : undefined;
}

async function run(context: Context): Promise<void> {
  const app = await CopyFixture.open(context);
  const restores = new Restores(app, await FLUX_WITHOUT_WAITING.start(context));
  await restores.makeSnapshot();

  const outcomes: Outcome[] = [];
  for (let count = 1; count <= RESTORES; count++) {
    await restores.merge(`race${count}`, FROM_SNAPSHOT);
    outcomes.push(await restores.outcomeOf(`race${count}`));
  }
  context.step(`the restores in one merge: ${outcomes.join(', ')}`);

  await restores.mergeTooLate('orders');
  strictEqual(await restores.outcomeOf('orders'), 'stopped');
  await restores.deleteWithClaim('orders');
  await restores.restoreInTwoMerges('orders');

  await restores.sql('orders', "INSERT INTO words VALUES ('later')");
  await restores.merge('orders');
  await app.whenReady('orders');
  await restores.assertHasRows('orders', [...WORDS, 'later']);
}

export const snapshotRestores: Scenario = {
  name: 'snapshot-restores',
  description:
    'under Flux, ten restores from a snapshot in a row start with their data or not at all; a stopped one succeeds in two merges with `startPods: false`, and keeps its data when the call is removed',
  system: 'Backups of Postgres',
  images: () => [serverImage(MAJOR_VERSIONS[17]), jobBusybox()],
  packages: new Map([...POSTGRES_PACKAGES, ...FLUX_WITHOUT_WAITING.packages!]),
  prepare: FLUX_WITHOUT_WAITING.prepare,
  ours: true,
  slow: true,
  run,
};
