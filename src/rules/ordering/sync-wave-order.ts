import { classOfClaim } from '../../model/objects/completion/volume-binding';
import { isFromCdk8s } from '../../model/objects/declared';
import {
  SYNC_WAVE,
  type SyncStep,
  isLater,
  isOrderedForArgoCd,
  syncStepOf,
} from '../../model/objects/ordering/sync-waves';
import { type Wait, type WaitReason, waitsAmong } from '../../model/objects/ordering/waits';
import { addNew } from '../../model/values/collections';
import { type Json, map, shown } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** How each kind of wait is described: what the object does with the other one, and what follows. */
const WORDS: Readonly<Record<WaitReason, readonly [relation: string, outcome: string]>> = {
  start: ['needs', 'its pods cannot start, so the first sync never gets there'],
  peers: [
    'finds its members through',
    'if the members need each other to become ready, the first sync never gets there',
  ],
  connection: ['connects to', 'if it needs an answer to finish, the first sync never gets there'],
  setup: ['sets up', 'if it needs the server to finish, the first sync never gets there'],
  class: ['needs', 'it stays Pending, so the first sync never gets there'],
  consumer: [
    'is first used by',
    'with a StorageClass that waits for the first consumer, it stays Pending, so the first sync never gets there',
  ],
};

export const syncWaveOrder: Rule = {
  id: 'sync-wave-order',
  severity: 'warning',
  // Only a first sync gets stuck, because later ones find the object in the cluster.
  stopsChange: false,
  title: 'no object waits for another that Argo CD applies only in a later wave',
  source:
    'argoproj/gitops-engine pkg/sync/sync_context.go (Sync) and pkg/health, as in Argo CD v3.2.11; e2e/workload/gitops/sync-waves.ts',
  dependsOn: ['StatefulSet', 'Service', 'ConfigMap', 'Secret'].map((kind) => `${kind}.metadata.annotations`),
  all: (all, report, { closedWorld }) => {
    if (!all.objects.some(isOrderedForArgoCd)) return;
    const sets = new Map(all.sets.map((set) => [set.object, set]));
    // An object usually waits for several of the same wave, and one change ends all these waits.
    const reported = new Set<Json>();
    for (const { object, awaited, reason } of waitsAmong(all).filter(isBlocked)) {
      if (!addNew(reported, object)) continue;
      const [other] = awaited.filter((each) => syncStepOf(each) !== undefined);
      const [relation, outcome] = WORDS[reason];
      const set = sets.get(object) ?? sets.get(other);
      // A StorageClass that is not in the manifests may bind the PVC at once.
      const isUncertain = reason === 'consumer' && !classOfClaim(all, object) && !closedWorld && !isFromCdk8s(object);
      report({
        object,
        severity: isUncertain ? 'info' : 'warning',
        set,
        related: other,
        path: SYNC_WAVE in map(object.metadata?.annotations) ? ['metadata', 'annotations', SYNC_WAVE] : ['metadata'],
        message: explained(
          `this ${object.kind} is in ${stepText(syncStepOf(object)!)}, but ${relation} the ${other.kind} ${shown(other.metadata?.name)} of ${stepText(syncStepOf(other)!)}`,
          outcome,
        ),
        fix: `put both into the same wave; for a server of cdk8s-stateful, see ${manualPage('guides/platform-defaults.md#put-a-server-into-one-sync-wave')}`,
      });
    }
  },
};

/** Whether Argo CD applies all objects that could end a wait after the object that waits. */
function isBlocked({ object, awaited }: Wait): boolean {
  const step = syncStepOf(object);
  if (step === undefined || ![object, ...awaited].some(isOrderedForArgoCd)) return false;
  const steps = awaited.flatMap((each) => syncStepOf(each) ?? []);
  return steps.length > 0 && steps.every((other) => isLater(other, step));
}

function stepText({ phase, wave }: SyncStep): string {
  return phase === 'Sync' ? `wave ${wave}` : `wave ${wave} of the ${phase} phase`;
}
