import { hasRestartedWith } from '../../../e2e/scenarios/topics/backups/restarts';

const RESTARTED = { name: 'fetch-backup', ready: true, restartCount: 1, lastState: { terminated: { exitCode: 80 } } };

test.each([
  ['has exited with that code', {}],
  ['has restarted, although the kubelet has lost its exit code', { lastState: {} }],
])(
  'an e2e scenario that expects a container to restart with a given exit code stops waiting if the container %s',
  (_, change) => {
    expect(hasRestartedWith({ ...RESTARTED, ...change }, 80)).toBe(true);
  },
);

test.each([
  ['has never restarted', { restartCount: 0, lastState: {} }],
  ['has exited with another code', { lastState: { terminated: { exitCode: 81 } } }],
  ['has exited with 0', { lastState: { terminated: { exitCode: 0 } } }],
  ['is not running again yet', { ready: false }],
])(
  'an e2e scenario that expects a container to restart with a given exit code keeps waiting if the container %s',
  (_, change) => {
    expect(hasRestartedWith({ ...RESTARTED, ...change }, 80)).toBe(false);
  },
);
