import { waitFor } from '../../../e2e/process/wait';
import type { Context } from '../../../e2e/scenarios/context';
import { Driver, Trial } from '../../../e2e/scenarios/servers/trial';

// These would start OpenSSL and a process that guards the folder.
jest.mock('../../../e2e/process/private-folder');
jest.mock('../../../e2e/scenarios/servers/authority');

/** Whether a member is found to wait for help, if the StatefulSet is complete or not at each successive look. */
function waitsForHelp(completeness: boolean[], log: string): Promise<boolean> {
  const until: Context['until'] = (what, _seconds, probe) => waitFor(what, 5, probe, 1);
  const context = { until, atEnd: () => undefined } as unknown as Context;
  const trial = new Trial(context, { name: 'redis' } as Driver, 'node-1', 'client');
  jest.spyOn(trial, 'isComplete').mockImplementation(async () => completeness.shift() ?? false);
  jest.spyOn(trial, 'log').mockResolvedValue(log);
  return trial.waitsForHelp(0, /run recover\.sh/);
}

test('a server that has healed needs no help, even if a replica is not ready a moment later', async () => {
  expect(await waitsForHelp([false, true, false], 'redis-0 starts with the data of redis-2.')).toBe(false);
});

test('a member needs help if its log asks for it while the server is incomplete', async () => {
  expect(await waitsForHelp([false], 'To go on, run recover.sh')).toBe(true);
});

test('a member that has asked for help needs none once the server has healed', async () => {
  expect(await waitsForHelp([false, true], 'To go on, run recover.sh')).toBe(false);
});
