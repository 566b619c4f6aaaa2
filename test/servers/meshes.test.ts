import { Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { VARIANTS, withOwnImage } from './own-image';
import { rendered } from './support';
import { Credentials, Metrics, Redis, RedisProps, RestoreSource } from '../../src';

const redis = (props: Partial<RedisProps>) =>
  rendered(
    (chart) =>
      new Redis(chart, 'cache', {
        version: '8.8.0',
        storage: Size.gibibytes(1),
        credentials: Credentials.fromSecretName('password'),
        ...props,
      }),
  );
const protocolsOf = ({ spec }: any) => spec.ports.map(({ port, appProtocol }: any) => `${port} ${appProtocol}`);

describe('the appProtocol of Service ports', () => {
  test.each(VARIANTS)('is set on every port of every Service of %s', (name) => {
    const ports = withOwnImage(name)
      .objects.filter(({ kind }) => kind === 'Service')
      .flatMap(protocolsOf);
    expect(ports).not.toEqual([]);
    expect(ports.filter((port) => !/ (tcp|http)$/.test(port))).toEqual([]);
  });

  test('is http for metrics and tcp for other ports, also in the per-pod and restore Services', () => {
    const { object } = redis({
      sentinel: {},
      metrics: Metrics.annotations(),
      restoreFrom: RestoreSource.fromClaim('old'),
    });
    const names = ['cache', 'cache-0-peer', 'cache-read', 'cache-restore'];
    expect(names.map((name) => protocolsOf(object('Service', name)))).toEqual([
      ['6379 tcp', '26379 tcp', '9121 http'],
      ['6379 tcp', '26379 tcp', '9121 http'],
      ['6379 tcp'],
      ['8080 tcp'],
    ]);
  });

  test('is http for Prometheus', () => {
    expect(protocolsOf(withOwnImage('prometheus').object('Service'))).toEqual(['9090 http']);
  });

  test("can be overridden by the user, and is not set for a port of the user's own container", () => {
    const containers = [{ name: 'proxy', image: 'example.com/proxy:1', ports: [{ name: 'proxy', number: 7000 }] }];
    const { object } = redis({ workload: { containers, headlessService: { appProtocols: { redis: 'redis' } } } });
    expect(protocolsOf(object('Service', 'cache'))).toEqual(['6379 redis', '7000 undefined']);
  });
});

describe('the pods of backups and restores', () => {
  const BACKUP = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
  const OPTIONS = {
    resources: { memory: { request: Size.mebibytes(128), limit: Size.mebibytes(256) } },
    podMetadata: { labels: { team: 'shop' }, annotations: { 'sidecar.istio.io/nativeSidecar': 'true' } },
    priorityClassName: 'batch',
  };
  const RESOURCES = { requests: { cpu: '50m', memory: '128Mi' }, limits: { memory: '256Mi' } };
  const resourcesOf = ({ initContainers = [], containers }: any) =>
    Object.fromEntries([...initContainers, ...containers].map(({ name, resources }) => [name, resources]));

  test('a backup pod gets the labels, annotations and priority class of the backup prop, and its resources in each container that sets none', () => {
    const upload = { image: 'example.com/upload:1', resources: { cpu: { request: kplus.Cpu.units(1) } } };
    const { metadata, spec } = redis({ backup: { ...BACKUP, ...OPTIONS, upload } }).object('CronJob').spec.jobTemplate
      .spec.template;
    expect(metadata).toEqual({
      labels: { 'app.kubernetes.io/component': 'backup', 'app.kubernetes.io/part-of': 'cache', 'team': 'shop' },
      annotations: { 'karpenter.sh/do-not-disrupt': 'true', 'sidecar.istio.io/nativeSidecar': 'true' },
    });
    expect(spec.priorityClassName).toBe('batch');
    expect(resourcesOf(spec)).toEqual({
      clean: RESOURCES,
      origin: RESOURCES,
      dump: RESOURCES,
      commit: RESOURCES,
      upload: { requests: { cpu: '1' } },
      prune: RESOURCES,
    });
  });

  test("a restore pod gets the options of restorePod, whose resources also apply to the server's fetch-backup init container", () => {
    const restoreFrom = RestoreSource.fromContainer({ image: 'example.com/download:1' });
    const { object, pod } = redis({ restoreFrom, restorePod: OPTIONS });
    const { metadata, spec } = object('Deployment').spec.template;
    expect([metadata.labels.team, metadata.annotations, spec.priorityClassName]).toEqual([
      'shop',
      { 'sidecar.istio.io/nativeSidecar': 'true' },
      'batch',
    ]);
    expect(resourcesOf(spec)).toEqual({ download: RESOURCES, serve: RESOURCES });
    expect(resourcesOf(pod)['fetch-backup']).toEqual(RESOURCES);
  });

  test('overriding the label app.kubernetes.io/component is refused, because the NetworkPolicy admits the pod by that label', () => {
    const podMetadata = { labels: { 'app.kubernetes.io/component': 'database' } };
    expect(() => redis({ backup: { ...BACKUP, podMetadata } })).toThrow('app.kubernetes.io/component must be "backup"');
  });

  test("labels that match the selector of the server's own pods are refused", () => {
    const podMetadata = { labels: { 'app.kubernetes.io/name': 'cache', 'cdk8s-stateful.dev/set': 'cache' } };
    expect(() => redis({ backup: { ...BACKUP, podMetadata } })).toThrow(
      "these labels match the selector of the server's pods",
    );
  });
});
