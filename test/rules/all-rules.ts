import { type SoundSet, sound } from './harness';
import { RULES } from '../../src/rules';
import type { Finding } from '../../src/rules/finding';
import { judge } from '../../src/rules/runner/run';

/** What all rules together find in the sound set after `change`. */
export function allAfterChange(change: (s: SoundSet) => void, minor = 28): Finding[] {
  const s = sound();
  change(s);
  return judge(s.objects, RULES, { minor, clusterDomain: 'cluster.local' }).map(({ finding }) => finding);
}
