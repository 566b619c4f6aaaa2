import { literal } from './containers';
import { Corrections } from '../../workload/corrections';
import type { ChosenCorrections } from '../../workload/parts/chosen-corrections';
import { aroundTokens } from '../../workload/synth/tokens';

const DOUBLED_DOLLARS =
  "each $ in a setting is doubled, so Flux's postBuild rewrites the setting and does not substitute ${VARIABLE} in it";

/**
 * Matches the dollar signs to escape for the kubelet: `$$`, `$` before `(`, and `$` before a non-ASCII character, which
 * the kubelet would garble.
 *
 * @see kubernetes v1.34.2 third_party/forked/golang/expansion/expand.go
 */
const REWRITTEN = /\$\$|\$(?=[(\u0080-\uffff])/g;

/**
 * Escapes a user's string for the kubelet. With corrections, `${NAME}` stays unchanged, so that Flux can substitute it.
 * Tokens always stay unchanged.
 */
export function userText(text: string, corrections: ChosenCorrections): string {
  const released = aroundTokens(text, literal);
  const corrected = aroundTokens(text, (part) => part.replace(REWRITTEN, (dollars) => dollars + dollars));
  return corrected !== released && corrections.corrects(Corrections.V1, DOUBLED_DOLLARS) ? corrected : released;
}
