import type { Trial } from './trial';

export async function deleteClaim(trial: Trial, ordinal: number): Promise<string> {
  const claim = trial.claimOf(ordinal);
  await trial.context.client.delete(trial.context.path(`persistentvolumeclaims/${claim}`));
  return claim;
}

/** Stops all members, and deletes the PVC of one. */
export async function stopAndLoseDisk(trial: Trial, ordinal: number): Promise<void> {
  await trial.risking('empty-cold', () => trial.stopAll());
  const claim = await deleteClaim(trial, ordinal);
  await trial.until(`${claim} to be gone`, async () => !(claim in (await trial.set.volumes())));
}

/** Waits until all members are ready, or runs the manual's recovery steps if a member's log asks for them. */
export async function recover(trial: Trial, ordinal: number): Promise<void> {
  const { driver } = trial;
  if (driver.afterDiskLoss) return driver.afterDiskLoss(trial, ordinal);
  if (!(await trial.waitsForHelp(ordinal, driver.asksForRecovery))) return;
  await trial.runPage('recover');
  trial.notes.add('by the steps of the page');
}
