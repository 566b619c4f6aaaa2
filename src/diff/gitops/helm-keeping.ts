// Members' PVCs and the ConfigMaps of the cluster's DNS usually exist before they enter a Helm release.
import { hasOwnCacheLines } from '../../model/corefile/own-cache-lines';
import { parse } from '../../model/corefile/parse';
import { GROWN_LABEL, RESTORED_LABEL } from '../../model/identity/labels';
import { hasKeepPolicy, keepCommand } from '../../model/objects/helm-policy';
import { hasPatchAnnotations, isDnsConfig } from '../../model/objects/hosts/cluster-dns-config';
import { namespaceOf } from '../../model/objects/object-set';
import { append } from '../../model/values/collections';
import { type Json, map, text } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { none, ofWholeObject } from '../changes/change';
import { objectField } from '../changes/field';
import { isLive } from '../changes/kept';
import { nameOf } from '../changes/object-names';
import { claimRemoved } from '../claims/claim';
import { dnsRemoved } from '../dns/cluster-dns';
import { isGrown } from '../manifests/grown';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

/** Reports such objects when they enter a release, and when they leave it in a comparison with the cluster. */
export function reportHelmKeeping(renderings: Renderings, results: Results): void {
  if (renderings.settings.appliedBy !== 'helm') return;
  reviewEntering(renderings, results);
  reportLiveLeaving(renderings, results);
}

/** The PVCs of one volume claim template share an entry, so that its command covers them all. */
function reviewEntering({ allPairs }: Renderings, results: Results): void {
  const groups = new Map<string, Json[]>();
  for (const { old, next } of allPairs) {
    if (next === undefined || !(isMemberClaim(next) || (isDnsConfig(next) && hasPatchAnnotations(next)))) continue;
    const mayLackPolicy = old === undefined || (isLive(old) && !hasKeepPolicy(old));
    if (mayLackPolicy) append(groups, withoutOrdinal(next), next);
  }
  for (const [first, ...others] of groups.values()) {
    const message =
      'a Helm rollback can delete an object that existed before it entered the release; ' +
      `if this one exists, first run: ${keepCommand(first, others)}; see ${manualPage('reference/helm.md')}`;
    const topic = isMemberClaim(first) ? 'data' : 'network';
    results.addReviewEntries(first, [
      { topic, field: objectField(first), message, location: { object: first, path: [] } },
    ]);
  }
}

/** Most objects that are only in the cluster were never in the release, so this needs a sign that we rendered them. */
function reportLiveLeaving({ allPairs }: Renderings, results: Results): void {
  const leaving = allPairs.flatMap(({ old, next }) => (next === undefined && isLive(old) ? [old] : []));
  // A PVC that has replaced a lost disk has none of our labels, but those of the other members do.
  const grownTemplates = new Set(allPairs.flatMap(({ old }) => (old && isGrown(old) ? withoutOrdinal(old) : [])));
  for (const old of leaving) {
    const isClaim = isMemberClaim(old) || grownTemplates.has(withoutOrdinal(old));
    if (!isClaim && !isPatchedDns(old)) continue;
    if (hasKeepPolicy(old)) {
      const message = 'is not in the new manifests, and Helm keeps it because of its annotation in the cluster';
      results.add(old, ofWholeObject(none('diff-not-rendered', message)));
    } else {
      results.add(old, ofWholeObject(isClaim ? claimRemoved(old, 'helm') : dnsRemoved(old, 'helm')));
    }
  }
}

function isMemberClaim({ kind, metadata }: Json): boolean {
  return kind === 'PersistentVolumeClaim' && [GROWN_LABEL, RESTORED_LABEL].some((key) => key in map(metadata?.labels));
}

function isPatchedDns(object: Json): boolean {
  if (!isDnsConfig(object)) return false;
  return hasPatchAnnotations(object) || hasOwnCacheLines(parse(text(map(object.data).Corefile) ?? ''));
}

function withoutOrdinal(object: Json): string {
  return `${object.kind}/${namespaceOf(object)}/${nameOf(object).replace(/\d+$/, '')}`;
}
