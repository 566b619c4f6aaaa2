import { spawnSync } from 'child_process';
import { join } from 'path';
import { Cron, Duration, Size } from 'cdk8s';
import { rendered, variablesOf } from './support';
import {
  Credentials,
  Disruption,
  ManifestChecker,
  ManifestDiff,
  Metrics,
  Redis,
  RedisEngine,
  RedisProps,
  RestoreSource,
  Tls,
} from '../../src';
import { describeOnLinux } from '../on-linux';
import { sampledTest } from '../sample';

const redis = (props: Partial<RedisProps> = {}) =>
  rendered(
    (chart) =>
      new Redis(chart, 'redis', {
        version: '8.8.0',
        storage: Size.gibibytes(5),
        credentials: Credentials.fromSecretName('redis-password'),
        ...props,
      }),
  );
const EVERYTHING = {
  tls: Tls.fromIssuer('ca'),
  metrics: Metrics.podMonitor(),
  backup: { schedule: Cron.daily(), storage: Size.gibibytes(20), verify: Cron.weekly() },
  restoreFrom: RestoreSource.fromClaim('redis-backup'),
};

sampledTest.each<[string, Partial<RedisProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['five Sentinels', { ...EVERYTHING, sentinel: {}, replicas: 5 }],
  ['Valkey from ordinal 5', { engine: RedisEngine.VALKEY, version: '9.1.0', workload: { ordinalsStart: 5 } }],
  [
    'one member without a password',
    { replicas: 1, disruption: Disruption.allowOutage('a test'), credentials: Credentials.none('a test') },
  ],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for Redis with %s', (_, props) => {
  const { server, yaml } = redis(props);
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([{}, { ...EVERYTHING, sentinel: {} }])(
  'the Redis pod template matches its snapshot with default props and with Sentinel, TLS, metrics, backups and a restore, since a change would restart every pod (case %#)',
  (props) => {
    expect(redis(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test('check reports a PVC that is mounted outside the data directory, although a script starts Redis', () => {
  const moved = redis().yaml.replace('mountPath: /data', 'mountPath: /elsewhere');
  expect(new ManifestChecker().checkYaml(moved).map(({ ruleId }) => ruleId)).toContain('data-off-claim');
});

test('the primary Service selects the first pod, and there are separate endpoints for reads and for each pod', () => {
  const { server, object } = redis({ replicas: 2, workload: { ordinalsStart: 5 } });
  expect(
    [server.endpoint, server.readEndpoint, ...server.memberEndpoints].map(({ socketAddress }) => socketAddress),
  ).toEqual(
    ['redis-primary', 'redis-read', 'redis-5.redis', 'redis-6.redis'].map(
      (name) => `${name}.prod.svc.cluster.local:6379`,
    ),
  );
  expect(object('Service', 'redis-primary').spec.selector['statefulset.kubernetes.io/pod-name']).toBe('redis-5');
});

test('replicas replicate from the first pod, even if the ordinals do not start at 0', () => {
  const { env } = redis({ replicas: 2, workload: { ordinalsStart: 5 } }).pod.containers[0];
  expect(env).toContainEqual({ name: 'FIRST_HOST', value: 'redis-5.redis.prod.svc.cluster.local' });
});

test('settings replace the default flags, and "$$" in a value is escaped so that the kubelet does not expand it', () => {
  expect(
    redis({ settings: { 'appendfsync': 'everysec', 'notify-keyspace-events': 'K$$' } }).pod.containers[0].args,
  ).toEqual([
    '--dir',
    '/data',
    '--appendonly',
    'yes',
    '--appendfsync',
    'everysec',
    '--save',
    '',
    '--notify-keyspace-events',
    'K$$$$',
  ]);
});

test.each([{}, { sentinel: {} }])('scaling up with the props %j restarts no pod and is no hazard', (props) => {
  const [three, five] = [redis(props), redis({ ...props, replicas: 5 })];
  expect(five.pod).toEqual(three.pod);
  expect(
    new ManifestDiff().compareYaml(three.yaml, five.yaml).changes.filter(({ effect }) => effect === 'hazard'),
  ).toEqual([]);
});

test('with Sentinel, the endpoint of Redis is the Sentinel Service, and masterName and downAfter are passed to the Sentinel container', () => {
  const { server, pod } = redis({ sentinel: { masterName: 'mymaster', downAfter: Duration.seconds(10) } });
  expect(server.endpoint.socketAddress).toBe('redis-sentinel.prod.svc.cluster.local:26379');
  expect(pod.containers[1].command).toEqual(['/scripts/sentinel.sh', 'start', '10000']);
  expect(variablesOf(pod.containers[1]).MASTER_NAME).toBe('mymaster');
});

test('the resources option of the Sentinel replaces its defaults, and does not affect the Redis container', () => {
  const resources = { memory: { request: Size.mebibytes(32), limit: Size.mebibytes(128) } };
  const [server, sentinel] = redis({ sentinel: { resources } }).pod.containers;
  expect(sentinel.resources).toEqual({ requests: { cpu: '100m', memory: '32Mi' }, limits: { memory: '128Mi' } });
  expect(server.resources).toEqual({ requests: { cpu: '100m', memory: '256Mi' } });
});

test('a min-replicas-to-write that exceeds the number of replicas of the primary is refused', () => {
  expect(() => redis({ settings: { 'min-replicas-to-write': '3' } })).toThrow("reject all writes; write at most '2'");
  expect(() => redis({ settings: { 'min-slaves-to-write': '3' } })).toThrow("reject all writes; write at most '2'");
  expect(() => redis({ settings: { 'min-replicas-to-write': '2' } })).not.toThrow();
});

test('Sentinel is refused with fewer than three members, or with a space in masterName', () => {
  expect(() => redis({ replicas: 2, sentinel: { masterName: 'my master' } })).toThrow(
    /the Sentinels lose their majority[^]*does not accept the name/,
  );
});

test('the error for Sentinel with two members does not mention bootstrapSize, which the class sets itself', () => {
  expect(() => redis({ replicas: 2, sentinel: {} })).toThrow(
    /^(?![^]*bootstrapSize)[^]*the Sentinels lose their majority/,
  );
});

sampledTest.each<[string, Partial<RedisProps>, Partial<RedisProps>, string]>([
  ['adding TLS', {}, { tls: Tls.fromIssuer('ca') }, 'TLS between members'],
  [
    'removing TLS from a server with Sentinel',
    { sentinel: {}, tls: Tls.fromIssuer('ca') },
    { sentinel: {} },
    'TLS between members',
  ],
  ['adding a password', { credentials: Credentials.none('a test') }, {}, 'the login between members'],
  ['removing the password', {}, { credentials: Credentials.none('a test') }, 'the login between members'],
  ['adding Sentinel', {}, { sentinel: {} }, 'failover by Sentinel'],
  ['removing Sentinel', { sentinel: {} }, {}, 'failover by Sentinel'],
  [
    'changing the masterName of Sentinel',
    { sentinel: {} },
    { sentinel: { masterName: 'other' } },
    'failover by Sentinel',
  ],
])('diff reports exactly one hazard for %s', (_, before, after, what) => {
  const { changes } = new ManifestDiff().compareYaml(redis(before).yaml, redis(after).yaml);
  expect(changes.filter(({ effect }) => effect === 'hazard').map(({ message }) => message)).toEqual([
    expect.stringContaining(what),
  ]);
});

test('diff reports that the update of Redis gets stuck if the password in its Secret changes', () => {
  const [before, after] = ['old', 'new'].map(
    (password) =>
      `${redis().yaml}\n---\n{ apiVersion: v1, kind: Secret, metadata: { name: redis-password, namespace: prod }, stringData: { password: ${password} } }`,
  );
  expect(new ManifestDiff().compareYaml(before, after).changes.map(({ message }) => message)).toContainEqual(
    expect.stringContaining('the update gets stuck'),
  );
});

describeOnLinux('a Redis member that compares its write history with that of the primary', () => {
  function keepsItsData(member: string, primary: string, keys = 5): boolean {
    const script = join(__dirname, '../../assets/redis/history.sh');
    const program = '. "$0"; if is_newer "$@"; then echo yes; else echo no; fi';
    return (
      spawnSync('sh', ['-c', program, script, member, `${keys}`, primary], { encoding: 'utf8' }).stdout === 'yes\n'
    );
  }

  test.each([
    ['the primary has an older state of the same history', 'sa:103', 'sa:100'],
    ['the member has data from a later primary that the current one knows nothing about', 'sa:100 sb:150', 'sa:100'],
    [
      'the primary has started on an older disk, and its clock has since passed that of the member',
      'sa:150',
      'sa:100 sb:900',
    ],
    [
      'the primary is a promoted replica of a server that had started on an older disk',
      'sa:150',
      'sa:100 sb:120 pc:900',
    ],
    ['the member was promoted after the snapshot of the primary was taken', 'sa:100 pb:150', 'sa:100 sc:100'],
    ['the disk of the primary is from a release without a history', 'sa:150', ''],
    ['the disk of the primary is from another server', 'sa:150', 'pb:900'],
  ])('keeps its own data if %s', (_, member, primary) => {
    expect(keepsItsData(member, primary)).toBe(true);
  });

  test.each([
    ['the member was down while the primary changed several times', 'sa:90', 'sa:100 sb:150 pc:200'],
    ["a crash has set the primary's history back by only two clock ticks", 'sa:102', 'sa:100 sb:150'],
    ['the member accepted writes while Sentinel was replacing it as the primary', 'sa:110', 'sa:100 pb:140'],
    ["the member's data is from a release without a history", '', 'sa:100'],
  ])('replicates from the primary if %s', (_, member, primary) => {
    expect(keepsItsData(member, primary)).toBe(false);
  });

  test('stays empty if a newer FLUSHALL emptied it, but replicates if the history of the primary is unrelated to its own', () => {
    expect([keepsItsData('sa:150', 'sa:100', 0), keepsItsData('sa:150', 'sb:100', 0)]).toEqual([true, false]);
  });
});
