import { ObjectSet } from '../../../src/model/objects/object-set';
import { SetView } from '../../../src/model/objects/set-view';
import type { SecurityLevel } from '../../../src/rules/pod/security/check';
import { violations } from '../../../src/rules/pod/security/violations';
import { validSet, ValidSet } from '../harness';

/** The valid set after a change, as rules read it. */
export function viewAfter(change: (s: ValidSet) => void): SetView {
  const s = validSet();
  change(s);
  return new SetView(s.set, new ObjectSet(s.objects));
}

/** What is wrong with the valid set after a change: reason and who, check by check. */
export function reasons(change: (s: ValidSet) => void, level: SecurityLevel, version = 37, server = 37): string[] {
  return violations(viewAfter(change), { level, version, server }).map(
    ({ check, breaches }) => `${check.reason}: ${breaches.map(({ text }) => text).join(', ')}`,
  );
}

/** The first version among 0 to 37 in which the answer differs from that of the version before it. */
export function changesIn(change: (s: ValidSet) => void, level: SecurityLevel, server = 37): number[] {
  const each = Array.from({ length: server + 1 }, (_, version) => reasons(change, level, version, server).join());
  return each.flatMap((answer, version) => (version > 0 && answer !== each[version - 1] ? [version] : []));
}
