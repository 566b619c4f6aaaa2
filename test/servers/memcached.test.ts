import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf } from './support';
import {
  Corrections,
  Disruption,
  ManifestChecker,
  Memcached,
  MemcachedProps,
  ServerOptions,
  Software,
  StatefulWorkload,
} from '../../src';

const memcached = (props: Partial<MemcachedProps> = {}) =>
  rendered((chart) => new Memcached(chart, 'cache', { version: '1.6.45', ...props }));
const memory = (request?: number, limit?: number) => ({
  memory: {
    request: request === undefined ? undefined : Size.mebibytes(request),
    limit: limit === undefined ? undefined : Size.mebibytes(limit),
  },
});

test.each<[string, Partial<MemcachedProps>]>([
  ['the defaults', {}],
  ['a large cache in the limit that it needs', { cacheSize: Size.gibibytes(8), resources: memory(10288, 10288) }],
  ['one member', { replicas: 1, disruption: Disruption.allowOutage('a test') }],
  ['any user', { arbitraryUser: true }],
])('neither the synth nor check finds anything with %s', (_, props) => {
  const { server, yaml } = memcached({ corrections: Corrections.V1, ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test('the pod template stays the same, since a change would empty every member', () => {
  expect(memcached().object('StatefulSet').spec.template).toMatchSnapshot();
});

test.each<[string, Partial<MemcachedProps>, number, string | undefined]>([
  ['nothing', {}, 64, '128Mi'],
  ['the cache', { cacheSize: Size.gibibytes(1) }, 1024, '1328Mi'],
  ['a limit', { resources: memory(undefined, 1328) }, 1024, undefined],
  ['a request and a higher limit', { resources: memory(1328, 4096) }, 1024, '1328Mi'],
])('cache and memory fit each other if the user names %s', (_, props, cache, request) => {
  const [{ args, resources }] = memcached(props).pod.containers;
  expect([args, resources.requests.memory]).toEqual([[`--memory-limit=${cache}`], request]);
});

test.each<[Partial<MemcachedProps>, string]>([
  [{ cacheSize: Size.gibibytes(1), resources: memory(1024, 1100) }, 'raise the limit to 1328 MiB'],
  [{ resources: memory(32) }, 'less than 2 MiB'],
  [{ cacheSize: Size.mebibytes(1) }, 'less than 2 MiB'],
  [{ version: '1.5.22' }, 'cannot run Memcached 1.5.22'],
  ...['memory-limit', 'm', 'port', 'listen', 'unix-socket', 'daemon', 'c'].map((name): [object, string] => [
    { settings: { [name]: '1' } },
    `${name} cannot be set here`,
  ]),
])('a declaration that cannot work is refused (%#)', (props, message) => {
  expect(() => memcached(props)).toThrow(message);
});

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
])('the settings %j fit the usual cache', (settings) => {
  expect(memcached({ corrections: Corrections.V1, settings }).server.workload.findings).toEqual([]);
});

test('a switch gets no value, and is left out if it is off', () => {
  const settings = { 'conn-limit': '2048', 'disable-flush-all': 'true', 'disable-cas': 'false' };
  expect(memcached({ settings }).pod.containers[0].args).toEqual([
    '--memory-limit=64',
    '--conn-limit=2048',
    '--disable-flush-all',
  ]);
});

test('a client gets the list of all members, and no Service hides them', () => {
  const { object, objects } = rendered((chart) => {
    new Memcached(chart, 'cache', { version: '1.6.45', replicas: 2 }).connect(
      new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
    );
  });
  expect(variablesOf(object('Deployment').spec.template.spec.containers[0])).toEqual({
    MEMCACHED_SERVERS: 'cache-0.cache.prod.svc.cluster.local:11211,cache-1.cache.prod.svc.cluster.local:11211',
  });
  expect(objects.filter(({ kind }) => kind === 'Service').map(({ spec }) => spec.clusterIP)).toEqual(['None']);
});

test.each<[ServerOptions, string[]]>([
  [{}, []],
  [{ args: ['--memory-limit=1024'], resources: memory(1328) }, []],
  [{ args: ['--memory-limit=1024'] }, ['warning software-cache-size']],
  [{ args: ['-m', '1024'] }, ['warning software-cache-size']],
  [{ args: ['-m', '32'] }, []],
  [{ resources: memory(4096) }, ['warning software-cache-size']],
  [{ resources: memory(128, 128) }, []],
])('Software.MEMCACHED is warned of only if cache or memory was raised without the other (%#)', (server, expected) => {
  const { findings } = rendered(
    (chart) => new StatefulWorkload(chart, 'cache', { software: Software.MEMCACHED, replicas: 3, server }),
  ).server;
  expect(findings.map(({ severity, ruleId }) => `${severity} ${ruleId}`)).toEqual(expected);
});
