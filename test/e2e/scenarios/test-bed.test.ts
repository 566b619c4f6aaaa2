import { App, Chart } from 'cdk8s';
import { waitFor } from '../../../e2e/harness/process/wait';
import type { Context } from '../../../e2e/scenarios/runner/context';
import { DRIVERS } from '../../../e2e/scenarios/servers/faults/drivers';
import { Driver, TestBed } from '../../../e2e/scenarios/servers/faults/test-bed';

// This would start a process that guards the folder.
jest.mock('../../../e2e/harness/process/private-folder');

/** Whether a member is found to wait for help, if the StatefulSet is complete or not at each successive look. */
function waitsForHelp(completeness: boolean[], log: string): Promise<boolean> {
  const until: Context['until'] = (what, _seconds, probe) => waitFor(what, 5, probe, 1);
  const context = { until, atEnd: () => undefined, onHost: () => undefined } as unknown as Context;
  const testBed = new TestBed(context, { name: 'redis' } as Driver, 'node-1', 'client');
  jest.spyOn(testBed, 'isComplete').mockImplementation(async () => completeness.shift() ?? false);
  jest.spyOn(testBed, 'log').mockResolvedValue(log);
  return testBed.waitsForHelp(0, /run recover\.sh/);
}

test('the fault suite does not count a healed server as needing manual recovery, even if a replica is unready a moment later', async () => {
  expect(await waitsForHelp([false, true, false], 'redis-0 starts with the data of redis-2.')).toBe(false);
});

test('the fault suite counts a pod as needing manual recovery if its log asks for it and the server has not healed', async () => {
  expect(await waitsForHelp([false], 'To go on, run recover.sh')).toBe(true);
});

test('the fault suite ignores a log message that asks for manual recovery once the server has healed', async () => {
  expect(await waitsForHelp([false, true], 'To go on, run recover.sh')).toBe(false);
});

describe('the fault suite recognizes this checkout in a copy of its module, which tsx makes for each importing file', () => {
  function renderedWithCopy(id: string): string {
    const app = new App();
    const synth = (declare: (chart: Chart) => unknown) => declare(new Chart(app, 'scenario', { namespace: 'faults' }));
    const context = { synth, atEnd: () => undefined, onHost: () => undefined } as unknown as Context;
    const driver = DRIVERS.find((each) => each.id === id)!;
    const testBed = new TestBed(context, driver, 'node-1', 'client');
    testBed.library = { ...testBed.library };
    testBed.render();
    return app.synthYaml();
  }

  test('a server that follows a failed fault still accepts its untested backups', () => {
    expect(renderedWithCopy('postgres')).toContain('server-backup-untested: the tests restore the backups themselves');
  });

  test('a server with one member keeps the default for disruptions', () => {
    expect(renderedWithCopy('postgres-single')).toContain('pdb-single-replica: the server has one member');
  });
});
