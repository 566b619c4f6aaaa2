// Adds and removes Services on each platform with the ConfigMap coredns-custom, and starts CoreDNS after each step. A
// running CoreDNS would survive two keys for one zone, and fail only at its next start.
import { deepStrictEqual, match, ok } from 'assert';
import * as fc from 'fast-check';
import { CustomConfigMap } from './custom-config-map';
import { requireSameAnswers } from './same-answers';
import { PLATFORMS } from '../../../src/dns/advice/platforms';
import { DEFAULTS } from '../../../test/dns/advice/situations';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { Answer } from '../../harness/core-dns/resolver';
import { pause } from '../../harness/process/wait';
import { shared, slowTest } from '../../harness/slow-test';
import { launchInCluster, startInCluster } from '../delays/cluster-core-dns';
import { coreDnsAccess } from '../delays/core-dns-access';
import { StubUpstream } from '../delays/stub-upstream';

const VERSION = '1.15.0';
const SERVICES = ['etcd.prod', 'redis.prod', 'zk.test'];
/** After this many milliseconds, the TTL of a cached answer has gone down. */
const LATER = 1300;

/** One app applies its patch for these Services. */
interface Step {
  readonly app: string;
  readonly services: readonly string[];
  /** Whether the app still uses version 0.14.0. */
  readonly isReleased?: boolean;
}

const released = (...services: string[]): Step => ({ app: 'shop', services, isReleased: true });
const shop = (...services: string[]): Step => ({ app: 'shop', services });
const search = (...services: string[]): Step => ({ app: 'search', services });

const anyStep = fc.record({
  app: fc.constantFrom('shop', 'search'),
  services: fc.subarray(SERVICES, { minLength: 1 }),
});

async function randomStepsAfterUpgrade(): Promise<Step[]> {
  return [released('redis.prod'), ...(await fc.sample(anyStep, { seed: 7, numRuns: 10 }))];
}

const SEQUENCES: Readonly<Record<string, readonly Step[] | Promise<readonly Step[]>>> = {
  'a first Service is added and removed': [shop('redis.prod'), shop('etcd.prod', 'redis.prod'), shop('redis.prod')],
  'only the library is upgraded': [released('etcd.prod', 'redis.prod'), shop('etcd.prod', 'redis.prod')],
  'an upgrade adds a first Service': [released('redis.prod'), shop('etcd.prod', 'redis.prod')],
  'an upgrade removes the first Service': [released('etcd.prod', 'redis.prod'), shop('redis.prod')],
  'an upgrade is reverted': [released('redis.prod'), shop('redis.prod'), released('redis.prod')],
  'only one of two apps is upgraded': [released('redis.prod'), search('etcd.prod', 'zk.test'), released('redis.prod')],
  'a Service moves to another app': [
    shop('etcd.prod', 'redis.prod'),
    search('redis.prod', 'zk.test'),
    shop('etcd.prod'),
  ],
  'random steps follow an upgrade': randomStepsAfterUpgrade(),
};

const cluster = shared(
  async () => {
    const plane = await ControlPlane.start({ version: '1.34' });
    try {
      await plane.apply(['prod', 'test'].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })));
      await plane.apply([
        ...SERVICES.map((name) => service(name, { ports: [{ port: 80 }] })),
        service('alias.prod', { type: 'ExternalName', externalName: 'db.example' }),
        service('inner.prod', { type: 'ExternalName', externalName: 'redis.prod.svc.cluster.local' }),
      ]);
      return { plane, access: await coreDnsAccess(plane), upstream: await StubUpstream.start() };
    } catch (error) {
      await plane.stop();
      throw error;
    }
  },
  async ({ plane, upstream }) => {
    upstream.stop();
    await plane.stop();
  },
);

function service(fullName: string, spec: object) {
  const [name, namespace] = fullName.split('.');
  return { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec };
}

/** Starts CoreDNS with the platform's Corefile and these keys, and looks up each Service twice. */
async function lookUp(platform: string, custom: Record<string, string>, services: readonly string[]) {
  const { plane, access, upstream } = await cluster();
  const options = { version: VERSION, corefile: DEFAULTS[platform]!, custom, upstream: upstream.address } as const;
  const dns = await startInCluster(access, plane, options);
  try {
    const ask = (): Promise<Answer[]> =>
      Promise.all(services.map((name) => dns.resolver.ask(`${name}.svc.cluster.local`)));
    const first = await ask();
    await pause(LATER);
    const second = await ask();
    return {
      found: services.filter((_, i) => first[i].addresses.length > 0),
      uncached: services.filter((_, i) => second[i].ttl === first[i].ttl),
    };
  } finally {
    await dns.stop();
  }
}

/** Many steps leave the same keys, and CoreDNS need not start again for those. */
const lookups = new Map<string, ReturnType<typeof lookUp>>();

async function requireUncached(platform: string, custom: Record<string, string>, wanted: readonly string[]) {
  const id = JSON.stringify([platform, custom]);
  if (!lookups.has(id)) lookups.set(id, lookUp(platform, custom, SERVICES));
  const { found, uncached } = await lookups.get(id)!;
  deepStrictEqual(found, SERVICES);
  ok(
    wanted.every((name) => uncached.includes(name)),
    `with ${Object.keys(custom).join(', ')}, only these of ${wanted.join(', ')} are uncached: ${uncached.join(', ')}`,
  );
}

async function emptyConfigMap(platform: string): Promise<CustomConfigMap> {
  const configMap = new CustomConfigMap((await cluster()).plane, platform);
  await configMap.delete();
  return configMap;
}

for (const { id } of PLATFORMS.filter(({ delivery }) => delivery === 'own-server-block')) {
  for (const [name, steps] of Object.entries(SEQUENCES)) {
    slowTest(`${id}: CoreDNS starts and caches no listed Service when ${name}`, async () => {
      const configMap = await emptyConfigMap(id);
      const listed = new Map<string, readonly string[]>();
      for (const { app, services, isReleased } of await steps) {
        await (isReleased ? configMap.patchAsReleased(services) : configMap.patch(services));
        listed.set(app, services);
        await requireUncached(id, await configMap.keys(), [...listed.values()].flat());
      }
    });
  }

  slowTest(`${id}: the key of 0.14.0 can be removed, and removing the default key restores the cache`, async () => {
    const configMap = await emptyConfigMap(id);
    await configMap.patchAsReleased(['redis.prod']);
    await configMap.patch(['redis.prod']);
    await configMap.remove('redis.prod.server');
    await requireUncached(id, await configMap.keys(), SERVICES);
    await configMap.remove('cdk8s-stateful.server');
    deepStrictEqual(await lookUp(id, await configMap.keys(), SERVICES), { found: SERVICES, uncached: [] });
  });

  slowTest(`${id}: the rewrites of an override and an ExternalName Service work with the default key`, async () => {
    const configMap = await emptyConfigMap(id);
    const rewrites = [
      'rewrite name renamed.prod.svc.cluster.local redis.prod.svc.cluster.local',
      'rewrite name moved.prod.svc.cluster.local moved.example',
    ];
    await configMap.apply('platform', 'names.override', `${rewrites.join('\n')}\n`);
    await configMap.patch(['redis.prod']);
    const names = ['renamed.prod', 'moved.prod', 'alias.prod', 'absent.prod'];
    deepStrictEqual((await lookUp(id, await configMap.keys(), names)).found, [
      'renamed.prod',
      'moved.prod',
      'alias.prod',
    ]);
    deepStrictEqual((await cluster()).upstream.queries('absent.prod.svc.cluster.local'), 0);
  });

  for (const isCorefileGiven of [true, false]) {
    const how = isCorefileGiven ? 'with' : 'without';
    slowTest(`${id}: the default key, made ${how} the Corefile, changes no answer`, async () => {
      const { plane, access, upstream } = await cluster();
      await requireSameAnswers({ plane, access, upstream: upstream.address, version: VERSION }, id, isCorefileGiven);
    });
  }

  slowTest(`${id}: CoreDNS does not start with two keys for one zone`, async () => {
    const { plane, access, upstream } = await cluster();
    const configMap = await emptyConfigMap(id);
    await configMap.patchAsReleased(['redis.prod']);
    await configMap.patchAsReleased(['etcd.prod', 'redis.prod']);
    const texts = { corefile: DEFAULTS[id]!, custom: await configMap.keys() };
    const dns = await launchInCluster(access, plane, { version: VERSION, ...texts, upstream: upstream.address });
    await dns.stop();
    match(dns.refusal ?? 'it starts', /already defined/);
  });
}
