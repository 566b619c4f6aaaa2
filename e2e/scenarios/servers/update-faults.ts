import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { Fault, PATIENCE, Trial } from './trial';
import { usualProps } from './usual-props';
import { Corrections, RestoreSource } from '../../../src';
import { releasedLibrary } from '../../release/released-sources';
import { restart } from '../rollout';

/** The releases with the server classes, each with the newest value of `corrections` that it has. */
const RELEASES: Readonly<Record<string, Corrections | undefined>> = {
  '0.3.0': undefined,
  '0.4.0': Corrections.V1,
};

/** The faults that change the server's version, its settings or the library's version while the server has data. */
export const UPDATE_FAULTS: readonly Fault[] = [
  {
    name: 'refused-setting',
    title: 'an update with an invalid setting is rolled back',
    appliesTo: ({ refusedSettings }) => refusedSettings !== undefined,
    run: rollBackSetting,
  },
  {
    name: 'patch-update',
    title: 'rolling update from an earlier patch release',
    fresh: true,
    appliesTo: ({ earlierPatch }) => earlierPatch !== undefined,
    images: ({ earlierPatch }) => earlierPatch!.images(),
    run: updateToNextPatch,
  },
  {
    name: 'from-release',
    title: `a server of release ${Object.keys(RELEASES).join(' or ')} gets the current scripts and then the newest \`corrections\`, and its backup is restored`,
    fresh: true,
    replacesServer: true,
    run: updateFromEachRelease,
  },
];

async function rollBackSetting(trial: Trial): Promise<void> {
  const before = trial.props;
  const pods = await trial.set.pods();
  const last = pods.pop()!;
  await trial.apply({ settings: { ...before.settings, ...trial.driver.refusedSettings } });
  await trial.until(`${last.name} to fail with the new setting`, async () => {
    const { uid, restarts } = await trial.set.pod(last.ordinal);
    return uid !== last.uid && restarts > 0;
  });
  if (!trial.isSingle) await trial.writer.whenWriting(PATIENCE);
  for (const { ordinal, uid, name } of pods) {
    strictEqual((await trial.set.pod(ordinal)).uid, uid, `the update went on to ${name}`);
  }
  trial.props = before;
  await trial.apply();
  await trial.driver.after?.['refused-setting']?.(trial, last.ordinal);
}

async function updateToNextPatch(trial: Trial): Promise<void> {
  const { driver } = trial;
  const earlier = driver.earlierPatch!.version;
  await trial.create({ version: earlier });
  await trial.verify();
  await driver.whenFormed?.(trial);
  strictEqual(await driver.version(trial), earlier);
  trial.props = usualProps(driver);
  await trial.apply();
  await trial.verify();
  notStrictEqual(await driver.version(trial), earlier);
  trial.notes.add(`from ${earlier}`);
}

async function updateFromEachRelease(trial: Trial): Promise<void> {
  for (const release of Object.keys(RELEASES)) {
    trial.context.step(`from ${release}`);
    await updateFromRelease(trial, release);
    await trial.verify();
  }
}

async function updateFromRelease(trial: Trial, release: string): Promise<void> {
  const { driver, library } = trial;
  trial.library = releasedLibrary(release);
  await trial.create({ corrections: RELEASES[release] });
  await trial.verify();
  await driver.whenFormed?.(trial);
  const saved = Date.now();
  if (driver.hasBackups) await trial.runPage('backup');

  const podIds = async () => (await trial.set.pods()).map(({ uid }) => uid);
  const released = await podIds();
  trial.library = library;
  await trial.apply();
  await trial.verify();
  deepStrictEqual(await podIds(), released, 'the update of the library has replaced pods');
  // The restart runs the current scripts in the released pod template, beside members that still run the old scripts.
  await restart(trial.context, trial.set, `${Date.now()}`);
  await trial.verify();
  await trial.apply({ corrections: usualProps(driver).corrections });
  await trial.verify();
  if (!driver.hasBackups) return;

  await trial.destroy();
  trial.writer.forgetSince(saved);
  await trial.apply({ restoreFrom: RestoreSource.fromClaim(`${driver.name}-backup`) });
  await trial.verify();
  await trial.apply({ restoreFrom: undefined });
}
