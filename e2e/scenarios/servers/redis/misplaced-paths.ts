import { deepStrictEqual, strictEqual } from 'assert';
import { redis, REDIS_PACKAGES, redisImage } from './redis';
import { Check } from '../../../../src/check/engine/check';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { Image } from '../../../harness/images/image';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { Pod, podOf } from '../../support/pod';

/** Red Hat's image declares a VOLUME that has a parent directory, unlike the official one. */
const WITH_VOLUME = 'quay.io/sclorg/redis-7-c9s:20260101';
const IMAGE_VOLUME = '/var/lib/redis/data';
const SAVES = ['--appendonly', 'yes', '--appendfsync', 'always'];
const FILE = '/etc/redis/redis.conf';
const PATH_RULES = [
  'stateful-without-storage',
  'data-off-claim',
  'data-path-ephemeral',
  'written-path-writable',
  'named-file-mounted',
];

interface Case {
  readonly name: string;
  /** The rule that `check` reports; undefined for a correct StatefulSet. */
  readonly rule?: string;
  /** What happens to a key when the pod is replaced, or what the server logs when it fails to start. */
  readonly outcome: 'kept' | 'lost' | RegExp;
  readonly container?: object;
  readonly mounts: readonly object[];
  /** @default - a claim template named `data` */
  readonly volumes?: readonly object[];
}

const DATA = { name: 'data', mountPath: '/data' };
const READ_ONLY = /Read-only file system/;
const NO_FILE = /can't open config file.*No such file/;
/** Redis reads a directory like an empty file, so it runs without the setting that makes it save the key. */
const WITHOUT_SETTINGS = 'lost';

function withFile(name: string, outcome: Case['outcome'], mount?: object, items?: object[]): Case {
  return {
    name,
    rule: outcome === 'kept' ? undefined : 'named-file-mounted',
    outcome,
    container: { command: ['redis-server', FILE, '--dir', '/data', '--save', ''] },
    mounts: mount ? [DATA, { name: 'config', ...mount }] : [DATA],
    volumes: [{ name: 'config', configMap: { name: 'config', items } }],
  };
}

const ON_IMAGE_VOLUME = { image: WITH_VOLUME, command: undefined, args: SAVES };

const CASES: readonly Case[] = [
  { name: 'correct', outcome: 'kept', mounts: [DATA] },
  { name: 'no-volume', rule: 'stateful-without-storage', outcome: 'lost', mounts: [] },
  { name: 'elsewhere', rule: 'data-off-claim', outcome: 'lost', mounts: [{ ...DATA, mountPath: '/srv' }] },
  { name: 'below', rule: 'data-off-claim', outcome: 'lost', mounts: [{ ...DATA, mountPath: '/data/extra' }] },
  {
    name: 'above-image-volume',
    rule: 'data-off-claim',
    outcome: 'lost',
    container: ON_IMAGE_VOLUME,
    mounts: [{ ...DATA, mountPath: '/var/lib/redis' }],
  },
  {
    name: 'empty-dir',
    rule: 'data-path-ephemeral',
    outcome: 'lost',
    mounts: [
      { ...DATA, mountPath: '/backup' },
      { name: 'scratch', mountPath: '/data' },
    ],
    volumes: [{ name: 'scratch', emptyDir: {} }],
  },
  { name: 'read-only-mount', rule: 'written-path-writable', outcome: READ_ONLY, mounts: [{ ...DATA, readOnly: true }] },
  {
    name: 'read-only-claim',
    rule: 'written-path-writable',
    outcome: READ_ONLY,
    mounts: [{ name: 'store', mountPath: '/data' }],
    volumes: [{ name: 'store', persistentVolumeClaim: { claimName: 'store', readOnly: true } }],
  },
  {
    name: 'read-only-root',
    rule: 'written-path-writable',
    outcome: READ_ONLY,
    container: { securityContext: { readOnlyRootFilesystem: true } },
    mounts: [],
  },
  {
    name: 'read-only-root-with-image-volume',
    rule: 'stateful-without-storage',
    outcome: 'lost',
    container: { ...ON_IMAGE_VOLUME, securityContext: { readOnlyRootFilesystem: true } },
    mounts: [],
  },
  withFile('file-correct', 'kept', { mountPath: FILE, subPath: 'redis.conf' }),
  withFile('file-not-mounted', NO_FILE),
  withFile('file-elsewhere', NO_FILE, { mountPath: '/etc/other' }),
  withFile('file-renamed', NO_FILE, { mountPath: '/etc/redis' }, [{ key: 'redis.conf', path: 'other.conf' }]),
  withFile('file-without-sub-path', WITHOUT_SETTINGS, { mountPath: FILE }),
  withFile('file-with-wrong-sub-path', WITHOUT_SETTINGS, { mountPath: FILE, subPath: 'redis.cfg' }),
];

export const misplacedPaths: Scenario = {
  name: 'misplaced-paths',
  description: 'with each misplaced data directory or file that `check` reports, Redis loses a key or fails to start',
  system: 'Redis replication',
  privileged: true,
  slow: true,
  ours: true,
  images: () => [redisImage(), imageWithVolume()],
  packages: REDIS_PACKAGES,
  run: async (context) => {
    const { namespace } = context;
    const data = { 'redis.conf': 'appendonly yes\nappendfsync always\n' };
    const config = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'config', namespace }, data };
    const store = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim('store') };
    await context.apply({ objects: [config, { ...store, metadata: { name: 'store', namespace } }] });
    deepStrictEqual(
      CASES.map((each) => [each.name, ...rulesBrokenBy([config, statefulSet(each, namespace)])]),
      CASES.map(({ name, rule }) => (rule ? [name, rule] : [name])),
    );
    for (const each of CASES) {
      await context.apply({ objects: [statefulSet(each, namespace)] });
      await showOutcome(context, each);
      await context.client.delete(context.path(`apps/v1/statefulsets/${each.name}`));
      context.step(`${each.name}: ${each.rule ?? 'no finding'}, ${each.outcome}`);
    }
  },
};

function imageWithVolume(): Image {
  const entrypoint = ['redis-server', '--dir', IMAGE_VOLUME];
  return { ...redisImage(), name: WITH_VOLUME, entrypoint, volumes: [IMAGE_VOLUME] };
}

function rulesBrokenBy(objects: readonly KubernetesObject[]): string[] {
  const check = new Check();
  check.add({ file: 'case.yaml', text: objects.map((each) => JSON.stringify(each)).join('\n---\n') });
  const serious = check.run().findings.filter(({ severity }) => severity !== 'info');
  return serious.map(({ ruleId }) => ruleId).filter((id) => PATH_RULES.includes(id));
}

async function showOutcome(context: Context, { name, outcome }: Case): Promise<void> {
  const pod = `${name}-0`;
  if (outcome instanceof RegExp) {
    const log = () => context.kubectl.run(['logs', `--namespace=${context.namespace}`, pod]).catch(() => '');
    await context.until(`${pod} to log ${outcome}`, 120, async () => outcome.test(await log()), 1000);
    return;
  }
  const before = await whenReady(context, pod);
  strictEqual(await redis(context, pod, 'set', 'key', 'kept'), 'OK', name);
  await context.client.delete(context.path(`pods/${pod}`));
  await whenReady(context, pod, before.uid);
  strictEqual((await redis(context, pod, 'get', 'key')) || 'lost', outcome, name);
}

export function whenReady(context: Context, name: string, formerUid?: string): Promise<Pod> {
  return context.until(`${name} to be ready`, 120, async () => {
    const { items } = await context.client.get(context.path('pods'));
    return items.map(podOf).find((pod: Pod) => pod.name === name && pod.ready && pod.uid !== formerUid);
  });
}

export function claim(name: string): object {
  return { metadata: { name }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
}

function statefulSet({ name, container, mounts, volumes }: Case, namespace: string): KubernetesObject {
  const labels = { app: name };
  const server = {
    name: 'redis',
    image: redisImage().name,
    command: ['redis-server', '--dir', '/data', ...SAVES],
    readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 },
    volumeMounts: mounts,
    ...container,
  };
  const mountsTemplate = mounts.some((mount) => 'name' in mount && mount.name === DATA.name);
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace },
    spec: {
      serviceName: name,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [server], volumes } },
      volumeClaimTemplates: mountsTemplate ? [claim(DATA.name)] : [],
    },
  };
}
