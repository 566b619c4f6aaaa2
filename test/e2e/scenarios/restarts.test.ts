import { hasRestartedWith } from '../../../e2e/scenarios/backups/restarts';

const RESTARTED = { name: 'fetch-backup', ready: true, restartCount: 1, lastState: { terminated: { exitCode: 80 } } };

test.each([
  ['has ended with that code', {}],
  ['has restarted, although the kubelet has lost its exit code', { lastState: {} }],
])('a scenario accepts a container that %s', (_, change) => {
  expect(hasRestartedWith({ ...RESTARTED, ...change }, 80)).toBe(true);
});

test.each([
  ['has never restarted', { restartCount: 0, lastState: {} }],
  ['has ended with another code', { lastState: { terminated: { exitCode: 81 } } }],
  ['has ended with 0', { lastState: { terminated: { exitCode: 0 } } }],
  ['does not run again yet', { ready: false }],
])('a scenario keeps waiting for a container that %s', (_, change) => {
  expect(hasRestartedWith({ ...RESTARTED, ...change }, 80)).toBe(false);
});
