import type { Fault, Trial } from './trial';
import { releasedLibrary } from '../../../package/release/released-sources';

/** The last release whose empty members do not prove who they are. */
const RELEASE = '0.7.0';

interface Options {
  /** Whether a first member with the older scripts understands the answers of the current ones. */
  readonly olderFirstMemberStarts: boolean;
}

export function mixedScripts({ olderFirstMemberStarts }: Options): Fault {
  return {
    name: 'mixed-scripts',
    title: `some empty members still run the scripts of ${RELEASE} during the first start`,
    fresh: true,
    replacesServer: true,
    run: async (trial) => {
      await startWithOlder(trial, [1, 2]);
      for (const older of [1, 2]) await restartWhenNamed(trial, older, 0);
      await trial.verify();

      await startWithOlder(trial, [0]);
      if (!olderFirstMemberStarts) await restartWhenNamed(trial, 0, 1);
      trial.notes.add('you have to delete the pods that the log names');
    },
  };
}

/** Starts these members with the older scripts, and then the others with the current ones. */
async function startWithOlder(trial: Trial, older: readonly number[]): Promise<void> {
  const { library } = trial;
  try {
    trial.library = releasedLibrary(RELEASE);
    trial.onlyMembers = older;
    await trial.create();
    for (const pod of older.map((ordinal) => trial.podName(ordinal))) {
      await trial.until(`${pod} to wait`, async () => /has an empty disk|disk is empty/.test(await trial.log(pod)));
    }
  } finally {
    trial.library = library;
    trial.onlyMembers = undefined;
  }
  await trial.apply();
}

async function restartWhenNamed(trial: Trial, older: number, waiting: number): Promise<void> {
  const [pod, witness] = [await trial.set.pod(older), trial.podName(waiting)];
  await trial.until(`${witness} to name ${pod.name}`, async () =>
    (await trial.log(witness)).includes(`delete the pod ${pod.name}, but not its PVC`),
  );
  await trial.set.remove(pod);
}
