import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf, withOpenPort } from './support';
import { Disruption, ManifestChecker, Memcached, MemcachedProps } from '../../src';

const memcached = (props: Partial<MemcachedProps> = {}) =>
  rendered((chart) => withOpenPort(new Memcached(chart, 'cache', { version: '1.6.45', ...props })));
const memory = (request?: number, limit?: number) => ({
  memory: {
    request: request === undefined ? undefined : Size.mebibytes(request),
    limit: limit === undefined ? undefined : Size.mebibytes(limit),
  },
});

test.each<[string, Partial<MemcachedProps>]>([
  ['the defaults', {}],
  [
    'a large cache and the memory limit that it needs',
    { cacheSize: Size.gibibytes(8), resources: memory(10288, 10288) },
  ],
  ['one member', { replicas: 1, disruption: Disruption.allowOutage('a test') }],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for Memcached with %s', (_, props) => {
  const { server, yaml } = memcached({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test('the Memcached pod template matches its snapshot, since a change would restart every pod and empty the cache', () => {
  expect(memcached().object('StatefulSet').spec.template).toMatchSnapshot();
});

test.each<[string, Partial<MemcachedProps>, number, string | undefined]>([
  ['neither of them', {}, 64, '128Mi'],
  ['only cacheSize', { cacheSize: Size.gibibytes(1) }, 1024, '1328Mi'],
  ['only a memory limit', { resources: memory(undefined, 1328) }, 1024, undefined],
  ['a memory request and a higher limit', { resources: memory(1328, 4096) }, 1024, '1328Mi'],
])(
  'Memcached gets a cache size and a memory request that fit each other if the user sets %s',
  (_, props, cache, request) => {
    const [{ args, resources }] = memcached(props).pod.containers;
    expect([args, resources.requests.memory]).toEqual([[`--memory-limit=${cache}`], request]);
  },
);

test.each<[Partial<MemcachedProps>, string]>([
  [{ cacheSize: Size.gibibytes(1), resources: memory(1024, 1100) }, 'raise the limit to 1328 MiB'],
  [{ resources: memory(32) }, 'less than 2 MiB'],
  [{ cacheSize: Size.mebibytes(1) }, 'less than 2 MiB'],
  [{ version: '1.5.22' }, 'cannot run Memcached 1.5.22'],
  ...['memory-limit', 'm', 'port', 'listen', 'unix-socket', 'daemon', 'c'].map((name): [object, string] => [
    { settings: { [name]: '1' } },
    `${name} cannot be set here`,
  ]),
])(
  'Memcached fails the synth with a reason for too little memory, too small a cache, an old version or a setting that the class manages (case %#)',
  (props, message) => {
    expect(() => memcached(props)).toThrow(message);
  },
);

test.each([
  ['33m', 64, 'write at most 32m, or raise cacheSize'],
  ['1025m', 4096, 'write at most 1024m'],
  ['5MB', 64, 'the only valid units are k and m'],
  ['1g', 4096, 'the only valid units are k and m'],
  ['2000000', 64, 'multiple of 512k'],
  ['256k', 64, 'multiple of 512k'],
])('a max-item-size of %s is refused for a cache of %d MiB', (size, cache, message) => {
  expect(() => memcached({ cacheSize: Size.mebibytes(cache), settings: { 'max-item-size': size } })).toThrow(message);
});

test.each<Record<string, string>>([
  { 'max-item-size': '32M' },
  { 'max-item-size': '33554432' },
  { 'max-item-size': '1536k' },
  { 'max-item-size': '256k', 'extended': 'slab_chunk_max=128' },
])('Memcached with the default cache size gets no finding for the settings %j', (settings) => {
  expect(memcached({ settings }).server.workload.findings).toEqual([]);
});

test('a setting of "true" becomes a flag without a value, and one of "false" is left out', () => {
  const settings = { 'conn-limit': '2048', 'disable-flush-all': 'true', 'disable-cas': 'false' };
  expect(memcached({ settings }).pod.containers[0].args).toEqual([
    '--memory-limit=64',
    '--conn-limit=2048',
    '--disable-flush-all',
  ]);
});

test('connect() gives a client the addresses of all pods, and the only Service is headless', () => {
  const { object, objects } = rendered((chart) => {
    withOpenPort(new Memcached(chart, 'cache', { version: '1.6.45', replicas: 2 })).connect(
      new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
    );
  });
  expect(variablesOf(object('Deployment').spec.template.spec.containers[0])).toEqual({
    MEMCACHED_SERVERS: 'cache-0.cache.prod.svc.cluster.local:11211,cache-1.cache.prod.svc.cluster.local:11211',
  });
  expect(objects.filter(({ kind }) => kind === 'Service').map(({ spec }) => spec.clusterIP)).toEqual(['None']);
});
