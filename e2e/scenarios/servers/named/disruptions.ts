import { Context } from '../../runner/context';
import { Ledger, Store } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';

/** Writes reach every member, and stay when pod 0 is deleted, the node of pod 2 is drained and all pods are updated. */
export async function showDisruptions(context: Context, set: LiveSet, store: Store): Promise<Ledger> {
  const ledger = new Ledger(context, set, store);
  await ledger.replicate('first');
  await ledger.showKill(await set.pod(0));
  await ledger.showDrain(await set.pod(2));
  await ledger.showUpdate();
  return ledger;
}
