import { Readable } from 'stream';
import { passCronJob } from '../../../e2e/scenarios/jobs';

describe('a Job that a scenario expects to succeed', () => {
  /** A cluster with one member of this age in seconds, in which the Jobs end with these exit codes. */
  function cluster(age: number, exitCodes: readonly number[]) {
    const creationTimestamp = new Date(Date.now() - age * 1000).toISOString();
    const member = { metadata: { labels: { 'statefulset.kubernetes.io/pod-name': 'db-0' }, creationTimestamp } };
    let jobs = 0;
    const get = async (path: string) => {
      const exitCode = exitCodes[jobs - 1];
      if (path === 'pods') return { items: [member] };
      if (path.includes('cronjobs/')) return { metadata: {}, spec: { jobTemplate: { spec: { template: {} } } } };
      if (path.includes('jobs/')) return { status: exitCode === 0 ? { succeeded: 1 } : { failed: 1 } };
      const containerStatuses = [{ name: 'dump', state: { terminated: { exitCode } } }];
      return { items: [{ metadata: { name: 'job' }, status: { containerStatuses } }] };
    };
    return {
      client: { get, create: async () => jobs++, open: async () => Readable.from([`attempt ${jobs}`]) },
      path: (path: string) => path,
      step: () => undefined,
      until: (_what: string, _seconds: number, attempt: () => unknown) => attempt(),
    } as any;
  }

  test('gets a second attempt if a member has just been replaced', async () => {
    expect(await passCronJob(cluster(13, [1, 0]), 'db-backup')).toBe('attempt 2');
  });

  test('gets no third attempt', async () => {
    await expect(passCronJob(cluster(13, [1, 1, 0]), 'db-backup')).rejects.toThrow('has failed:\nattempt 2');
  });

  test('gets only one attempt if no DNS server can have an old address of a member', async () => {
    await expect(passCronJob(cluster(60, [1, 0]), 'db-backup')).rejects.toThrow('has failed:\nattempt 1');
  });
});
