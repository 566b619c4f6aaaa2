import { deepStrictEqual, ok } from 'assert';
import type { TrialProps } from './driver';
import { recover, stopAndLoseDisk } from './lost-disk';
import { whileCountingConnections, whileNamesLeadTo, whileWriterAvoids } from './stale-records';
import { Fault, Trial, withOnlyMembers } from './trial';
import { acceptUntestedBackups } from './usual-props';
import { LiveSet } from '../../support/live-set';
import { otherNamespace } from '../../support/namespaces';
import { nodeNames } from '../../support/nodes';
import { Pod } from '../../support/pod';

/** By default, all servers have the same password and no TLS, so that no failed login keeps them apart. */
const PROPS: Partial<TrialProps> = { tls: undefined, metrics: undefined, backup: undefined };
const [FIRST, SECOND, LAST] = [0, 1, 2];
const NEIGHBOR = 'neighbor';
/** How long a member must keep asking after the first answers. A member that believed them would stop asking. */
const SECONDS_MISLED = 12;

export interface StaleNamesOptions {
  /** Whether the other members reach the first one through a Service with a fixed address, and ask no pod by name. */
  readonly followersUseService?: boolean;
  /** The password of the server in the other namespace, for a class that needs it to tell the two apart. */
  readonly twinPassword?: string;
  /** Creates what the writer needs in a new server. */
  prepare?(trial: Trial): Promise<unknown>;
}

export function staleNames(options: StaleNamesOptions = {}): Fault {
  return {
    name: 'stale-names',
    title:
      'a member returns with an empty disk, and the DNS names of the others lead to a second server, also one of the same name in another namespace',
    fresh: true,
    replacesServer: true,
    run: async (trial) => {
      const context = await otherNamespace(trial.context, 'twin');
      const twin = new Trial(context, trial.driver, (await nodeNames(context))[0]);
      try {
        await misleadMembers(trial, twin, options);
      } finally {
        trial.onlyMembers = undefined;
        if (twin.exists) await twin.destroy();
        await context.client.delete(context.path('apps/v1/daemonsets'));
      }
    },
  };
}

/** @param twin a server with the same name in another namespace */
async function misleadMembers(trial: Trial, twin: Trial, options: StaleNamesOptions): Promise<void> {
  const { context, driver } = trial;
  await trial.create(PROPS);
  await options.prepare?.(trial);
  await trial.verify();
  await driver.whenFormed?.(trial);
  // Without their first member, the others stay empty and say so.
  twin.onlyMembers = [SECOND, LAST];
  await twin.create(PROPS, options.twinPassword);

  await returnEmptyAndAlone(trial, twin, FIRST, async () => {
    context.step('the names lead to empty members of another server in the same namespace');
    await withEmptyNeighbor(trial, (neighbor) => assertWaits(trial, FIRST, neighbor));
    context.step('the names lead to empty members of a server with the same name');
    await assertWaits(trial, FIRST, twin.set);

    twin.onlyMembers = undefined;
    await twin.apply();
    await options.prepare?.(twin);
    await twin.verify();
    context.step('the names lead to members of that server that have data');
    await assertWaits(trial, FIRST, twin.set);
  });
  if (!options.followersUseService) {
    context.step('the last member loses its disk, and the names lead to that server again');
    await returnEmptyAndAlone(trial, twin, LAST, () => assertWaits(trial, LAST, twin.set));
  }

  await twin.verify();
  await assertNoWritesOf(twin, trial);
  await assertNoWritesOf(trial, twin);
}

/** Runs a member on an empty disk while all others are down. Then starts the others, and reads the data back. */
async function returnEmptyAndAlone(
  trial: Trial,
  twin: Trial,
  ordinal: number,
  meanwhile: () => Promise<void>,
): Promise<void> {
  await stopAndLoseDisk(trial, ordinal);
  trial.onlyMembers = [ordinal];
  await trial.apply();
  await whileWriterAvoids(trial, await standIns(trial, twin.set, ordinal), async () => {
    await meanwhile();
    trial.onlyMembers = undefined;
    await trial.apply();
    await recover(trial, ordinal);
    await trial.verify();
  });
}

async function withEmptyNeighbor(trial: Trial, action: (neighbor: LiveSet) => Promise<void>): Promise<void> {
  const { context, driver, props, library } = trial;
  const { client } = context;
  const { declared, objects } = context.synth((chart) => {
    const neighbor = driver.declare(chart, NEIGHBOR, props, library);
    acceptUntestedBackups(neighbor);
    return neighbor.workload;
  });
  // The other objects are Secrets that both servers use.
  const own = objects.filter(({ metadata }) => metadata.name.startsWith(NEIGHBOR));
  const neighbor = await LiveSet.apply(context, { declared, objects: withOnlyMembers(own, [SECOND, LAST]) });
  try {
    await action(neighbor);
  } finally {
    for (const object of own) await client.delete(await client.pathOf(object));
  }
}

function withAddress(trial: Trial, set: LiveSet, ordinal: number): Promise<Pod> {
  return trial.until('a pod to get its address', async () => {
    const pod = await set.pod(ordinal);
    return Boolean(pod.address) && pod;
  });
}

/** The pods of a foreign server to which the names of all members but one will lead. */
function standIns(trial: Trial, foreign: LiveSet, except: number): Promise<Pod[]> {
  const others = trial.ordinals.filter((ordinal) => ordinal !== except);
  return Promise.all(others.map((ordinal) => withAddress(trial, foreign, ordinal)));
}

/** Lets the names of the other members lead to a foreign server, whose answers must not end the member's wait. */
async function assertWaits(trial: Trial, ordinal: number, foreign: LiveSet): Promise<void> {
  const member = await withAddress(trial, trial.set, ordinal);
  const strangers = await standIns(trial, foreign, ordinal);
  // The first member asks all others, but a replica asks only its primary.
  const asked = ordinal === FIRST ? strangers : strangers.slice(0, 1);
  const isReady = async () => (await trial.set.pod(ordinal)).ready;

  await whileCountingConnections(member, asked, (counts) =>
    whileNamesLeadTo(trial, strangers, async () => {
      const whenAnswered = async (what: string) => {
        const before = counts();
        await trial.until(what, async () => counts().every((count, index) => count > before[index]) || isReady());
        ok(!(await isReady()), `${member.name} has started on the word of another server`);
      };
      await whenAnswered(`the other server to answer ${member.name}`);
      await trial.hold(SECONDS_MISLED);
      await whenAnswered(`${member.name} to ask again, instead of believing the other server`);
    }),
  );
}

async function assertNoWritesOf(foreign: Trial, trial: Trial): Promise<void> {
  for (const { name } of await trial.set.pods()) {
    const mixed = (await trial.driver.read(trial, name)).filter((number) => foreign.writer.confirmed.has(number));
    deepStrictEqual(mixed, [], `${name} in ${trial.context.namespace} has writes of the other server`);
  }
}
