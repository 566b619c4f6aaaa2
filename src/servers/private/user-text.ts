import { literal } from './containers';
import { Corrections } from '../../workload/corrections';
import type { ChosenCorrections } from '../../workload/parts/chosen-corrections';

const DOUBLED_DOLLARS =
  "each $ in a setting is doubled, so Flux's postBuild rewrites the setting and does not substitute ${VARIABLE} in it";

/**
 * What has to be doubled for the kubelet: `$$`, and a `$` before `(`. The kubelet also garbles a character outside ASCII that follows a `$`.
 *
 * @see kubernetes v1.34.2 third_party/forked/golang/expansion/expand.go
 */
const REWRITTEN = /\$\$|\$(?=[(\u0080-\uffff])/g;

/** Protects a user's text from the kubelet. With the corrections, `${NAME}` stays as it is written, so that Flux can replace it. */
export function userText(text: string, corrections: ChosenCorrections): string {
  const released = literal(text);
  const corrected = text.replace(REWRITTEN, (dollars) => dollars + dollars);
  return corrected !== released && corrections.corrects(Corrections.V1, DOUBLED_DOLLARS) ? corrected : released;
}
