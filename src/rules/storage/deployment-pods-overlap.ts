import type { SoftwareFacts } from '../../facts/software';
import {
  hasRecreateStrategy,
  mostReplicasOf,
  statesRollingUpdate,
  stopsOnlyPodAtOnce,
} from '../../model/objects/deployment-pods';
import { SetView } from '../../model/objects/set-view';
import { claimedDataOf, isForOnePod } from '../../model/paths/claimed-data';
import { runningContainers } from '../../model/paths/server-role';
import { type FieldPath, type Json, list, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** The values differ from the defaults, because Flux and Argo CD do not apply a manifest that changes nothing. */
export const OWN_ROLLING_UPDATE =
  'first apply only spec.strategy.rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }, and replace it with type: Recreate in a second change';

export const deploymentPodsOverlap: Rule = {
  id: 'deployment-pods-overlap',
  severity: 'warning',
  title: 'a Deployment that keeps the data of a server on a PVC stops its old pod before it starts a new one',
  source: 'runs of Postgres, Redis, Valkey and MariaDB on Kubernetes 1.34; helm/charts#6343; stategraph/stategraph#526',
  all: (all, report) => {
    for (const object of all.ofKind('Deployment')) {
      if (hasRecreateStrategy(object) || !hasClaim(object)) continue;
      const deployment = new SetView(object, all);
      const replicas = mostReplicasOf(deployment);
      const data = runningContainers(deployment)
        .flatMap((holder) => claimedDataOf(deployment, holder) ?? [])
        .find((each) => !isForOnePod(each, deployment) && !onlyWaitsForLock(each.software, deployment));
      if (data === undefined || replicas === 0) continue;
      report({
        object,
        path: STRATEGY_PATH,
        message: explained(
          `a rolling update starts a new pod of ${data.software.title} while the old one still uses the PVC ${shown(data.claim)}`,
          outcomeOfOverlap(data.software),
        ),
        fix: `${replicas > 1 ? 'run only one replica, and ' : ''}${adviceOnRecreate(object)}`,
      });
    }
  },
};

export const STRATEGY_PATH: FieldPath = ['spec', 'strategy'];

function hasClaim({ spec }: Json): boolean {
  return list(spec?.template?.spec?.volumes).some((volume) => volume?.persistentVolumeClaim);
}

/** Whether the new server is kept out by a lock, which the old one gives up without waiting for it. */
export function onlyWaitsForLock({ secondServer }: SoftwareFacts, deployment: SetView): boolean {
  return secondServer?.isLockedOut === true && secondServer.damage === undefined && stopsOnlyPodAtOnce(deployment);
}

/** What happens while two pods of a server have the same data directory. */
export function outcomeOfOverlap({ secondServer }: SoftwareFacts): string {
  if (secondServer?.damage !== undefined) {
    return `even a ReadWriteOnce volume lets two servers on one node use the same files, which ${secondServer.damage}`;
  }
  return secondServer?.isLockedOut
    ? 'the new server cannot start while the old one locks the files, so the update can get stuck'
    : 'the new server may fail to start, or both may write to the same files';
}

/** How to give an existing Deployment the strategy Recreate, in a way that works with every tool. */
export function adviceOnRecreate(deployment: Json): string {
  if (statesRollingUpdate(deployment)) return 'set spec.strategy.type to Recreate, and remove rollingUpdate';
  return `set spec.strategy.type to Recreate; if the Deployment already exists and you use Flux or another server-side apply, ${OWN_ROLLING_UPDATE}`;
}
