// The objects that configure the cluster's DNS are shared, so a manifest that lacks a key of the live object may remove
// what someone else needs.
import { fieldOf, foreignKeys, replacedValues } from '../../model/dns-keys/foreign-keys';
import {
  HAND_OVER_STEPS,
  hasPatchAnnotations,
  isDnsChartConfig,
  isDnsConfig,
  isDnsOperator,
} from '../../model/objects/hosts/cluster-dns-config';
import type { LiveKey } from '../../model/objects/hosts/live-keys';
import type { FieldPath, Json } from '../../model/values/json';
import { hazard, ofWholeObject } from '../changes/change';
import { objectField } from '../changes/field';
import { isLive } from '../changes/kept';
import { listed } from '../changes/review-entry';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

const WAY_OUT =
  'apply only a patch; for a CoreDnsPatch, set ownsConfiguration: false, ' +
  `after keeping the object from being pruned as described in ${HAND_OVER_STEPS}`;

/** Reports the keys of others that an apply removes. It also looks at manifests that otherwise equal the live object. */
export function reportForeignDnsKeys({ paired, settings }: Renderings, results: Results): void {
  for (const pair of paired.others.filter(({ old, next }) => isLive(old) && next !== undefined)) {
    const { old, next } = pair;
    if (isDnsChartConfig(next)) {
      for (const key of replacedValues(old, next)) reportRemoved(next, ['spec', 'valuesContent'], key, results);
    }
    if (!isDnsConfig(next) && !isDnsOperator(next)) continue;
    const byFate = Object.groupBy(foreignKeys(pair, settings.appliedBy), ({ fate }) => fate);
    for (const { key } of byFate.removed ?? []) reportRemoved(next, [fieldOf(next)], key, results);
    if (byFate.unknown && hasPatchAnnotations(next)) reviewUnknown(next, byFate.unknown, results);
  }
}

function reportRemoved(next: Json, path: FieldPath, key: string, results: Results): void {
  const message = `applying this manifest removes ${JSON.stringify(key)} from ${path.join('.')} of the live object, where someone else has put it; ${WAY_OUT}`;
  const identity = { what: key, values: [] };
  results.add(next, { ...ofWholeObject(hazard('diff-dns-key-removed', message)), path, before: path, identity });
}

function reviewUnknown(next: Json, keys: readonly LiveKey[], results: Results): void {
  const names = keys.map(({ key }) => key);
  const message =
    `the live object also has ${listed(names, 3)}, and does not show whether an apply removes that; ` +
    'fetch it with --show-managed-fields';
  results.addReviewEntries(next, [{ topic: 'network', field: objectField(next), message }]);
}
