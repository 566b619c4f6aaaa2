import { notStrictEqual, strictEqual } from 'assert';
import { FROM_LAST_RELEASE } from './from-release';
import { Fault, PATIENCE, TestBed } from './test-bed';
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
  FROM_LAST_RELEASE,
];

async function rollBackSetting(testBed: TestBed): Promise<void> {
  const before = testBed.props;
  const pods = await testBed.set.pods();
  const last = pods.pop()!;
  await testBed.apply({ settings: { ...before.settings, ...testBed.driver.refusedSettings } });
  await testBed.until(`${last.name} to fail with the new setting`, async () => {
    const { uid, restarts } = await testBed.set.pod(last.ordinal);
    return uid !== last.uid && restarts > 0;
  });
  if (!testBed.isSingle) await testBed.writer.whenWriting(PATIENCE);
  for (const { ordinal, uid, name } of pods) {
    strictEqual((await testBed.set.pod(ordinal)).uid, uid, `the update went on to ${name}`);
  }
  testBed.props = before;
  await testBed.apply();
  await testBed.driver.after?.['refused-setting']?.(testBed, last.ordinal);
}

async function updateToNextPatch(testBed: TestBed): Promise<void> {
  const { driver } = testBed;
  const earlier = driver.earlierPatch!.version;
  await testBed.create({ version: earlier });
  await testBed.verify();
  await driver.whenFormed?.(testBed);
  strictEqual(await driver.version(testBed), earlier);
  testBed.props = usualProps(driver);
  await testBed.apply();
  await testBed.verify();
  notStrictEqual(await driver.version(testBed), earlier);
  testBed.notes.add(`from ${earlier}`);
}
