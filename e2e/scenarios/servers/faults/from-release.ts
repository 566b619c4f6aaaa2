import { ok, strictEqual } from 'assert';
import { fromNewestBackup } from './newest-backup';
import { Fault, TestBed } from './test-bed';
import { usualProps } from './usual-props';
import { BackupOptions, ImageFacts, RestoreSource, WhenEmpty } from '../../../../src';
import { JOB_OF_LABEL } from '../../../../src/model/identity/labels';
import { releasedLibrary } from '../../../package/release/released-sources';
import { LAST_RELEASE } from '../../../package/release/releases';
import { backUpToBucket } from '../../support/jobs';
import { otherNamespace } from '../../support/namespaces';
import { restart } from '../../support/rollout';
import { S3Server, s3Images } from '../../support/s3';

const POD_FILE = { path: '/etc/member.conf', template: 'pod={name}\n' };
const PEERS_FILE = '/etc/other-peers';
const JOB_COMMAND = ['sh', '-c', 'true'];

/** The part `stored-data` opens what the earlier releases have stored. */
export const FROM_LAST_RELEASE: Fault = {
  name: `from-${LAST_RELEASE}`,
  title: `a server of ${LAST_RELEASE} gets the current manifests, and its backups are restored`,
  fresh: true,
  replacesServer: true,
  images: ({ hasBackups }) => (hasBackups ? s3Images() : []),
  run: updateFromLastRelease,
};

/** The program also uses the features that add something to the server's pods or beside them. */
async function updateFromLastRelease(testBed: TestBed): Promise<void> {
  testBed.restrictsNetwork = true;
  testBed.imageFacts = factsAbout(testBed);
  testBed.podFile = POD_FILE;
  testBed.peersFile = PEERS_FILE;
  testBed.job = { command: testBed.driver.jobCommand ?? JOB_COMMAND };
  try {
    await (testBed.driver.hasBackups ? updateWithBucket(testBed) : update(testBed));
  } finally {
    testBed.restrictsNetwork = false;
    testBed.imageFacts = undefined;
    testBed.podFile = undefined;
    testBed.peersFile = undefined;
    testBed.job = undefined;
  }
}

/** States the user that the class runs its image with. */
function factsAbout(testBed: TestBed): Record<string, ImageFacts> {
  const set: any = testBed.render().objects.find(({ kind }) => kind === 'StatefulSet');
  const { containers, securityContext } = set.spec.template.spec;
  return { [containers[0].image]: { runAs: securityContext.runAsUser } };
}

/** The options of the usual backups on a PVC, with these in addition. */
export function backupWith({ driver }: TestBed, options: Partial<BackupOptions>): BackupOptions {
  return { ...usualProps(driver).backup!, ...options };
}

async function startReleased(testBed: TestBed, backup?: BackupOptions): Promise<void> {
  testBed.library = releasedLibrary(LAST_RELEASE);
  await testBed.create({ backup });
  await testBed.verify();
  await testBed.driver.whenFormed?.(testBed);
}

/** Updates the library under a running server, and then restores the backup that the release has left on the PVC. */
async function update(testBed: TestBed, backup = usualProps(testBed.driver).backup): Promise<void> {
  const { driver, library } = testBed;
  const usual = usualProps(driver);
  await startReleased(testBed, backup);
  const saved = Date.now();
  if (driver.hasBackups) await testBed.runPage('backup');

  const releasedJob = await completedJob(testBed);
  testBed.library = library;
  await restartWithCurrentScripts(testBed);
  await testBed.apply();
  await testBed.verify();
  strictEqual(await completedJob(testBed), releasedJob, 'the update of the library has run the Job again');
  await expectOtherPeers(testBed);
  await scaleToZeroAndBack(testBed);
  if (!driver.hasBackups) return;

  await testBed.destroy();
  testBed.writer.forgetSince(saved);
  await testBed.apply({ backup: usual.backup, restoreFrom: await fromNewestBackup(testBed) });
  await testBed.verify();
  await testBed.apply({ restoreFrom: undefined });
  await testBed.verify();
}

/** A pod can restart before the update reaches it. It then runs the current scripts, beside members that run the old ones. */
async function restartWithCurrentScripts(testBed: TestBed): Promise<void> {
  await testBed.context.client.apply(testBed.render().objects.filter(({ kind }) => kind === 'ConfigMap'));
  await restart(testBed.context, testBed.set, `${Date.now()}`);
  await testBed.verify();
}

/** Waits until the only Job of `addJob()` has completed, and returns its UID. */
async function completedJob(testBed: TestBed): Promise<string> {
  const { client } = testBed.context;
  const selector = encodeURIComponent(`${JOB_OF_LABEL}=${testBed.driver.name}`);
  const jobs = async () =>
    (await client.get(`${testBed.context.path('batch/v1/jobs')}?labelSelector=${selector}`)).items;
  await testBed.until('the Job to complete', async () => {
    const found = await jobs();
    return found.length === 1 && found[0].status.succeeded > 0;
  });
  return (await jobs())[0].metadata.uid;
}

async function expectOtherPeers({ context, set }: TestBed): Promise<void> {
  const names = (await set.pods()).map(({ name }) => name).sort();
  for (const name of names) {
    const others = names.filter((other) => other !== name);
    const line = await context.exec(name, ['sh', '-c', `read -r line < ${PEERS_FILE}; echo "$line"`]);
    strictEqual(line, `peers=${others.join(',')}\n`);
  }
}

/** Each new pod must find its data, and its own file. */
async function scaleToZeroAndBack(testBed: TestBed): Promise<void> {
  const { context, set } = testBed;
  const { length } = await set.whenComplete();
  await set.scale(0);
  await testBed.until('all pods to be gone', async () => (await set.pods()).length === 0);
  await set.scale(length);
  await testBed.verify();
  for (const { name } of await set.pods()) {
    strictEqual(
      await context.exec(name, ['sh', '-c', `read -r line < ${POD_FILE.path}; echo "$line"`]),
      `pod=${name}\n`,
    );
  }
}

async function updateWithBucket(testBed: TestBed): Promise<void> {
  const s3 = await S3Server.start(await otherNamespace(testBed.context, 's3'));
  await s3.giveKeys(testBed.context);
  testBed.context.step(`from the files of ${LAST_RELEASE} in a bucket`);
  await (testBed.driver.restoresItself ? followReleasedMarkers : restoreReleasedBackup)(testBed, s3);
  // A bucket adds a container to the pods of a server that restores itself. The prefix makes this a new server.
  testBed.context.step(`from a running server of ${LAST_RELEASE}`);
  await update(testBed, backupWith(testBed, { bucket: s3.bucket({ prefix: 'running' }) }));
}

/** Makes a backup, and returns its name in the bucket. */
export function backUp({ context, driver }: TestBed): Promise<string> {
  return backUpToBucket(context, `${driver.name}-backup`);
}

async function restoreReleasedBackup(testBed: TestBed, s3: S3Server): Promise<void> {
  const { library } = testBed;
  await startReleased(testBed, backupWith(testBed, { bucket: s3.bucket() }));
  const saved = Date.now();
  await backUp(testBed);

  await testBed.destroy();
  testBed.writer.forgetSince(saved);
  testBed.library = library;
  await testBed.apply({ restoreFrom: RestoreSource.fromBucket(s3.bucket()) });
  await testBed.verify();
  await testBed.apply({ restoreFrom: undefined });
}

/**
 * The release makes two backups and goes back to the first, which it marks in the bucket. The current scripts get
 * nothing but those files.
 */
async function followReleasedMarkers(testBed: TestBed, s3: S3Server): Promise<void> {
  const { context, driver, library, writer } = testBed;
  const backup = (whenEmpty: WhenEmpty) => backupWith(testBed, { bucket: s3.bucket(), keep: 7, whenEmpty });
  const loseVolumes = async (saved: number, whenEmpty: WhenEmpty) => {
    await testBed.destroy();
    writer.forgetSince(saved);
    await testBed.apply({ backup: backup(whenEmpty) });
    await testBed.verify();
  };

  const released = releasedLibrary(LAST_RELEASE).WhenEmpty;
  await startReleased(testBed, backup(released.restoreNewest()));
  const savedFirst = Date.now();
  const file = await backUp(testBed);
  await testBed.verify();
  const onlyInSecond = testBed.expected().pop()!;
  await backUp(testBed);
  await loseVolumes(savedFirst, released.restoreBackup({ file }));
  await testBed.until('the release to mark its choice in the bucket', async () => {
    const names = await s3.files(`${context.namespace}/${driver.name}`);
    return names.some((name) => name.startsWith(`${file}.loaded-`)) && names.some((name) => name.endsWith('.used'));
  });

  context.step('the marker of the load leads to the first backup');
  testBed.library = library;
  await loseVolumes(savedFirst, WhenEmpty.restoreNewest());
  const restored = await driver.read(testBed, testBed.podName());
  ok(!restored.includes(onlyInSecond), 'the server has restored the backup that the user had abandoned');

  context.step('the marker of the used choice keeps the first backup from replacing a newer one');
  const savedThird = Date.now();
  await backUp(testBed);
  await loseVolumes(savedThird, WhenEmpty.restoreBackup({ file }));
}
