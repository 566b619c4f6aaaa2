import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf } from './support';
import {
  Credentials,
  ManifestChecker,
  ManifestDiff,
  Metrics,
  Redis,
  RedisCacheProps,
  RedisEngine,
  Tls,
} from '../../src';

const PROPS = { version: '8.8.0', memory: Size.mebibytes(256), credentials: Credentials.fromSecretName('password') };
const cache = (props: Partial<RedisCacheProps> = {}) =>
  rendered((chart) => Redis.cache(chart, 'cache', { ...PROPS, ...props }));

test.each<[string, Partial<RedisCacheProps>]>([
  ['the defaults', {}],
  ['every option', { tls: Tls.fromIssuer('ca'), metrics: Metrics.podMonitor(), replicas: 1, arbitraryUser: true }],
  ['Valkey', { engine: RedisEngine.VALKEY, version: '9.1.0' }],
  ['the minimum memory', { version: '7.2.11', memory: Size.mebibytes(64), credentials: Credentials.none('a test') }],
])('neither the synth nor check reports a finding for a Redis cache with %s', (_, props) => {
  const { server, yaml } = cache(props);
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test('a cache is one pod without a PVC, and evicts keys well below its memory limit', () => {
  const { object, pod } = cache({ resources: { cpu: { request: kplus.Cpu.millis(20) } } });
  const { replicas, volumeClaimTemplates } = object('StatefulSet').spec;
  expect([replicas, volumeClaimTemplates]).toEqual([1, undefined]);
  expect(pod.containers[0].resources).toEqual({
    limits: { memory: '256Mi' },
    requests: { cpu: '20m', memory: '256Mi' },
  });
  expect(pod.containers[0].args.join(' ')).toBe(
    '--save  --maxmemory 112mb --maxmemory-policy allkeys-lru --maxmemory-samples 32 --maxmemory-clients 25% --client-output-buffer-limit normal 28mb 0 0',
  );
});

test('the pod template of a cache stays the same, since a change would empty it', () => {
  expect(cache().object('StatefulSet').spec.template).toMatchSnapshot();
});

test('a maxmemory that equals the memory limit gets a warning', () => {
  const { findings } = cache({ settings: { maxmemory: '256mb' } }).server.workload;
  expect(findings.map(({ ruleId }) => ruleId)).toEqual(['memory-fits-limit']);
});

test('connect() gives a client of a cache the usual Redis variables', () => {
  const { object } = rendered((chart) =>
    Redis.cache(chart, 'cache', PROPS).connect(
      new kplus.Deployment(chart, 'app', { containers: [{ image: 'app:1' }] }),
    ),
  );
  expect(variablesOf(object('Deployment').spec.template.spec.containers[0])).toEqual({
    REDIS_HOST: 'cache-primary',
    REDIS_READ_HOST: 'cache-primary',
    REDIS_PORT: '6379',
    REDIS_PASSWORD: 'password/password',
  });
});

test.each<[Partial<RedisCacheProps>, string]>([
  [{ memory: Size.mebibytes(63) }, 'a cache needs at least 64 MiB, but 63 MiB leaves too little room for keys'],
  [{ memory: undefined }, 'a cache needs at least 64 MiB, but memory is not set'],
  [{ replicas: 3 }, 'a cache has one member, not 3'],
  [{ resources: { memory: { limit: Size.gibibytes(1) } } }, 'memory sets both the request and the limit'],
  [{ settings: { appendonly: 'yes' } }, 'a cache has no PVC'],
  [{ settings: { replicaof: 'other 6379' } }, 'a cache is a single server'],
  [{ settings: { port: '1' } }, 'probes and Services would not reach the server'],
])(
  'RedisCache fails the synth with a reason for missing, too little or conflicting memory, several replicas, or a setting that the class manages (case %#)',
  (props, message) => {
    expect(() => cache(props)).toThrow(message);
  },
);

test.each<[string, Partial<RedisCacheProps>]>([
  ['more memory', { memory: Size.gibibytes(1) }],
  ['an older version', { version: '7.2.11' }],
  ['Valkey as its engine', { engine: RedisEngine.VALKEY, version: '9.1.0' }],
  ['another password', { credentials: Credentials.fromSecretName('other') }],
  ['no password', { credentials: Credentials.none('a test') }],
  ['TLS', { tls: Tls.fromIssuer('ca') }],
])('diff sees no hazard when a cache gets %s', (_, props) => {
  const { changes } = new ManifestDiff().compareYaml(cache().yaml, cache(props).yaml);
  expect(changes.filter(({ effect }) => effect === 'hazard')).toEqual([]);
});
