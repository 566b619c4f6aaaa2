// All pods of a Deployment mount the same PVC. In a StatefulSet, the rule `shared-claim-in-template` reports that.
import type { ComparedContainer } from './compared-container';
import { runsKnownServer } from './deployments';
import { DataOutcome } from './outcome';
import { dataDirectoriesOf } from './place';
import { runningContainers, serversAmong } from './servers';
import { presumedVersionOf } from '../../model/objects/images/presumed-images';
import { SetView } from '../../model/objects/set-view';
import { type ClaimedData, claimedDataIn, claimedDataOf } from '../../model/paths/claimed-data';
import { runningContainers as runningHolders, runsServer } from '../../model/paths/server-role';
import { type FieldPath, type Json, shown } from '../../model/values/json';

/** The data that the servers of a workload keep on PVCs. It includes all that `check` finds. */
export function claimedDataOfServers(workload: SetView): ClaimedData[] {
  const presumed = new SetView(workload.object, presumedVersionOf(workload.all), workload.templatePath);
  const found = runningHolders(presumed).flatMap((holder) => claimedDataOf(presumed, holder) ?? []);
  if (found.length > 0) return found;
  // `diff` recognizes some more images than `check` does.
  const isOtherServer = ({ set, holder, release }: ComparedContainer): boolean =>
    release!.maker !== 'official' && runsServer(set, holder, release!.software);
  return possibleServersOf(workload).filter(isOtherServer).flatMap(claimedDataOfRelease);
}

/** Like `claimedDataOfServers()`, but also for a container whose script may start the server. */
export function possiblyClaimedDataOf(workload: SetView): ClaimedData[] {
  return [...claimedDataOfServers(workload), ...possibleServersOf(workload).flatMap(claimedDataOfRelease)];
}

function possibleServersOf(workload: SetView): ComparedContainer[] {
  return serversAmong(runningContainers(workload, workload)).filter(runsKnownServer);
}

function claimedDataOfRelease(server: ComparedContainer): ClaimedData[] {
  const directories = dataDirectoriesOf(server).map((directory) => ({ directory }));
  const data = claimedDataIn(directories, server.release!.software, server.set, server.holder);
  return data === undefined ? [] : [data];
}

/** Says what happens if several pods run a server on the same data for good. */
export function describeSharing(pods: string, { software, claim }: ClaimedData): string {
  const outcome = software.secondServer?.isLockedOut
    ? 'one of them locks the files, and the others never start'
    : 'those that can mount it open the same files, which can corrupt them, and the others never start';
  return `${pods} of ${software.title} would keep their data on the PVC ${shown(claim)}: ${outcome}`;
}

/** A short overlap of two pods is a hazard if it is known to damage the only copy of the data, and otherwise needs review. */
export function judgeOverlap(workload: Json, data: ClaimedData, path: FieldPath, message: string): DataOutcome {
  const asHazard = new DataOutcome();
  asHazard.hazard('diff-pods-overlap', path, message, { what: data.claim, values: [] });
  if (data.software.secondServer?.damage !== undefined && !data.mayHaveCopy) return asHazard;
  const toReview = new DataOutcome();
  toReview.reviewOnly(asHazard, workload);
  return toReview;
}
