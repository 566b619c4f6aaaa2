import { ClaimCase, judged } from './claim-cases';
import { Controller, LIMIT } from './controller';
import { Living, DeliveredSet } from './delivered-set';
import { fate } from './fate';
import { REPLICAS, volumes } from './rendered-set';
import { failed, Result } from './result';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { waitFor } from '../../harness/process/wait';

/** A StatefulSet to which the event of its case has been applied. */
interface Done {
  readonly fixture: DeliveredSet;
  readonly before: Living;
}

/**
 * Runs all cases concurrently. It first waits for the PVCs that must be deleted. It checks the PVCs that must be kept
 * only after that and after one more reconciliation, so that the controller has had time to delete them.
 */
export async function runClaimCases(
  plane: ControlPlane,
  controller: Controller,
  cases: readonly ClaimCase[],
): Promise<Result[]> {
  await plane.apply(volumes(cases.length * REPLICAS));
  const done = new Map(
    cases.map((each) => [each, happen(new DeliveredSet(plane, controller, each.name, each.untracked), each)]),
  );
  const lost = Promise.allSettled(
    cases.filter(({ promised }) => promised.claims === 'deleted').map(async (each) => whenLost(await done.get(each)!)),
  );
  return Promise.all(
    cases.map(async (each) => {
      try {
        const { fixture, before } = await done.get(each)!;
        await lost;
        await fixture.whenSettled();
        const after = await fixture.living();
        return judged(each, { claims: fate(before.claims, after.claims), pods: fate(before.pods, after.pods) });
      } catch (error) {
        return failed(each, error as Error);
      }
    }),
  );
}

async function happen(fixture: DeliveredSet, { happening }: ClaimCase): Promise<Done> {
  const before = await fixture.start();
  await happening.act(fixture);
  return { fixture, before };
}

async function whenLost({ fixture, before }: Done): Promise<void> {
  await waitFor(
    `the claims of ${fixture.name} to be deleted`,
    LIMIT,
    async () => fate(before.claims, (await fixture.living()).claims) === 'deleted',
    500,
  );
}
