import { deepStrictEqual, ok, rejects } from 'assert';
import { type Chart, Cron, JsonPatch, Size } from 'cdk8s';
import { Cluster } from './cluster';
import { ProtectedApp, addWorkload } from './protected-app';
import { Version } from './versions';
import { ClaimRetention, Credentials, Postgres } from '../../../../src';
import { ALLOW_DELETION_ANNOTATION } from '../../../../src/model/identity/labels';
import { PROTECTION_MINOR } from '../../../../src/workload/stateful-set/protection-spec';
import { releasedLibrary } from '../../../package/release/released-sources';
import { pageBlock } from '../../../scenarios/servers/faults/page-commands';
import { type ManualDeletion, manualDeletions } from '../../procedures/manual-deletions';
import { atATime } from '../at-a-time';
import { Part } from '../tally';

type Case = readonly [description: string, run: (app: ProtectedApp) => Promise<unknown>];

const IN_FLIGHT = 4;

const CASES: readonly Case[] = [
  [
    'the StatefulSet, its PVCs and its namespace cannot be deleted in any way',
    async (app) => {
      await app.start();
      await rejects(app.runManual(pageBlock('../guides/volumes.md', 'test-protection')), /is protected from deletion/);
      const deletions = [
        'statefulset db',
        'statefulset db --cascade=orphan',
        'pvc data-db-1',
        `namespace ${app.namespace}`,
        `--raw /apis/apps/v1/namespaces/${app.namespace}/statefulsets`,
        `--raw /api/v1/namespaces/${app.namespace}/persistentvolumeclaims`,
      ];
      for (const deletion of deletions) await app.refused(deletion);
    },
  ],
  [
    'the PVCs of a server and its backups cannot be deleted at zero replicas',
    async (app) => {
      const storage = Size.gibibytes(1);
      await app.apply(
        (chart) =>
          new Postgres(chart, 'db', {
            version: '17.10-trixie',
            replicas: 1,
            storage,
            credentials: Credentials.fromSecretName('password'),
            backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage },
            workload: { preventDeletion: true },
          }),
      );
      await app.kubectl('scale statefulset db --replicas=0');
      await app.whenProtected('pvc/data-db-0', 'pvc/db-backup');
      await app.refused('pvc --all');
    },
  ],
  [
    'the command of each refusal releases its object and no other, until it is run for the namespace',
    async (app) => {
      await app.start();
      for (const object of ['statefulset db', 'pvc data-db-0']) await app.deleteAsAdvised(object);
      await app.refused('pvc data-db-1');
      await app.deleteAsAdvised(`namespace ${app.namespace}`);
    },
  ],
  [
    'the retention policy still deletes the PVCs of removed pods and of an annotated StatefulSet',
    async (app) => {
      await app.start({ claimRetention: { whenScaled: ClaimRetention.DELETE, whenDeleted: ClaimRetention.DELETE } });
      await app.kubectl('scale statefulset db --replicas=1');
      await app.until('one PVC to remain', async () => (await app.list('pvc')).length === 1);
      await app.deleteAsAdvised('statefulset db');
      await app.until('no PVC to remain', async () => (await app.list('pvc')).length === 0);
    },
  ],
  [
    'a StatefulSet that a JSON patch has renamed is not protected',
    async (app) => {
      const rename = JsonPatch.replace('/metadata/name', 'db-blue');
      await app.apply((chart) => addWorkload(chart, { preventDeletion: true }).statefulSet.addJsonPatch(rename));
      await app.whenProtected(`namespace/${app.namespace}`);
      await app.kubectl('delete statefulset/db-blue pvc/data-db-blue-0');
    },
  ],
  [
    'the command of the reference turns the protection off',
    async (app) => {
      await app.start();
      await app.runManual(pageBlock('../reference/deletion-protection.md', 'turn-off'));
      await app.until('the deletion to succeed', () => app.kubectl('delete statefulset db').then(() => true));
    },
  ],
];

/** Runs the deletions of a shell block. Whatever exists afterwards must be protected again. */
async function followManual(app: ProtectedApp, { set, commands }: ManualDeletion): Promise<void> {
  await app.start({ replicas: 5 }, set);
  const isForUnusedClaims = !/delete (pod|statefulset)/.test(commands);
  if (isForUnusedClaims) await app.kubectl(`scale statefulset ${set} --replicas=0`);
  const before = await app.list('statefulset,pvc');
  // Simulated pods are replaced at once, and kubectl can then wait forever. The manual tells users to interrupt it.
  await app.runManual(commands.replace('delete pod', '$& --wait=false'));
  const remaining = (await app.list('statefulset,pvc')).filter(({ metadata }) => !metadata.deletionTimestamp);
  const isGone = (uid: unknown): boolean => !remaining.some(({ metadata }) => metadata.uid === uid);
  ok(
    before.some(({ metadata }) => isGone(metadata.uid)),
    'nothing was deleted',
  );
  deepStrictEqual(
    remaining.filter(({ metadata }) => metadata.annotations?.[ALLOW_DELETION_ANNOTATION]),
    [],
  );
  await app.refused(`namespace ${app.namespace}`);
}

/** The same workload with the prop `deletionProtection` of 0.14.0. */
function withOldProtection(chart: Chart): void {
  const props: object = { deletionProtection: true };
  addWorkload(chart, props, 'db', releasedLibrary('0.14.0').StatefulWorkload);
}

/** Switches from `deletionProtection` while dry runs keep trying to delete. None may pass, and no pod may be replaced. */
async function switchInPlace(app: ProtectedApp, options: string): Promise<void> {
  const namespace = `/api/v1/namespaces/${app.namespace}`;
  const paths = [
    namespace,
    `${namespace}/persistentvolumeclaims/data-db-0`,
    `/apis/apps/v1/namespaces/${app.namespace}/statefulsets/db`,
  ];
  const ifDeletable = (path: string) =>
    app.plane.client.delete(path, { dryRun: ['All'] }).then(
      () => [path],
      () => [],
    );
  const deletable = async (): Promise<string[]> => (await Promise.all(paths.map(ifDeletable))).flat();
  const uids = async () => (await app.list('statefulset,pod,pvc')).map(({ metadata }) => metadata.uid);
  await app.apply(withOldProtection, options);
  await app.until('the old protection', async () => (await deletable()).length === 0);
  const before = await uids();

  let isSwitched = false;
  const switchProp = async (): Promise<void> => {
    await app.apply((chart) => addWorkload(chart, { preventDeletion: true }), options);
    await app.whenProtected('statefulset/db');
  };
  const keepTrying = async (): Promise<void> => {
    while (!isSwitched) deepStrictEqual(await deletable(), []);
  };
  await Promise.all([switchProp().finally(() => (isSwitched = true)), keepTrying()]);
  deepStrictEqual(await uids(), before);
}

/** Tests what `preventDeletion` refuses and what it allows, and that no steps of the manual stop at a refusal. */
export async function proveProtection(version: Version): Promise<Part> {
  const name = `preventDeletion, Kubernetes ${version}`;
  if (Number(version.split('.')[1]) < PROTECTION_MINOR) {
    return { name, passed: 0, failed: 0, detail: 'not there yet', failures: [] };
  }
  const ofManual = manualDeletions().map((each): Case => [each.place, (app) => followManual(app, each)]);
  const cluster = await Cluster.start(version);
  const failures: string[] = [];
  let count = 0;
  const attempt = async ([description, run]: Case, namespace = `protected-${count}`): Promise<void> => {
    count++;
    await run(new ProtectedApp(cluster.plane, namespace)).catch((error: Error) =>
      failures.push(`${description}: ${error.message}`),
    );
  };
  try {
    // The second app is installed first, because a new policy with a parameter does not work once the last one is gone.
    const second = new ProtectedApp(cluster.plane, 'switched-last');
    await second.apply(withOldProtection, '--server-side');
    await attempt(['a client-side apply switches the prop in place', (app) => switchInPlace(app, '')]);
    await attempt(
      ['a server-side apply switches the prop in place', (app) => switchInPlace(app, '--server-side')],
      second.namespace,
    );
    await atATime([...CASES, ...ofManual], (each) => attempt(each), IN_FLIGHT);
  } finally {
    await cluster.stop();
  }
  const detail = `what it refuses and allows, and ${ofManual.length} deletions of the manual`;
  return { name, passed: count - failures.length, failed: failures.length, detail, failures };
}
