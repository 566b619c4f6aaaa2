import { Applier, ApplyKind } from './applies/applier';
import { forecastOf } from './applies/stored-result';
import { Cluster } from './cluster';
import { ensureNamespace } from './ensure';
import { randomOf, some } from './fields/random';
import { isReady, wantedPods } from './pods';
import { Kubectl } from './rendering/kubectl';
import { Version } from './versions';
import { RECREATE } from '../../../../src/model/objects/disruption/update-order';
import { Follow } from '../../../harness/control-plane/follow';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { pause, waitFor } from '../../../harness/process/wait';
import { atATime } from '../at-a-time';
import { Progress } from '../progress';
import { Part } from '../tally';

const IN_FLIGHT = 12;
const SECONDS = 240;
/**
 * The milliseconds to wait for unexpected deletions. The controller would make them in the same sync as the expected
 * ones.
 */
const AFTERWARDS = 300;

/** A StatefulSet before and after a change to its pod template. */
export interface Update {
  readonly what: string;
  readonly old: any;
  readonly now: any;
}

/**
 * Updates to a new image, for the combinations of settings that affect restarts. Some also change the number of
 * replicas.
 */
export function updates(count: number, seed: number, minor = 0): Update[] {
  const all: Update[] = [];
  for (const podManagementPolicy of ['OrderedReady', 'Parallel']) {
    for (const start of [0, 2]) {
      for (const [replicas, later] of [
        [1, 1],
        [3, 3],
        [5, 5],
        [4, 2],
        [2, 4],
      ]) {
        for (const updateStrategy of [
          undefined,
          { type: 'OnDelete' },
          ...(minor >= RECREATE ? [{ type: 'Recreate' }] : []),
          ...[{ partition: 1 }, { partition: 9 }, { maxUnavailable: 2 }, { maxUnavailable: '60%', partition: 1 }].map(
            (rollingUpdate) => ({ type: 'RollingUpdate', rollingUpdate }),
          ),
        ]) {
          const spec = { podManagementPolicy, updateStrategy, ...(start > 0 && { ordinals: { start } }) };
          all.push({
            what: JSON.stringify({ ...spec, replicas: [replicas, later] }),
            old: set({ ...spec, replicas }, 'a:1'),
            now: set({ ...spec, replicas: later }, 'a:2'),
          });
        }
      }
    }
  }
  return some(all, count, randomOf(seed));
}

function set(spec: object, image: string): any {
  const labels = { app: 'db' };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: {
      serviceName: 'db',
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'db', image }] } },
      ...spec,
    },
  };
}

/**
 * Updates the pod template of running StatefulSets, and compares the order in which their pods are deleted with the
 * forecast.
 */
export async function proveRestarts(version: Version, kind: ApplyKind, all: readonly Update[]): Promise<Part> {
  const name = `${kind} restarts, Kubernetes ${version}`;
  const cluster = await Cluster.start(version);
  const applier = new Applier(cluster.plane, new Kubectl(cluster.plane, version), kind);
  const deleted = new Map<string, string[]>();
  const seen = new Set<string>();
  const failures: string[] = [];
  const progress = new Progress(name, all.length);
  const follow = await Follow.start(
    cluster.plane.client,
    '/api/v1/pods',
    ({ metadata: { namespace, name: pod, uid, deletionTimestamp } }, change) => {
      if ((change !== 'DELETED' && deletionTimestamp === undefined) || seen.size === seen.add(uid!).size) return;
      deleted.set(namespace!, [...(deleted.get(namespace!) ?? []), pod]);
    },
  );
  try {
    await atATime(
      [...all.entries()],
      async ([i, update]) => {
        const predicted = forecastOf([update.old], [update.now], kind, version).forecasts[0].restarts;
        const found = await replaced(
          cluster,
          applier,
          `r${i}`,
          update,
          predicted,
          () => deleted.get(`r${i}`) ?? [],
        ).catch((error: Error) => error.message);
        if (found !== inOrder(predicted)) {
          failures.push(`${update.what}: diff says ${predicted}, and the pods are deleted in this order: ${found}`);
        }
        progress.step();
      },
      IN_FLIGHT,
    );
  } finally {
    follow.stop();
    await cluster.stop();
  }
  return {
    name,
    passed: all.length - failures.length,
    failed: failures.length,
    detail: 'sets that run and get a new template',
    failures,
  };
}

async function replaced(
  cluster: Cluster,
  applier: Applier,
  namespace: string,
  { old, now }: Update,
  predicted: string,
  deleted: () => readonly string[],
): Promise<string> {
  const { client } = cluster.plane;
  await ensureNamespace(client, namespace);
  const at = (object: any): KubernetesObject => ({ ...object, metadata: { name: namespace, namespace } });
  const runs = ({ metadata: { generation } }: KubernetesObject) =>
    waitFor(`the pods in ${namespace}`, SECONDS, () => {
      const live = cluster.one('StatefulSet', namespace, namespace);
      return (
        live?.status?.observedGeneration >= generation! &&
        live!.status.replicas === live!.spec.replicas &&
        wantedPods(live!).every((pod) => isReady(cluster.one('Pod', namespace, pod)))
      );
    });
  await runs(await applier.store(at(old)));
  const wanted = predicted === 'none' ? [] : predicted.split(/, |\+/);
  const changed = await applier.store(at(now));
  const staying = new Set(wantedPods(changed));
  const of = () =>
    deleted()
      .filter((pod) => staying.has(pod))
      .map((pod) => pod.slice(pod.lastIndexOf('-') + 1));
  await waitFor(`${wanted.length} pods in ${namespace} to be replaced`, SECONDS, () => of().length >= wanted.length);
  await runs(changed);
  await pause(AFTERWARDS);
  return grouped(of(), predicted);
}

/**
 * Groups the observed deletions like the forecast, because pods that restart together have no order among themselves.
 */
function grouped(ordinals: readonly string[], predicted: string): string {
  if (predicted === 'none') return ordinals.join(', ') || 'none';
  let at = 0;
  const groups = predicted.split(', ').map((group) => ordinals.slice(at, (at += group.split('+').length)));
  return [...groups, ordinals.slice(at)]
    .filter(({ length }) => length > 0)
    .map((group) => [...group].sort().join('+'))
    .join(', ');
}

function inOrder(predicted: string): string {
  return predicted
    .split(', ')
    .map((group) => group.split('+').sort().join('+'))
    .join(', ');
}
