import { Readable } from 'stream';
import { passCronJob } from '../../../e2e/scenarios/support/jobs';

const MEMBER = { 'statefulset.kubernetes.io/pod-name': 'db-0' };

describe('a Job that a scenario expects to succeed', () => {
  /** A pod that was created, and last changed its readiness, this many seconds ago. */
  function pod(labels: object, created: number, changed: number) {
    const ago = (seconds: number) => new Date(Date.now() - seconds * 1000).toISOString();
    return {
      metadata: { labels, creationTimestamp: ago(created) },
      status: { conditions: [{ type: 'Ready', lastTransitionTime: ago(changed) }] },
    };
  }

  /** A cluster with this pod, in which the Jobs end with these exit codes. A wait fails unless it is over at once. */
  function cluster(running: object, exitCodes: readonly number[], Corefile = 'cache 30') {
    let jobs = 0;
    const get = async (path: string) => {
      const exitCode = exitCodes[jobs - 1];
      if (path.endsWith('/coredns')) return { data: { Corefile } };
      if (path === 'pods') return { items: [running] };
      if (path.includes('cronjobs/')) return { metadata: {}, spec: { jobTemplate: { spec: { template: {} } } } };
      if (path.includes('jobs/')) return { status: exitCode === 0 ? { succeeded: 1 } : { failed: 1 } };
      const containerStatuses = [{ name: 'dump', state: { terminated: { exitCode } } }];
      return { items: [{ metadata: { name: 'job' }, status: { containerStatuses } }] };
    };
    return {
      client: { get, create: async () => jobs++, open: async () => Readable.from([`attempt ${jobs}`]) },
      path: (path: string) => path,
      step: () => undefined,
      until: async (what: string, _seconds: number, probe: () => unknown) =>
        (await probe()) || Promise.reject(new Error(`still waiting for ${what}`)),
    } as any;
  }

  test.each([
    ['has just been replaced', 40, 30],
    ['has just changed its readiness', 100, 5],
  ])('waits for a member that %s', async (_, created, changed) => {
    const passed = passCronJob(cluster(pod(MEMBER, created, changed), [0]), 'db-backup');
    await expect(passed).rejects.toThrow('still waiting for the members to settle');
  });

  test('does not wait for cached answers to expire if the cluster caches none', async () => {
    const withoutCache = 'cache 30 {\n disable success cluster.local\n disable denial cluster.local\n}';
    expect(await passCronJob(cluster(pod(MEMBER, 20, 20), [0], withoutCache), 'db-backup')).toBe('attempt 1');
  });

  test('does not wait for a new pod that belongs to no StatefulSet', async () => {
    expect(await passCronJob(cluster(pod({}, 1, 1), [0]), 'db-backup')).toBe('attempt 1');
  });

  test('gets only one attempt', async () => {
    const passed = passCronJob(cluster(pod(MEMBER, 50, 20), [1, 0]), 'db-backup');
    await expect(passed).rejects.toThrow('has failed:\nattempt 1');
  });
});
