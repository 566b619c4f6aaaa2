import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ServerName, renderedServer } from './every-class';
import { ManifestDiff, Metrics, PlatformDefaults, StatefulServer } from '../../src';
import { sampledTest } from '../sample';

const WITH_TRIALS: ServerName[] = ['Postgres', 'MySql', 'MariaDb', 'Redis'];
const storage = Size.gibibytes(20);
const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage };
const limited = (gibibytes: number) => ({ ephemeralStorage: { limit: Size.gibibytes(gibibytes) } });

const withDefault = (limit: Size, props: object) => (chart: Chart) => {
  PlatformDefaults.of(chart).add({ helperResources: { ephemeralStorage: { limit } } });
  return props;
};

function containersOf({ spec }: any): any[] {
  const pod = spec.jobTemplate.spec.template.spec;
  return [...pod.initContainers, ...pod.containers];
}

/** The request and the limit of each container of a CronJob that has a limit. */
function limitsOf(name: ServerName, props: object, cronJob = 'db-verify'): Record<string, string> {
  const entries = containersOf(renderedServer(name, props).object('CronJob', cronJob)).map((container) => {
    const { requests, limits } = container.resources ?? {};
    return [
      container.name,
      limits?.['ephemeral-storage'] && [requests?.['ephemeral-storage'], limits['ephemeral-storage']],
    ];
  });
  return Object.fromEntries(entries.filter(([, sizes]) => sizes).map(([key, sizes]) => [key, sizes.join(' to ')]));
}

describe('the ephemeral storage of a trial restore', () => {
  sampledTest.each(WITH_TRIALS)("of %s is the server's limit plus three volumes, and the request stays", (name) => {
    expect(limitsOf(name, { storage, backup, resources: limited(1) })).toEqual({ restore: '1Gi to 61Gi' });
  });

  test('follows growTo, and keeps a lower request of the server', () => {
    const resources = { ephemeralStorage: { request: Size.gibibytes(1), limit: Size.gibibytes(2) } };
    const props = { storage, growTo: Size.gibibytes(30), backup, resources };
    expect(limitsOf('Postgres', props)).toEqual({ restore: '1Gi to 92Gi' });
  });

  test('has no limit if the server has none', () => {
    expect(limitsOf('Postgres', { storage, backup })).toEqual({});
  });

  sampledTest.each<[string, object, string]>([
    ['its data is on a PVC', { scratchStorage: storage }, '1Gi'],
    ['verifyPod sets the limit', { verifyPod: { resources: limited(5) } }, '5Gi'],
  ])('is not raised if %s', (_, options, limit) => {
    const { restore } = limitsOf('Postgres', { storage, backup: { ...backup, ...options }, resources: limited(1) });
    expect(restore.split(' to ')[1]).toBe(limit);
  });

  test('is raised although backup.resources limits the other containers', () => {
    const props = { storage, backup: { ...backup, resources: limited(2) }, resources: limited(1) };
    expect(limitsOf('Postgres', props).restore).toBe('1Gi to 61Gi');
  });

  test('keeps the larger limit that a default has already given it', () => {
    const props = { storage, backup: { ...backup, resources: limited(2) }, resources: limited(1) };
    expect(limitsOf('MySql', withDefault(Size.gibibytes(1), props)).restore).toMatch(/to 62592Mi$/);
  });

  describe('in diff', () => {
    function reviewed(change: (resources: any) => void): readonly string[] {
      const [before, after] = [0, 1].map(() => renderedServer('Postgres', { storage, backup, resources: limited(1) }));
      change(containersOf(before.object('CronJob', 'db-verify'))[1].resources);
      const [old, next] = [before, after].map(({ objects }) =>
        objects.map((each) => JSON.stringify(each)).join('\n---\n'),
      );
      return new ManifestDiff().compareYaml(old, next).notJudged ?? [];
    }

    test('needs no review when it is raised', () => {
      const asReleased = ({ requests, limits }: any) => {
        limits['ephemeral-storage'] = '1Gi';
        delete requests['ephemeral-storage'];
      };
      expect(reviewed(asReleased)).toEqual([]);
    });

    sampledTest.each<[string, (resources: any) => void]>([
      ['it is lowered', ({ limits }) => (limits['ephemeral-storage'] = '100Gi')],
      ['it is new', ({ limits }) => delete limits['ephemeral-storage']],
      [
        'the memory changes too',
        ({ limits }) => Object.assign(limits, { 'ephemeral-storage': '1Gi', 'memory': '9Gi' }),
      ],
    ])('needs review when %s', (_, change) => {
      expect(reviewed(change)).toEqual([expect.stringContaining('container restore, resources')]);
    });
  });
});

test('a limit in backup.resources is raised if it equals the default, and stays if it differs', () => {
  const lastStep = (gibibytes: number) => {
    const props = { storage, backup: { ...backup, resources: limited(gibibytes) } };
    return limitsOf('Postgres', withDefault(Size.gibibytes(1), props), 'db-verify').record.split(' to ')[1];
  };
  expect(parseInt(lastStep(1))).toBeGreaterThan(61440);
  expect(lastStep(2)).toBe('2Gi');
});

describe("the warning that a helper's limit caps the pod of a member", () => {
  const metrics = Metrics.podMonitor();
  const capped = (...declaration: Parameters<typeof renderedServer>) =>
    renderedServer(...declaration)
      .server.workload.findings.filter(({ ruleId }) => ruleId === 'server-storage-capped')
      .map(({ message }) => message);

  test('names the container and the limit of the pod', () => {
    expect(capped('Postgres', withDefault(Size.mebibytes(50), { metrics }))).toEqual([
      'the server\'s container has no ephemeral-storage limit, so that of "metrics" and "metrics-password" applies to the whole pod; ' +
        'the kubelet evicts the server when its logs and emptyDir volumes exceed 178Mi',
    ]);
  });

  sampledTest.each(WITH_TRIALS)('is given for %s, until the server has a limit of its own', (name) => {
    expect(capped(name, withDefault(Size.mebibytes(50), { metrics }))).toHaveLength(1);
    expect(capped(name, withDefault(Size.mebibytes(50), { metrics, resources: limited(2) }))).toEqual([]);
  });

  test("is given for the user's own init container", () => {
    const container: kplus.ContainerProps = { name: 'prepare', image: 'example.com/a:1.0', resources: limited(1) };
    const add = (server: StatefulServer) => server.workload.addInitContainer(container);
    expect(capped('Redis', {}, add)).toEqual([expect.stringMatching(/that of "prepare" .* exceed 1024Mi$/)]);
  });

  test('is not given if only the pods of backups have a limit', () => {
    expect(capped('Postgres', withDefault(Size.mebibytes(50), { backup }))).toEqual([]);
  });
});
