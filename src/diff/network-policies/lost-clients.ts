import { connectionsTo } from '../../model/objects/network/client-connections';
import { SYNC_HOOK } from '../../model/objects/ordering/sync-waves';
import { isHook } from '../../model/objects/other-workloads';
import { type Json, isSame } from '../../model/values/json';
import { hazard, ofWholeObject } from '../changes/change';
import { isDeploymentWithClaim } from '../data/deployments';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

/** Reports the clients that name a server's Service, and that the NetworkPolicies allow only before the change. */
export function reportLostClients(renderings: Renderings, results: Results): void {
  const { before, after, allPairs } = renderings;
  if (after.all.ofKind('NetworkPolicy').length === 0 || renderings.isUnfetched('NetworkPolicy')) return;
  for (const { old, next } of allPairs) {
    if (!old || !(next?.kind === 'StatefulSet' || isDeploymentWithClaim(next))) continue;
    const allowed = connectionsTo(before.viewOf(old)).flatMap(({ client, closedFor }) => (closedFor ? [] : client));
    const running = allowed.map(({ object }) => before.original(object)).filter((each) => !hasEnded(each, renderings));
    const hadAccess = new Set(running.map((each) => renderings.successorOf(each)));
    for (const { client, closedFor } of connectionsTo(after.viewOf(next))) {
      if (!closedFor || !hadAccess.delete(after.original(client.object))) continue;
      const server = `${next.kind} ${next.metadata.name}`;
      const cause = `its pods name a Service of ${server}, but the NetworkPolicies no longer let them connect`;
      const verdict = hazard('diff-client-locked-out', `${cause}; allow that connection in an ${closedFor} rule`);
      results.add(after.original(client.object), { ...ofWholeObject(verdict), identity: { what: server, values: [] } });
    }
  }
}

/** A Job that stays as it is runs again only if it is a hook, or if it is deleted after its end. */
function hasEnded(object: Json, renderings: Renderings): boolean {
  if (object.kind !== 'Job' || isHook({ object }) || object.metadata.annotations?.[SYNC_HOOK]) return false;
  return object.spec?.ttlSecondsAfterFinished === undefined && isSame(object, renderings.successorOf(object));
}
