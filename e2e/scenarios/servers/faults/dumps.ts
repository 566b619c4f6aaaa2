import { deepStrictEqual, ok } from 'assert';
import { loseDisk } from './faults';
import { Fault, PATIENCE, Trial } from './trial';

/** Makes a dump, erases all data and loads the dump, with the commands from the guide to the `software:` prop. */
export async function loadDump(trial: Trial, erase: (primary: string) => Promise<unknown>): Promise<void> {
  await trial.verify();
  const saved = Date.now();
  await trial.verify();
  await trial.runSoftwarePage('backup');
  await erase(trial.podName());
  await trial.runSoftwarePage('restore');
  await trial.writer.whenWriting(PATIENCE);
  trial.writer.forgetSince(saved);
  ok(trial.expected().length > 0, 'no write is older than the dump');
}

/**
 * @param newCopy the steps of the server's own page that give a replica an empty disk
 * @param position what the steps `newest` print after the name of a replica
 */
export function rescue(newCopy: string, position: RegExp): Fault {
  return {
    name: 'rescue',
    title: 'the primary returns with an empty disk, and is restored from a dump of a replica',
    run: async (trial) => {
      const [primary, ...replicas] = await trial.set.pods();
      await trial.verify();
      // The guide tells users to stop their clients. Our writer keeps running, so the restore overwrites the writes
      // that the empty primary confirms.
      await trial.risking('empty-first', async () => {
        await loseDisk(trial, 'empty-first', primary);
        const lines = (await trial.runSoftwarePage('newest')).trim().split('\n');
        deepStrictEqual(
          lines.map((line) => line.replace(position, 'POSITION')),
          replicas.map(({ name }) => `${name} POSITION`),
        );
        await trial.runSoftwarePage('backup', { POD: replicas[0].name });
        await trial.runSoftwarePage('restore');
      });
      ok(trial.expected().length > 0, 'no write is older than the loss');
      await trial.whenHolding(primary.name, trial.expected());
      for (const { name, ordinal, uid } of replicas) {
        await trial.runPage(newCopy, { POD: name });
        await trial.until(
          `${name} to be ready again`,
          async () => (await trial.isComplete()) && (await trial.set.pod(ordinal)).uid !== uid,
        );
      }
    },
  };
}
