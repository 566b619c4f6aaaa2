import type { NeighbourChange } from './neighbour-change';
import { getsBothFamilies } from '../../model/objects/services';
import { type Json, list, map } from '../../model/values/json';
import { type Classification, hazard, rejected } from '../engine/change';

const RULE = 'diff-service-ip-families';

const NEEDS_SINGLE_STACK =
  'set ipFamilyPolicy: SingleStack and leave out ipFamilies; ' +
  'a headless Service that was created without a selector has both IP families, so the API server rejects';

/** The hazard of a Service's first selector, or undefined if its IP families do not stand in the way. */
export function familiesAgainstSelector(change: NeighbourChange): Classification | undefined {
  const selectsPods = Object.keys(map(change.next.spec.selector)).length > 0;
  return selectsPods && keepsBothFamilies(change)
    ? hazard(RULE, `${NEEDS_SINGLE_STACK} its selector if the cluster has only one`)
    : undefined;
}

/**
 * Why the API server may reject a change to `ipFamilies`, or undefined if it accepts it.
 *
 * @see kubernetes v1.37.3 pkg/apis/core/validation/validation.go (validateUpgradeDowngradeIPFamilies); runs of v1.28.15 and v1.37.3
 */
export function objectionToFamilies(change: NeighbourChange): Classification | undefined {
  const { old, next } = change;
  const families = list(next.spec.ipFamilies);
  if (families.length === 1 && keepsBothFamilies(change)) return hazard(RULE, `${NEEDS_SINGLE_STACK} a list of one`);

  const [[oldFamily], [newFamily]] = [list(old.spec.ipFamilies), families];
  if (!hasClusterIp(old) || !hasClusterIp(next) || newFamily === undefined || newFamily === oldFamily) return undefined;
  const messageOfServer = `spec.clusterIPs[0]: Invalid value: …: expected an ${newFamily} value`;
  if (oldFamily !== undefined) {
    return rejected(
      RULE,
      `the API server rejects the Service: ${messageOfServer}`,
      `keep ${oldFamily} as the first family, or add a second Service with another name`,
    );
  }
  // The manifests do not tell which family the cluster chose. Most clusters choose IPv4, so naming that is no hazard.
  if (newFamily === 'IPv4') return undefined;
  return hazard(
    RULE,
    `check that the Service in the cluster already has ${newFamily} as its first family; ` +
      `otherwise the API server rejects the Service: ${messageOfServer}`,
  );
}

function keepsBothFamilies({ old, next, isSingleStack }: NeighbourChange): boolean {
  return getsBothFamilies(old.spec) && next.spec.type !== 'ExternalName' && !isSingleStack;
}

function hasClusterIp({ spec }: Json): boolean {
  return spec.type !== 'ExternalName' && spec.clusterIP !== 'None';
}
