import { deepStrictEqual, match, ok } from 'assert';
import { contactsDuring } from './contacts';
import type { DiskCopy } from './disks';
import type { TrialProps } from './driver';
import { copyDisks, restoreClient, restoreSecrets, restoreServer } from './restored-copy';
import { Driver, Fault, PATIENCE, Trial } from './trial';
import type { Postgres } from '../../../../src';
import { Ended } from '../../../harness/process/wait';
import { releasedLibrary } from '../../../package/release/released-sources';
import { passCronJob, runCronJob } from '../../support/jobs';
import { otherNamespace } from '../../support/namespaces';
import { nodeNames } from '../../support/nodes';

/** The time that a copy without a guard gets to join the original before a member restarts. */
const SECONDS_SIDE_BY_SIDE = 20;
/** The user of `addDatabase()`, whose password is changed in the original after the backup. */
const ADDED = { name: 'reports', secret: 'reports-password', old: 'from-the-backup', current: 'rotated-since' };

export interface NamespaceCopyOptions {
  readonly props?: Partial<TrialProps>;
  /** Creates what the writer needs in a new server. */
  prepare?(trial: Trial): Promise<unknown>;
  /** Lets the containers of the copy start, if something else than the guard holds them back. */
  unblockCopy?(copy: Trial, original: Trial): Promise<unknown>;
  /** Reads the numbers from a member of the copy, if the copy runs and the driver does not say so. */
  readCopy?(copy: Trial, pod: string): Promise<readonly string[]>;
}

/** With `E2E_RELEASE=0.13.0`, the fault uses the scripts of that release, and shows what a copy does without the guard. */
export function namespaceCopy(options: NamespaceCopyOptions = {}): Fault {
  return {
    name: 'namespace-copy',
    title:
      'the server is copied into a second namespace with its volumes and Secrets, and the original restarts a member',
    fresh: true,
    replacesServer: true,
    run: async (trial) => {
      const { driver, library } = trial;
      const context = await otherNamespace(trial.context, 'copy');
      const read = options.readCopy ?? driver.read;
      const copy = new Trial(context, { ...driver, read }, (await nodeNames(context))[0]);
      try {
        trial.library = chosenRelease() ?? library;
        trial.driver = driver.logsIn ? withAddedDatabase(driver) : driver;
        await startOriginal(trial, options);
        await runBesideCopy(trial, copy, options);
      } finally {
        [trial.driver, trial.library] = [driver, library];
        for (const kind of ['apps/v1/statefulsets', 'apps/v1/daemonsets', 'batch/v1/cronjobs']) {
          await context.client.delete(context.path(kind), { propagationPolicy: 'Background' });
        }
      }
    },
  };
}

function chosenRelease(): Trial['library'] | undefined {
  const release = process.env.E2E_RELEASE;
  if (!release) return undefined;
  ok(!process.argv.includes('--record'), 'a recorded run must use the current scripts: unset E2E_RELEASE');
  return releasedLibrary(release);
}

function withAddedDatabase(driver: Driver): Driver {
  return {
    ...driver,
    declare: (chart, name, props, library) => {
      const server = driver.declare(chart, name, props, library) as Postgres;
      server.addDatabase(ADDED.name, { credentials: library.Credentials.fromSecretName(ADDED.secret) });
      server.workload.acknowledge('server-client-administrator', 'the writer does not use the added database');
      return server;
    },
  };
}

async function startOriginal(trial: Trial, { props, prepare }: NamespaceCopyOptions): Promise<void> {
  await putAddedPassword(trial, ADDED.old);
  await trial.create({ metrics: undefined, ...props });
  await prepare?.(trial);
  await trial.verify();
  await trial.driver.whenFormed?.(trial);
}

/** Every check runs even if an earlier one has failed, so that one run shows all the harm that a copy does. */
async function runBesideCopy(trial: Trial, copy: Trial, options: NamespaceCopyOptions): Promise<void> {
  const runsAlone = trial.driver.runsAloneInCopy || options.readCopy !== undefined;
  const failures: string[] = [];
  const check = async (what: string, assertion: () => Promise<unknown>) => {
    trial.context.step(what);
    await assertion().catch((error: Error) => {
      if (error instanceof Ended) throw error;
      failures.push(`not true that ${what}: ${error.message}`);
    });
  };

  const saved = trial.expected();
  await trial.verify();
  const disks = await copyDisks(trial);
  await restoreSecrets(trial, copy);
  if (trial.driver.logsIn) await rotateAddedPassword(trial);

  const contacts = await contactsDuring(trial.context, copy.context, async () => {
    await restoreServer(trial, copy, disks);
    await restoreClient(trial, copy);
    await options.unblockCopy?.(copy, trial);
    await whenRunning(copy);
    await trial.hold(SECONDS_SIDE_BY_SIDE);
    await check('the original restarts its members and loses no write', () => restartMembers(trial));
    await check('the Jobs of the copy refuse to run', () => assertJobsRefuse(trial, copy));
    await check('each member of the copy says why it is cut off', () => assertExplained(trial, copy));
    if (runsAlone) await check('the copy can be read', () => assertReadable(copy, saved));
    else await check('the copy leaves its volumes as they are', () => assertUntouched(copy, disks));
    await check('the original keeps its passwords', () => assertPasswordsStay(trial, copy));
  });
  await check('the original has no write of the copy', () => assertNoWritesOf(copy, trial));
  await check('no pod connects to the other namespace', async () => deepStrictEqual(contacts, []));
  ok(failures.length === 0, failures.join('\n'));
}

async function putAddedPassword({ context: { client, namespace } }: Trial, password: string): Promise<void> {
  const data = { password: Buffer.from(password).toString('base64') };
  await client.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: ADDED.secret, namespace }, data }]);
}

async function rotateAddedPassword(trial: Trial): Promise<void> {
  await putAddedPassword(trial, ADDED.current);
  await passCronJob(trial.context, `${trial.driver.name}-databases`, withoutRestarts);
}

function withoutRestarts(pod: object): object {
  return { ...pod, restartPolicy: 'Never' };
}

async function whenRunning(copy: Trial): Promise<void> {
  const hasStarted = ({ state, restartCount }: any) => state.running !== undefined || restartCount > 0;
  for (const ordinal of copy.ordinals) {
    await copy.until(`the containers of the copy of ${copy.podName(ordinal)} to start`, async () => {
      const { status } = await copy.context.client.get(copy.context.path(`pods/${copy.podName(ordinal)}`));
      return status.containerStatuses?.every(hasStarted);
    });
  }
}

/** A copy can take the place of a member that is away, and can join an election. */
async function restartMembers(trial: Trial): Promise<void> {
  for (const role of trial.isSingle ? (['leader'] as const) : (['follower', 'leader'] as const)) {
    const pod = await trial[role]();
    await trial.set.remove(pod);
    await trial.set.whenReplaced(pod, PATIENCE);
    await trial.verify();
  }
}

function explanationOf({ context }: Trial, copy: Trial): RegExp {
  return new RegExp(`in the namespace ${copy.context.namespace}, but its manifest was made for ${context.namespace},`);
}

async function assertJobsRefuse(trial: Trial, copy: Trial): Promise<void> {
  const { name, hasBackups, logsIn } = trial.driver;
  const cronJobs = [...(logsIn ? [`${name}-databases`] : []), ...(hasBackups ? [`${name}-backup`] : [])];
  for (const cronJob of cronJobs) {
    const { succeeded, log } = await runCronJob(copy.context, cronJob, withoutRestarts);
    ok(!succeeded, `${cronJob} has succeeded`);
    match(log, explanationOf(trial, copy));
  }
}

async function assertExplained(trial: Trial, copy: Trial): Promise<void> {
  for (const pod of copy.ordinals.map((ordinal) => copy.podName(ordinal))) {
    await copy.until(`the log of ${pod}`, async () => explanationOf(trial, copy).test(await copy.log(pod)), 60);
  }
}

/** @param saved the writes that every member had before its volume was copied */
async function assertReadable(copy: Trial, saved: readonly string[]): Promise<void> {
  for (const ordinal of copy.ordinals) await copy.whenHolding(copy.podName(ordinal), saved);
  if (copy.isSingle) await copy.writer.whenWriting(PATIENCE);
}

async function assertUntouched(copy: Trial, disks: readonly DiskCopy[]): Promise<void> {
  for (const disk of disks) deepStrictEqual(disk.differencesTo(await copy.folderOf(copy.claimOf(disk.ordinal))), []);
}

/** The script may change the password of the copy, or refuse. Clients of the original must then still log in. */
async function assertPasswordsStay(trial: Trial, copy: Trial): Promise<void> {
  const { logsIn, administrator = '' } = trial.driver;
  await logsIn?.(trial, ADDED.name, ADDED.current);
  const changePassword = `printf changed-in-the-copy | /scripts/change-password.sh ${administrator} 2>&1 || true`;
  await copy.context.exec(copy.podName(), ['sh', '-c', changePassword], 120);
  await trial.writer.restart();
  await trial.verify();
}

async function assertNoWritesOf(copy: Trial, trial: Trial): Promise<void> {
  const log = await copy.context.kubectl.run(['logs', `--namespace=${copy.context.namespace}`, 'daemonset/client']);
  const ofCopy = new Set(log.match(/^\d{4,}$/gm));
  for (const { name } of await trial.set.pods()) {
    const gained = (await trial.driver.read(trial, name)).filter((number) => ofCopy.has(number));
    ok(gained.length === 0, `${name} has ${gained.length} writes that the copy's client has made`);
  }
}
