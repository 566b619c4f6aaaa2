import { foreignKeys } from '../../model/dns-keys/foreign-keys';
import { isClusterDns, isCustomDns } from '../../model/objects/hosts/cluster-dns-config';
import { map } from '../../model/values/json';
import { corefileCacheInOverride } from '../../rules/dns/corefile-cache-in-override';
import { corefileCustomConflict } from '../../rules/dns/corefile-custom-conflict';
import { corefileZoneTwice } from '../../rules/dns/corefile-zone-twice';
import { judge } from '../../rules/engine';
import { hazard, ofWholeObject } from '../changes/change';
import { isSame } from '../changes/differences';
import { isLive } from '../changes/kept';
import type { ObjectChange } from '../manifests/object-changes';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

const CONFLICTS = [corefileZoneTwice, corefileCacheInOverride, corefileCustomConflict];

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
  const staying = foreignKeys(change, renderings.settings.appliedBy).filter(({ fate }) => fate !== 'removed');
  const others = staying.map(({ key }) => [key, old.data[key]]);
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
