import { deepStrictEqual, notDeepStrictEqual, ok, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { Cron } from 'cdk8s';
import { DISK_FAULTS } from './disk-faults';
import { forceDelete } from './force-delete';
import { ISOLATION_FAULTS, spreadOverNodes } from './isolation-faults';
import { checkLagMetrics } from './lag-metrics';
import { deleteClaim, recover, stopAndLoseDisk } from './lost-disk';
import { namespaceCopy } from './namespace-copy';
import { newAuthority, renewal } from './renewal';
import { staleNames } from './stale-names';
import { Driver, Fault, HARD_PASSWORD, PATIENCE, Trial } from './trial';
import { UPDATE_FAULTS } from './update-faults';
import { RestoreSource } from '../../../../src';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { writtenFiles } from '../../../harness/pod/new-disk';
import { whenScraped } from '../../support/metrics';
import { drain, uncordon } from '../../support/nodes';
import { Pod } from '../../support/pod';
import { restart } from '../../support/rollout';

/** The manual promises that a replica which cannot replicate becomes not ready within this many seconds. */
const NOT_READY_WITHIN = 60;

/** The faults of every server, in the order in which they run. */
export const FAULTS: readonly Fault[] = [
  { name: 'first-start', title: 'a pod is killed during the first start', fresh: true, run: interruptFirstStart },
  {
    name: 'access',
    title: 'clients without the password or TLS are rejected, and metrics are served',
    run: checkAccess,
  },
  renewal,
  {
    name: 'empty-first',
    title: 'the first member returns with an empty disk',
    run: async (trial) => loseDisk(trial, 'empty-first', await trial.set.pod(trial.ordinals[0])),
  },
  {
    name: 'kill-leader',
    title: 'the primary or leader is killed',
    run: async (trial) => crash(trial, 'kill-leader', [await trial.leader()]),
  },
  {
    name: 'empty-other',
    title: 'another member returns with an empty disk',
    run: async (trial) => loseDisk(trial, 'empty-other', await trial.follower()),
  },
  {
    name: 'empty-cold',
    title: 'all members stop, and the primary or leader returns with an empty disk',
    run: loseDiskWhileStopped,
  },
  {
    name: 'kill-all',
    title: 'all members are killed',
    run: async (trial) => crash(trial, 'kill-all', await trial.set.pods()),
  },
  { name: 'log-gone', title: 'a replica is down until the log that it needs has been deleted', run: outlastLog },
  {
    name: 'broken-replica',
    title: `a replica that cannot replicate becomes not ready within ${NOT_READY_WITHIN} s`,
    run: breakReplication,
  },
  { name: 'drain', title: 'the node of the primary or leader is drained', run: drainLeader },
  { name: 'update', title: 'rolling update', run: (trial) => restart(trial.context, trial.set, `${Date.now()}`) },
  { name: 'change-password', title: 'the password is changed, and an empty member joins', run: changePassword },
  { name: 'scale', title: '3 → 5 → 3 members', run: growAndShrink },
  ...ISOLATION_FAULTS,
  forceDelete,
  newAuthority,
  ...DISK_FAULTS,
  {
    name: 'restore',
    title: 'the StatefulSet and its PVCs are deleted, and the scheduled backup is restored',
    replacesServer: true,
    run: restoreBackup,
  },
  staleNames(),
  namespaceCopy(),
  ...UPDATE_FAULTS,
  {
    name: 'passwords',
    title: 'a password with `\' " \\ $`, spaces, 64 characters and a final newline',
    fresh: true,
    run: tryHardestPassword,
  },
  {
    name: 'ordinals-start',
    title: '`ordinalsStart: 5`',
    fresh: true,
    run: (trial) => trial.create({ workload: { ordinalsStart: 5 } }),
  },
];

/** The common faults and the driver's own. */
export function faultsOf(driver: Driver): Fault[] {
  const common = FAULTS.filter((fault) => driver.skip?.[fault.name] || (fault.appliesTo?.(driver) ?? true));
  return [...new Map([...common, ...(driver.faults ?? [])].map((fault) => [fault.name, fault])).values()];
}

/** Why a fault does not apply to a server; undefined if it does. */
export function whySkipped(driver: Driver, { name }: Fault): string | undefined {
  return name === 'restore' && !driver.hasBackups ? 'the class makes no backups' : driver.skip?.[name];
}

async function interruptFirstStart(trial: Trial): Promise<void> {
  await trial.create();
  await trial.context.until('the first start to be half-way', PATIENCE, async () =>
    trial.driver.halfWay.test(await trial.log(trial.podName())),
  );
  const first = await trial.set.pod(trial.ordinals[0]);
  strictEqual(first.ready, false, 'the first start was over before it could be interrupted');
  await crash(trial, 'first-start', [first]);
}

async function checkAccess(trial: Trial): Promise<void> {
  await trial.driver.refusesStrangers(trial);
  await checkMetrics(trial);
  await checkLagMetrics(trial);
}

export async function checkMetrics(trial: Trial): Promise<void> {
  const { spec } = await trial.set.object();
  await whenScraped(
    trial.context,
    trial.podName(),
    Number(spec.template.metadata.annotations['prometheus.io/port']),
    ...trial.driver.metrics,
  );
}

export async function crash(trial: Trial, fault: string, pods: readonly Pod[]): Promise<void> {
  await trial.risking(fault, () => trial.kill(...pods));
  for (const { name, ordinal, restarts } of pods) {
    await trial.until(`${name} to restart`, async () => (await trial.set.pod(ordinal)).restarts > restarts);
  }
}

export function loseDisk(trial: Trial, fault: string, pod: Pod): Promise<void> {
  const killAndDelete = async () => {
    await trial.kill(pod);
    await trial.context.client.delete(trial.context.path(`pods/${pod.name}`), { gracePeriodSeconds: 1 });
  };
  return replaceDisk(trial, pod, () => trial.risking(fault, killAndDelete));
}

/** Deletes a member's PVC and then its pod, and recovers the member on its new volume. */
export async function replaceDisk(trial: Trial, pod: Pod, deletePod: () => Promise<void>): Promise<void> {
  const before = await trial.set.volumes();
  const claim = await deleteClaim(trial, pod.ordinal);
  await deletePod();
  await trial.until(
    `${pod.name} to get a new volume`,
    async () => ![undefined, before[claim]].includes((await trial.set.volumes())[claim]),
  );
  await recover(trial, pod.ordinal);
}

async function loseDiskWhileStopped(trial: Trial): Promise<void> {
  const { ordinal } = await trial.leader();
  await stopAndLoseDisk(trial, ordinal);
  await trial.apply();
  await recover(trial, ordinal);
}

async function outlastLog(trial: Trial): Promise<void> {
  const away = await trial.follower();
  await trial.keepDown(away);
  await trial.writer.whenWriting(PATIENCE);
  await trial.driver.discardLog(trial);
  await uncordon(trial.context, away.node);
}

async function breakReplication(trial: Trial): Promise<void> {
  const replica = await trial.follower();
  ok(trial.driver.breakReplication, 'the driver needs breakReplication(), or a reason in skip');
  await trial.driver.breakReplication(trial, replica.name);
  await trial.until(
    `${replica.name} not to be ready`,
    async () => !(await trial.set.pod(replica.ordinal)).ready,
    NOT_READY_WITHIN,
  );
  await trial.set.remove(replica);
}

async function drainLeader(trial: Trial): Promise<void> {
  // Local volumes cannot move, so the PodDisruptionBudget would block the drain of a node with two members.
  await spreadOverNodes(trial);
  const leader = await trial.leader();
  await drain(trial.context, leader.node);
  await uncordon(trial.context, leader.node);
}

async function changePassword(trial: Trial): Promise<void> {
  const password = `new${trial.driver.password ?? HARD_PASSWORD}`.slice(0, 64);
  writeFileSync(trial.folder.file('new-password'), password);
  await trial.runPage('change-password');
  const { data } = await trial.context.client.get(trial.context.path(`secrets/${trial.driver.name}-password`));
  strictEqual(Buffer.from(data.password, 'base64').toString(), password);
  await trial.writer.restart();
  await trial.verify();
  if (!trial.isSingle) await loseDisk(trial, 'change-password', await trial.follower());
}

async function growAndShrink(trial: Trial): Promise<void> {
  const { replicas } = trial.props;
  await trial.scale(replicas + 2);
  await trial.verify();
  await trial.scale(replicas);
  await trial.verify();
  // When the remaining member restarts, it must not wait forever for the removed members.
  if (trial.isSingle) return crash(trial, 'scale', [await trial.leader()]);
  // Stopping one of three members shows that the removed members no longer vote: two of five would be no majority.
  const away = await trial.follower();
  await trial.keepDown(away);
  await trial.writer.whenWriting(PATIENCE);
  await uncordon(trial.context, away.node);
}

async function restoreBackup(trial: Trial): Promise<void> {
  const {
    context,
    props: { backup },
  } = trial;
  const name = `${trial.driver.name}-backup`;
  await trial.until('a Job to bind the claim before the first backup', async () => {
    const jobs: KubernetesObject[] = (await context.client.get(context.path('batch/v1/jobs'))).items;
    const claim = await context.client.get(context.path(`persistentvolumeclaims/${name}`));
    const completed = jobs.some((job) => job.metadata.name.startsWith(`${name}-bind-`) && job.status.succeeded);
    return completed && claim.status.phase === 'Bound';
  });
  await trial.runPage('backup');
  const manual = await filesOf(trial, name);
  const saved = Date.now();
  await trial.verify();

  await trial.apply({ backup: { ...backup!, schedule: Cron.everyMinute() } });
  const status = async () => (await context.client.get(context.path(`batch/v1/cronjobs/${name}`))).status;
  await trial.until('the schedule to start a backup', async () => (await status()).lastScheduleTime);
  await trial.apply({ backup });
  await trial.until('the backup to end', async () => !(await status()).active);
  const scheduled = await filesOf(trial, name);
  notDeepStrictEqual(scheduled, manual, 'the scheduled backup has written nothing');
  strictEqual(scheduled.length, 2, `expected one backup and the link to it, found ${scheduled}`);

  await trial.destroy();
  trial.writer.forgetSince(saved);
  await trial.apply({ restoreFrom: RestoreSource.fromClaim(name) });
  await trial.verify();
  await trial.apply({ restoreFrom: undefined });
}

async function tryHardestPassword(trial: Trial): Promise<void> {
  await trial.create({}, `${HARD_PASSWORD}\n`);
  const [first] = trial.ordinals;
  const isRefused = await trial.waitsForHelp(first, /password.*(newline|line break)/i);
  if (!isRefused) return;
  deepStrictEqual(await filesOf(trial, trial.set.identity.pod(first).claims[0]), []);
  trial.notes.add('refused before the disk is touched');
  await trial.create();
}

async function filesOf(trial: Trial, claim: string): Promise<string[]> {
  const files = writtenFiles(await trial.folderOf(claim));
  return files.filter((name) => !name.endsWith('.origin')).sort();
}
