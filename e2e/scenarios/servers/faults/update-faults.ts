import { notStrictEqual, strictEqual } from 'assert';
import { RELEASE_FAULTS } from './from-release';
import { Fault, PATIENCE, Trial } from './trial';
import { usualProps } from './usual-props';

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
  ...RELEASE_FAULTS,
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
