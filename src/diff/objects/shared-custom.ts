import { isClusterDns, isCustomDns } from '../../model/objects/hosts/cluster-dns-config';
import { list, map, text } from '../../model/values/json';
import { corefileCacheInOverride } from '../../rules/dns/corefile-cache-in-override';
import { corefileCustomConflict } from '../../rules/dns/corefile-custom-conflict';
import { corefileZoneTwice } from '../../rules/dns/corefile-zone-twice';
import { judge } from '../../rules/engine';
import { hazard, ofWholeObject } from '../engine/change';
import { isSame } from '../engine/differences';
import { isLive } from '../engine/kept';
import type { ObjectChange } from '../engine/object-changes';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';

const CONFLICTS = [corefileZoneTwice, corefileCacheInOverride, corefileCustomConflict];

/**
 * The keys of a live `coredns-custom` that belong to others, and that a server-side apply of the new manifest leaves in
 * place. The annotations that our patch renders show that it is meant to be applied in this way.
 */
export function keysOfOthers({ old, next }: ObjectChange): ReadonlySet<string> {
  const syncOptions = text(next?.metadata?.annotations?.['argocd.argoproj.io/sync-options']) ?? '';
  if (!isCustomDns(next) || !isLive(old) || !syncOptions.includes('ServerSideApply=true')) return new Set();
  const isDeclared = (key: string): boolean => Object.hasOwn(map(next.data), key);
  // A field manager that has applied one of the declared keys loses its other keys in the next apply.
  const appliedTogether = list(old.metadata.managedFields)
    .filter((manager) => manager?.operation === 'Apply')
    .map((manager) => Object.keys(map(manager.fieldsV1?.['f:data'])).map((field) => field.replace(/^f:/, '')))
    .filter((keys) => keys.some(isDeclared));
  const own = new Set(appliedTogether.flat());
  return new Set(Object.keys(map(old.data)).filter((key) => !isDeclared(key) && !own.has(key)));
}

/**
 * Reports changed keys of `coredns-custom` that CoreDNS rejects together with what is only in the cluster: the keys of
 * other owners, and the platform's Corefile.
 *
 * @returns whether there is such a key
 */
export function reportLiveConflicts(change: ObjectChange, renderings: Renderings, results: Results): boolean {
  const { old, next } = change;
  if (!isCustomDns(next)) return false;
  const corefiles = renderings.paired.others.flatMap((pair) => {
    const staying = pair.next ?? (isLive(pair.old) ? pair.old : undefined);
    return isClusterDns(staying) && !isCustomDns(staying) ? [staying] : [];
  });
  const others = [...keysOfOthers(change)].map((key) => [key, old.data[key]]);
  if (others.length === 0 && !corefiles.some(isLive)) return false;
  // The rules report the later of two keys, so the changed keys come last.
  const declared = Object.entries(map(next.data));
  const changed = new Map(declared.filter(([key, value]) => !isSame(map(old?.data)[key], value)));
  const unchanged = declared.filter(([key]) => !changed.has(key));
  const applied = { ...next, data: Object.fromEntries([...others, ...unchanged, ...changed]) };
  const conflicts = judge([...corefiles, applied], CONFLICTS, renderings.settings.target).filter(
    ({ object, path, finding }) => object === applied && changed.has(String(path[1])) && finding.severity === 'error',
  );
  for (const { finding, path } of conflicts) {
    const message = `the key conflicts with the configuration in the cluster: ${finding.message}; ${finding.fix}`;
    const identity = { what: String(path[1]), values: [finding.ruleId] };
    results.add(next, { ...ofWholeObject(hazard('diff-dns-invalid', message)), path, before: path, identity });
  }
  return conflicts.length > 0;
}
