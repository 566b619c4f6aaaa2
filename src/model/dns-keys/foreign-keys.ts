// The keys that others have put into an object that configures the cluster's DNS.
import { isZoneOfServices } from '../corefile/own-cache-lines';
import { parse } from '../corefile/parse';
import { blockZones, directives } from '../corefile/server-block';
import { corefileRole, hasPatchAnnotations, isCustomDns, isDnsOperator } from '../objects/hosts/cluster-dns-config';
import { type AppliedBy, type LiveKey, liveKeys } from '../objects/hosts/live-keys';
import { isLive } from '../objects/live-objects';
import { type Json, map, text } from '../values/json';
import { parsedValues } from '../yaml/helm-values';

interface Versions {
  readonly old?: Json;
  readonly next?: Json;
}

/** The keys of a live object that the manifest lacks, and that are not its own earlier ones. */
export function foreignKeys({ old, next }: Versions, appliedBy: AppliedBy | undefined): LiveKey[] {
  if (!isLive(old) || next === undefined) return [];
  // A whole ConfigMap that the user maintains may drop its own keys. A CoreDnsPatch has only ever written server blocks.
  const isOfPatch = hasPatchAnnotations(next);
  const isOwn = ({ key, isOfSameManifest }: LiveKey): boolean =>
    isOfSameManifest && (!isOfPatch || isBlockOfPatch(old, key));
  return liveKeys(old, next, fieldOf(next), appliedBy).filter((each) => !isOwn(each));
}

/** The field whose keys are compared. */
export function fieldOf(object: Json): string {
  return isDnsOperator(object) ? 'spec' : 'data';
}

/** Whether a key of `coredns-custom` has a server block of the kind that a `CoreDnsPatch` writes. */
export function isBlockOfPatch(configMap: Json, key: string): boolean {
  if (!isCustomDns(configMap) || corefileRole(configMap, key) !== 'server') return false;
  const { blocks } = parse(text(configMap.data[key]) ?? '');
  const [block] = blocks;
  return blocks.length === 1 && directives(block, 'kubernetes').length > 0 && blockZones(block).every(isZoneOfServices);
}

/** The values are one string, so every kind of apply replaces them all. */
export function replacedValues(live: Json, next: Json): string[] {
  const [before, after] = [live, next].map(
    ({ spec }) => new Set(Object.keys(map(parsedValues(text(spec?.valuesContent) ?? '')))),
  );
  return [...before.difference(after)];
}
