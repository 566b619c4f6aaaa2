import { strictEqual } from 'assert';
import type { TrialProps } from './driver';
import { moveCommands } from './move-commands';
import type { Driver, Fault, Trial } from './trial';

/** How a server moves from `software:` to its class. */
export interface Move {
  /** Overrides for the driver while the `software:` workload runs: `declare`, and often `read`. */
  readonly from: Partial<Driver>;
  /** Additional props for both declarations. Unlike other faults, a migration runs without `tls` by default. */
  readonly props?: Partial<TrialProps>;
  /** Creates what the writer needs, such as a table, once the old members are ready. */
  before?(trial: Trial): Promise<unknown>;
  /** Runs after the page's steps `migrate`. */
  after?(trial: Trial): Promise<unknown>;
}

/**
 * Writes to a `software:` workload of 0.14.0, runs the steps of that release's manual, and asserts that all members keep their volumes.
 */
export function migration(move: Move): Fault {
  return {
    name: 'migration',
    title: 'a workload with `software:` moves to the class with its data',
    fresh: true,
    run: (trial) => migrate(trial, move),
  };
}

async function migrate(trial: Trial, move: Move): Promise<void> {
  const { driver } = trial;
  trial.driver = { ...driver, ...move.from };
  await trial.create({ tls: undefined, ...move.props });
  await trial.until('the old members to be ready', () => trial.isComplete());
  await move.before?.(trial);
  await trial.verify();
  const claims = trial.set.identity.pods.flatMap((pod) => pod.claims);
  const old = await trial.set.volumes();

  trial.driver = driver;
  trial.writeDist();
  await trial.shell(moveCommands(driver.page, trial.context.namespace));
  await trial.apply();
  const kept = await trial.set.volumes();
  for (const claim of claims) strictEqual(kept[claim], old[claim], `${claim} has another volume`);
  await move.after?.(trial);
}

/** Switches `credentials` or `tls` by the page's steps `secure`, and reads the data back. */
export async function switchSecurity(trial: Trial, change: Partial<TrialProps>): Promise<void> {
  trial.writeDist(change);
  await trial.runPage('secure');
  await trial.apply(change);
  await trial.verify();
}
