import { deepStrictEqual, match, ok } from 'assert';
import { contactsDuring } from './contacts';
import type { DiskCopy } from './disks';
import type { TestBedProps } from './driver';
import { copyDisks, restoreClient, restoreSecrets, restoreServer } from './restored-copy';
import { Driver, Fault, PATIENCE, TestBed } from './test-bed';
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
  readonly props?: Partial<TestBedProps>;
  /** Creates what the writer needs in a new server. */
  prepare?(testBed: TestBed): Promise<unknown>;
  /** Lets the containers of the copy start, if something else than the guard holds them back. */
  unblockCopy?(copy: TestBed, original: TestBed): Promise<unknown>;
  /** Reads the numbers from a member of the copy, if the copy runs and the driver does not say so. */
  readCopy?(copy: TestBed, pod: string): Promise<readonly string[]>;
}

/** With `E2E_RELEASE=0.13.0`, the fault uses the scripts of that release, and shows what a copy does without the guard. */
export function namespaceCopy(options: NamespaceCopyOptions = {}): Fault {
  return {
    name: 'namespace-copy',
    title:
      'the server is copied into a second namespace with its volumes and Secrets, and the original restarts a member',
    fresh: true,
    replacesServer: true,
    run: async (testBed) => {
      const { driver, library } = testBed;
      const context = await otherNamespace(testBed.context, 'copy');
      const read = options.readCopy ?? driver.read;
      const copy = new TestBed(context, { ...driver, read }, (await nodeNames(context))[0]);
      try {
        testBed.library = chosenRelease() ?? library;
        testBed.driver = driver.logsIn ? withAddedDatabase(driver) : driver;
        await startOriginal(testBed, options);
        await runBesideCopy(testBed, copy, options);
      } finally {
        [testBed.driver, testBed.library] = [driver, library];
        for (const kind of ['apps/v1/statefulsets', 'apps/v1/daemonsets', 'batch/v1/cronjobs']) {
          await context.client.delete(context.path(kind), { propagationPolicy: 'Background' });
        }
      }
    },
  };
}

function chosenRelease(): TestBed['library'] | undefined {
  const release = process.env.E2E_RELEASE;
  return release ? releasedLibrary(release) : undefined;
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

async function startOriginal(testBed: TestBed, { props, prepare }: NamespaceCopyOptions): Promise<void> {
  await putAddedPassword(testBed, ADDED.old);
  await testBed.create({ metrics: undefined, ...props });
  await prepare?.(testBed);
  await testBed.verify();
  await testBed.driver.whenFormed?.(testBed);
}

/** Every check runs even if an earlier one has failed, so that one run shows all the harm that a copy does. */
async function runBesideCopy(testBed: TestBed, copy: TestBed, options: NamespaceCopyOptions): Promise<void> {
  const runsAlone = testBed.driver.runsAloneInCopy || options.readCopy !== undefined;
  const failures: string[] = [];
  const check = async (what: string, assertion: () => Promise<unknown>) => {
    testBed.context.step(what);
    await assertion().catch((error: Error) => {
      if (error instanceof Ended) throw error;
      failures.push(`not true that ${what}: ${error.message}`);
    });
  };

  const saved = testBed.expected();
  await testBed.verify();
  const disks = await copyDisks(testBed);
  await restoreSecrets(testBed, copy);
  if (testBed.driver.logsIn) await rotateAddedPassword(testBed);

  const contacts = await contactsDuring(testBed.context, copy.context, async () => {
    await restoreServer(testBed, copy, disks);
    await restoreClient(testBed, copy);
    await options.unblockCopy?.(copy, testBed);
    await whenRunning(copy);
    await testBed.hold(SECONDS_SIDE_BY_SIDE);
    await check('the original restarts its members and loses no write', () => restartMembers(testBed));
    await check('the Jobs of the copy refuse to run', () => assertJobsRefuse(testBed, copy));
    await check('each member of the copy says why it is cut off', () => assertExplained(testBed, copy));
    if (runsAlone) await check('the copy can be read', () => assertReadable(copy, saved));
    else await check('the copy leaves its volumes as they are', () => assertUntouched(copy, disks));
    await check('the original keeps its passwords', () => assertPasswordsStay(testBed, copy));
  });
  await check('the original has no write of the copy', () => assertNoWritesOf(copy, testBed));
  await check('no pod connects to the other namespace', async () => deepStrictEqual(contacts, []));
  ok(failures.length === 0, failures.join('\n'));
}

async function putAddedPassword({ context: { client, namespace } }: TestBed, password: string): Promise<void> {
  const data = { password: Buffer.from(password).toString('base64') };
  await client.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: ADDED.secret, namespace }, data }]);
}

async function rotateAddedPassword(testBed: TestBed): Promise<void> {
  await putAddedPassword(testBed, ADDED.current);
  await passCronJob(testBed.context, `${testBed.driver.name}-databases`, withoutRestarts);
}

function withoutRestarts(pod: object): object {
  return { ...pod, restartPolicy: 'Never' };
}

async function whenRunning(copy: TestBed): Promise<void> {
  const hasStarted = ({ state, restartCount }: any) => state.running !== undefined || restartCount > 0;
  for (const ordinal of copy.ordinals) {
    await copy.until(`the containers of the copy of ${copy.podName(ordinal)} to start`, async () => {
      const { status } = await copy.context.client.get(copy.context.path(`pods/${copy.podName(ordinal)}`));
      return status.containerStatuses?.every(hasStarted);
    });
  }
}

/** A copy can take the place of a member that is away, and can join an election. */
async function restartMembers(testBed: TestBed): Promise<void> {
  for (const role of testBed.isSingle ? (['leader'] as const) : (['follower', 'leader'] as const)) {
    const pod = await testBed[role]();
    await testBed.set.remove(pod);
    await testBed.set.whenReplaced(pod, PATIENCE);
    await testBed.verify();
  }
}

function explanationOf({ context }: TestBed, copy: TestBed): RegExp {
  return new RegExp(`in the namespace ${copy.context.namespace}, but its manifest was made for ${context.namespace},`);
}

async function assertJobsRefuse(testBed: TestBed, copy: TestBed): Promise<void> {
  const { name, hasBackups, logsIn } = testBed.driver;
  const cronJobs = [...(logsIn ? [`${name}-databases`] : []), ...(hasBackups ? [`${name}-backup`] : [])];
  for (const cronJob of cronJobs) {
    const { succeeded, log } = await runCronJob(copy.context, cronJob, withoutRestarts);
    ok(!succeeded, `${cronJob} has succeeded`);
    match(log, explanationOf(testBed, copy));
  }
}

async function assertExplained(testBed: TestBed, copy: TestBed): Promise<void> {
  for (const pod of copy.ordinals.map((ordinal) => copy.podName(ordinal))) {
    await copy.until(`the log of ${pod}`, async () => explanationOf(testBed, copy).test(await copy.log(pod)), 60);
  }
}

/** @param saved the writes that every member had before its volume was copied */
async function assertReadable(copy: TestBed, saved: readonly string[]): Promise<void> {
  for (const ordinal of copy.ordinals) await copy.whenHolding(copy.podName(ordinal), saved);
  if (copy.isSingle) await copy.writer.whenWriting(PATIENCE);
}

async function assertUntouched(copy: TestBed, disks: readonly DiskCopy[]): Promise<void> {
  for (const disk of disks) deepStrictEqual(disk.differencesTo(await copy.folderOf(copy.claimOf(disk.ordinal))), []);
}

/** The script may change the password of the copy, or refuse. Clients of the original must then still log in. */
async function assertPasswordsStay(testBed: TestBed, copy: TestBed): Promise<void> {
  const { logsIn, administrator = '' } = testBed.driver;
  await logsIn?.(testBed, ADDED.name, ADDED.current);
  const changePassword = `printf changed-in-the-copy | /scripts/change-password.sh ${administrator} 2>&1 || true`;
  await copy.context.exec(copy.podName(), ['sh', '-c', changePassword], 120);
  await testBed.writer.restart();
  await testBed.verify();
}

async function assertNoWritesOf(copy: TestBed, testBed: TestBed): Promise<void> {
  const log = await copy.context.kubectl.run(['logs', `--namespace=${copy.context.namespace}`, 'daemonset/client']);
  const ofCopy = new Set(log.match(/^\d{4,}$/gm));
  for (const { name } of await testBed.set.pods()) {
    const gained = (await testBed.driver.read(testBed, name)).filter((number) => ofCopy.has(number));
    ok(gained.length === 0, `${name} has ${gained.length} writes that the copy's client has made`);
  }
}
