import { type ValidSet, validSet } from './harness';
import { RULES } from '../../src/rules';
import type { Finding } from '../../src/rules/finding';
import { judge } from '../../src/rules/runner/run';

/** What all rules together find in the valid set after `change`. */
export function allAfterChange(change: (s: ValidSet) => void, minor = 28): Finding[] {
  const s = validSet();
  change(s);
  return judge(s.objects, RULES, { minor, clusterDomain: 'cluster.local' }).map(({ finding }) => finding);
}
