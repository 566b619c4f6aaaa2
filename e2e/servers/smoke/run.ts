// `npm run test:smoke`: runs the server classes on the cluster of a kubeconfig, using only the Kubernetes API.
import '../../harness/build/own-sources';
import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { Command } from 'commander';
import { classesOption } from './classes';
import { checkCluster, checkPrograms, serverOf } from './requirements';
import { smokeScenario } from './scenarios';
import { ServerClassName } from '../../../projenrc/server-classes';
import type { PlatformDefaultsOptions } from '../../../src';
import { ApiClient } from '../../harness/control-plane/api-client';
import { logsFolder } from '../../harness/process/logs';
import { stopOnSignals } from '../../harness/process/on-signal';
import { ClusterPlace } from '../../scenarios/runner/cluster-place';
import { Kubectl } from '../../scenarios/runner/kubectl';
import { Result, exitCode, exitWith, report, summary } from '../../scenarios/runner/result';
import { runAll } from '../../scenarios/runner/runner';

interface SmokeOptions {
  readonly kubeconfig: string;
  readonly classes: readonly ServerClassName[];
  readonly nodeSelector?: string;
  readonly logs: string;
  readonly defaults?: boolean;
  readonly registry?: string;
  readonly digests?: string;
}

/** npm runs scripts in the project's root, and keeps the user's directory in INIT_CWD. */
function userPath(path: string): string {
  return resolve(process.env.INIT_CWD ?? '', path);
}

const options: SmokeOptions = new Command('test:smoke')
  .description('Tests the server classes with their default images, each in a new namespace.')
  .requiredOption('--kubeconfig <file>', 'use the current context of this file; there is no default', userPath)
  .addOption(classesOption())
  .option('--node-selector <label=value>', 'run pods only on these nodes; needs the admission plugin PodNodeSelector')
  .option('--defaults', 'turn on PlatformDefaults, with a read-only root and small limits; creates a PriorityClass')
  .option('--registry <mirror>', 'like --defaults, and the servers pull their images from this mirror')
  .option('--digests <file>', 'like --defaults, with the imageDigests in this JSON file', userPath)
  .option('--logs <folder>', 'where the events and logs of failed tests go', userPath, join(logsFolder(), 'smoke'))
  .parse()
  .opts();

function chosenDefaults({ defaults, registry, digests }: SmokeOptions): PlatformDefaultsOptions | undefined {
  if (!defaults && registry === undefined && digests === undefined) return undefined;
  return { registry, imageDigests: digests === undefined ? undefined : JSON.parse(readFileSync(digests, 'utf8')) };
}

async function runClasses(client: ApiClient, kubectl: Kubectl): Promise<Result[]> {
  const { classes, nodeSelector, logs } = options;
  const place = new ClusterPlace(client, kubectl, logs, {
    generateNames: true,
    defaults: chosenDefaults(options),
    nodeSelectors: nodeSelector === undefined ? undefined : [nodeSelector],
  });
  let cleanUp: Promise<void> | undefined;
  stopOnSignals(() => (cleanUp ??= place.abandon()));
  const results = await runAll(classes.map(smokeScenario), place, console.log, {
    isAsked: () => cleanUp !== undefined,
  });
  if (!cleanUp) return results;
  await cleanUp;
  throw new Error('the run was interrupted');
}

async function main(): Promise<number> {
  checkPrograms();
  const kubectl = new Kubectl('kubectl', options.kubeconfig);
  console.log(`testing on ${await serverOf(options.kubeconfig, kubectl)}`);
  const proxy = await kubectl.proxy();
  const client = new ApiClient({ server: proxy.url, ca: '', token: '' });
  try {
    await checkCluster(client, options.nodeSelector);
    const results = await runClasses(client, kubectl);
    console.log(`\n${report(results)}\n\n${summary(results)}`);
    return exitCode(results);
  } finally {
    client.close();
    proxy.stop();
  }
}

exitWith(main());
