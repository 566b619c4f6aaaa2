import { deepStrictEqual, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { parse } from 'yaml';
import { claim, whenReady } from './misplaced-paths';
import { redis, REDIS_PACKAGES, redisImage } from './redis';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { DEFAULT_TEXTS, Image } from '../../../harness/images/image';
import { Run } from '../../../harness/process/run';
import { buildCommand, runCommand } from '../../../linter/registry/command';
import { LocalRegistry, REGISTRY_PACKAGES, craneFolder } from '../../../linter/registry/local-registry';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';

/** The scenario runs in the cluster's own network, where this port is free. The nodes get the image from its archive. */
const PORT = 5000;
const IMAGE_PATH = 'team/store:1.0';
const IMAGE = `127.0.0.1:${PORT}/${IMAGE_PATH}`;
const DATA = '/var/lib/store/data';
const RULES = ['run-as-user-known', 'stateful-without-storage', 'data-off-claim', 'data-path-ephemeral'];

interface Case {
  readonly name: string;
  readonly mountPath: string;
  readonly setsUser: boolean;
  /** What `check` reports with the printed facts. */
  readonly rules: readonly string[];
  readonly outcome: 'kept' | 'lost' | 'not started';
}

const CASES: readonly Case[] = [
  { name: 'correct', mountPath: DATA, setsUser: true, rules: [], outcome: 'kept' },
  { name: 'above-volume', mountPath: '/var/lib/store', setsUser: true, rules: ['data-off-claim'], outcome: 'lost' },
  { name: 'no-user', mountPath: DATA, setsUser: false, rules: ['run-as-user-known'], outcome: 'not started' },
];

export const statedImage: Scenario = {
  name: 'stated-image',
  description: 'an unknown image runs with the ID that `images` prints, and keeps or loses a key as `check` predicts',
  system: 'Redis replication',
  slow: true,
  whyNoDryRun: 'its manifests come from what the command `images` prints about a real registry',
  ours: true,
  images: () => [storeImage()],
  packages: new Map([...REDIS_PACKAGES, ...REGISTRY_PACKAGES]),
  prepare: () => void craneFolder(),
  run: async (context) => {
    const run = new Run();
    context.atEnd(() => run.stop());
    const registry = await LocalRegistry.start(run, PORT);
    await registry.push(storeImage(), IMAGE_PATH);
    const command = buildCommand();
    const options = { cwd: run.folder.path, env: registry.environment() };
    const rulesBrokenBy = async (set: KubernetesObject) => {
      const { stdout } = await runCommand(command, ['check', '--format=json'], [set], options);
      const findings: { ruleId: string; severity: string }[] = JSON.parse(stdout).findings;
      return findings
        .filter((each) => each.severity !== 'info' && RULES.includes(each.ruleId))
        .map((each) => each.ruleId);
    };

    const printed = await runCommand(command, ['images'], [statefulSet(CASES[0], context.namespace)], options);
    strictEqual(printed.status, 0, printed.stderr);
    const [{ runAs }] = Object.values<{ runAs: number }>(parse(printed.stdout).images);
    context.step(`images printed the ID ${runAs}`);
    const sets = CASES.map((each) => statefulSet(each, context.namespace, runAs));
    for (const set of sets) deepStrictEqual(await rulesBrokenBy(set), [], 'check has no facts yet');

    // As a user would, paste the section and fill in the data directory.
    const settings = printed.stdout.replace('# dataDirectories: []', `dataDirectories: [${DATA}]`);
    writeFileSync(run.folder.file('.cdk8s-stateful.yaml'), settings);
    await context.apply({ objects: sets });
    for (const [i, { name, rules, outcome }] of CASES.entries()) {
      deepStrictEqual(await rulesBrokenBy(sets[i]), rules, name);
      if (outcome === 'not started') await whenRefused(context, `${name}-0`);
      else strictEqual(await fateOfKey(context, `${name}-0`), outcome, name);
      context.step(`${name}: ${rules.join() || 'no finding'}, ${outcome}`);
    }
  },
};

/** Redis under a name that the rules do not know, with a named user and a VOLUME. */
function storeImage(): Image {
  return {
    ...redisImage(),
    name: IMAGE,
    texts: { '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}store:x:10001:10001::/:/bin/false\n` },
    user: 'store',
    writable: [DATA],
    volumes: [DATA],
    entrypoint: ['redis-server', '--dir', DATA, '--appendonly', 'yes', '--appendfsync', 'always'],
  };
}

/** Writes a key as the image's own user, replaces the pod, and reads the key back. */
async function fateOfKey(context: Context, pod: string): Promise<string> {
  const before = await whenReady(context, pod);
  strictEqual((await context.exec(pod, ['id', '-un'])).trim(), 'store');
  strictEqual(await redis(context, pod, 'set', 'key', 'kept'), 'OK');
  await context.client.delete(context.path(`pods/${pod}`));
  await whenReady(context, pod, before.uid);
  return (await redis(context, pod, 'get', 'key')) || 'lost';
}

async function whenRefused(context: Context, pod: string): Promise<void> {
  await context.until(`the kubelet to refuse the user of ${pod}`, 120, async () => {
    const { status } = await context.client.get(context.path(`pods/${pod}`));
    return /non-numeric user \(store\)/.test(status.containerStatuses?.[0].state.waiting?.message ?? '');
  });
}

function statefulSet({ name, mountPath, setsUser }: Case, namespace: string, runAs?: number): KubernetesObject {
  const labels = { app: name };
  const server = {
    name: 'store',
    image: IMAGE,
    readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 },
    volumeMounts: [{ name: 'data', mountPath }],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const securityContext = {
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
    ...(setsUser && { runAsUser: runAs, fsGroup: runAs }),
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace },
    spec: {
      serviceName: name,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { securityContext, containers: [server] } },
      volumeClaimTemplates: [claim('data')],
    },
  };
}
