// The runs behind the fact `secondServer`, and behind the advice of the rule `deployment-pods-overlap`.
import { ok, rejects, strictEqual } from 'assert';
import { SUBJECTS, type Subject } from './subjects';
import { PATIENCE, WrittenServer } from './written-server';
import type { Context } from '../../runner/context';
import type { Scenario } from '../../runner/scenario';

const RECREATE = { type: 'Recreate' };
const NO_SURGE = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };

async function followAdvice(context: Context, server: WrittenServer): Promise<void> {
  context.step('server-side apply rejects Recreate, until rollingUpdate has been stated');
  const pod = await server.whenAlone(1);
  for (const strategy of [RECREATE, { ...RECREATE, rollingUpdate: null }]) {
    await rejects(server.apply({ revision: 1, strategy }), /rollingUpdate: Forbidden/);
  }
  for (const strategy of [NO_SURGE, RECREATE]) await server.apply({ revision: 1, strategy });
  strictEqual(await server.whenServing(1), pod);
  await server.apply({ revision: 2, strategy: RECREATE });
  await server.whenServing(2);
  strictEqual(await server.countLostWrites(), 0);

  context.step('client-side apply sets Recreate together with a new pod template');
  await server.apply({ revision: 2 });
  await server.apply({ revision: 3, strategy: RECREATE }, 'client');
  await server.whenServing(3);
  strictEqual(await server.countLostWrites(), 0);
}

async function showLock(context: Context, server: WrittenServer, { lockMessage }: Subject): Promise<void> {
  const isLockedOut = async () => {
    const [{ metadata, status }] = await server.pods(4);
    return status.containerStatuses[0].restartCount > 0 && lockMessage!.test(await server.logOf(metadata.name!));
  };
  await context.until('the new server to exit because of the lock', PATIENCE, isLockedOut, 2000);
  strictEqual((await server.pods(3)).length, 1);
  context.step('Recreate completes the update that is stuck');
  await server.apply({ revision: 4, strategy: RECREATE }, 'client');
  await server.whenServing(4);
  strictEqual(await server.countLostWrites(), 0);

  context.step('with maxSurge: 0, the new pod is created while the old one terminates');
  await server.apply({ revision: 5, strategy: { type: 'RollingUpdate', ...NO_SURGE } }, 'client');
  await context.until('two pods', 60, async () => (await server.pods()).length === 2, 50);
}

async function showLoss(server: WrittenServer): Promise<void> {
  await server.whenAlone(4);
  ok((await server.countLostWrites()) > 0, 'the rolling update has lost no write');
}

function scenarioOf(subject: Subject): Scenario {
  const { id, title, secondServer } = subject.software;
  const outcome = secondServer!.isLockedOut ? 'gets stuck on its lock' : 'loses acknowledged writes';
  return {
    name: `overlap-${id}`,
    description: `${title} in a Deployment keeps every write after kubectl has set Recreate, and a rolling update ${outcome}`,
    system: title,
    slow: true,
    images: () => [subject.image()],
    async run(context) {
      const server = new WrittenServer(context, subject);
      await server.start();
      await followAdvice(context, server);
      context.step('a rolling update starts a second server on the volume');
      await server.apply({ revision: 4, strategy: { type: 'RollingUpdate' } }, 'client');
      await (secondServer!.isLockedOut ? showLock(context, server, subject) : showLoss(server));
    },
  };
}

export const OVERLAPS: readonly Scenario[] = SUBJECTS.map(scenarioOf);
