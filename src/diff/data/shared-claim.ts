// All pods of a Deployment mount the same PVC. In a StatefulSet, the rule `shared-claim-in-template` reports that.
import type { ComparedContainer } from './compared-container';
import { runsKnownServer } from './deployments';
import { dataDirectoriesOf } from './place';
import { runningContainers, serversAmong } from './servers';
import { type Mount, mountOf } from './volumes';
import type { SetView } from '../../model/objects/set-view';
import { type FieldChange, hazard } from '../engine/change';

/** Reports a Deployment of a known server that gets a second pod on the same data. */
export function judgeReplicasOfDeployment(old: SetView, next: SetView): FieldChange[] {
  if (old.replicas > 1 || next.replicas <= 1) return [];
  for (const server of serversAmong(runningContainers(next, old)).filter(runsKnownServer)) {
    const mount = sharedMountOf(server);
    if (mount === undefined) continue;
    const message =
      `${next.replicas} pods of ${server.release!.software.title} would keep their data on ${mount.title}: ` +
      'those that can mount it open the same files, which can corrupt them, and the others never start; ' +
      'keep one replica, or use a StatefulSet with volumeClaimTemplates';
    const path = ['spec', 'replicas'];
    return [{ ...hazard('diff-replicas-up', message), path, before: path, from: old.replicas, to: next.replicas }];
  }
  return [];
}

/** The mount of a PVC on which every pod has its data in the same directory. `subPathExpr` can give each its own. */
function sharedMountOf(server: ComparedContainer): Mount | undefined {
  const { disposable = [], copiedElsewhere = [] } = server.release!.upgrades;
  if ([...disposable, ...copiedElsewhere].some((sign) => server.meets(sign))) return undefined;
  return dataDirectoriesOf(server)
    .flatMap((directory) => mountOf(server, directory) ?? [])
    .find(({ keptBy, readOnly, view }) => keptBy === 'claim' && !readOnly && !view.mount.subPathExpr);
}
