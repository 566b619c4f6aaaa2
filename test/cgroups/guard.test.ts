import { spawn } from 'child_process';
import { existsSync, mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { waitFor } from '../../e2e/harness/process/wait';
import { killAfterGuarding } from '../linux/killed-process';

/** A controller of cgroup v1. Only root may create groups in it. */
const CGROUPS = '/sys/fs/cgroup/memory';

test('the cgroup of a killed test run is removed once the last process in it has ended', async () => {
  const name = `cdk8s-stateful-guard-${process.pid}`;
  mkdirSync(join(CGROUPS, name, 'pods'), { recursive: true });
  const sleeper = spawn('sleep', ['4'], { stdio: 'ignore' });
  const ended = new Promise((resolve) => sleeper.once('exit', resolve));
  writeFileSync(join(CGROUPS, name, 'pods', 'cgroup.procs'), `${sleeper.pid}`);
  await killAfterGuarding(`require('./e2e/harness/process/guard').guardCgroups(${JSON.stringify(name)})`);
  expect(existsSync(join(CGROUPS, name))).toBe(true);
  await ended;
  await waitFor('the cgroup to be gone', 10, () => !existsSync(join(CGROUPS, name)));
}, 40_000);
