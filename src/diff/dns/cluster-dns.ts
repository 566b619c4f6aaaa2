import { reportForeignDnsKeys } from './foreign-dns-keys';
import { reportLiveConflicts } from './shared-custom';
import type { AppliedBy } from '../../check/engine/settings/applied-by';
import type { Corefile, ServerBlock } from '../../model/corefile/cst';
import { differOnlyInOwnCacheLines, isZoneOfServices } from '../../model/corefile/own-cache-lines';
import { parse } from '../../model/corefile/parse';
import { blockZones, directives } from '../../model/corefile/server-block';
import { startProblems } from '../../model/corefile/start-problem';
import { covers, keyAddress, keyZone } from '../../model/corefile/zone';
import { foreignKeys } from '../../model/dns-keys/foreign-keys';
import { OUTLIVES_APP } from '../../model/identity/labels';
import { HELM_CONDITION, keepCommand } from '../../model/objects/helm-policy';
import {
  HAND_OVER_STEPS,
  corefileRole,
  hasPatchAnnotations,
  isDnsChartConfig,
  isDnsConfig,
  isDnsOperator,
  isNodeCache,
} from '../../model/objects/hosts/cluster-dns-config';
import { isKept } from '../../model/objects/pruning';
import { type Json, map, text } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { type Classification, hazard, none, ofWholeObject } from '../changes/change';
import { changedKeys, isSame } from '../changes/differences';
import { fieldIn, itemIn, objectField } from '../changes/field';
import { fileKindOf } from '../changes/file-kinds';
import { isLive, lastApplied } from '../changes/kept';
import { type ReviewEntry, inObject } from '../changes/review-entry';
import { reviewMetadata } from '../manifests/metadata';
import type { ObjectChange } from '../manifests/object-changes';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

const COMPARE_WITH_LIVE = `${manualPage('guides/cluster-dns.md')}#review-a-change`;
const WAY_OUT_OF_REMOVAL = `keep it in the manifests, or follow ${HAND_OVER_STEPS} and accept this hazard`;
const RISKS = {
  changed:
    'this affects the DNS lookups of every pod in the cluster; check that it undoes no change that someone else made',
  added: `this replaces what the cluster has now, which the old manifests do not show; compare it with the live ConfigMap as described in ${COMPARE_WITH_LIVE}`,
  onlyLive: 'the key is only in the cluster; the apply deletes it if the same field manager wrote it',
};
/** The annotations with which our patch keeps GitOps tools and Helm from deleting the ConfigMap. */
const PROTECTING = [...Object.keys(OUTLIVES_APP), 'kustomize.toolkit.fluxcd.io/ssa'];

/** Reports the changes of the ConfigMaps that configure CoreDNS and NodeLocal DNSCache. */
export function reportClusterDns(renderings: Renderings, results: Results): void {
  reportForeignDnsKeys(renderings, results);
  reportRemovedSettings(renderings, results);
  const changes = renderings.objectChanges.filter(({ old, next }) => isDnsConfig(old) || isDnsConfig(next));
  if (changes.length === 0) return;
  const { appliedBy } = renderings.settings;
  const addresses = new ServedAddresses(renderings);
  for (const change of changes) {
    const { old, next } = change;
    // A ConfigMap that is only in the cluster was fetched with the others, and is no part of these manifests.
    if (next === undefined && !isLive(old)) results.add(old, ofWholeObject(dnsRemoved(old, appliedBy)));
    if (next !== undefined) {
      const ofOthers = keysOfOthers(change, appliedBy);
      const isRejected =
        results.newErrors.of(next).length > 0 ||
        reportRejected(change, results) ||
        reportLiveConflicts(change, renderings, results);
      if (old !== undefined && isParsedCompletely(next)) reportRemovedBlocks(change, ofOthers, addresses, results);
      reviewKeys(change, ofOthers, isRejected, appliedBy, results);
      results.addReviewEntries(next, reviewOtherFields(change, renderings));
      results.markReviewed(next);
    }
    results.markReported(next ?? old);
  }
}

/** The keys that `reportForeignDnsKeys` has judged. */
function keysOfOthers(change: ObjectChange, appliedBy: AppliedBy | undefined): ReadonlySet<string> {
  const judged = foreignKeys(change, appliedBy).filter(
    ({ fate }) => fate !== 'unknown' || hasPatchAnnotations(change.next),
  );
  return new Set(judged.map(({ key }) => key));
}

/** Reports the removal of an object from which OpenShift or RKE2 generates the Corefile. */
function reportRemovedSettings({ objectChanges, settings }: Renderings, results: Results): void {
  for (const { old, next } of objectChanges) {
    if (next !== undefined || isLive(old) || !(isDnsOperator(old) || isDnsChartConfig(old))) continue;
    const pruning = isKept(old, settings.appliedBy) ? 'deleting it despite its annotations' : 'pruning it';
    const message = `the ${old.kind} that configures the cluster's DNS is removed from the manifests: ${pruning} loses all its settings; ${WAY_OUT_OF_REMOVAL}`;
    results.add(old, ofWholeObject(hazard('diff-dns-removed', message)));
    results.markReported(old);
  }
}

/** The effect of removing a ConfigMap of the cluster's DNS from the manifests. */
export function dnsRemoved(old: Json, appliedBy: AppliedBy | undefined): Classification {
  const message =
    `the ConfigMap of the cluster's DNS is removed from the manifests: ${effectOfRemoval(old, appliedBy)}; ` +
    WAY_OUT_OF_REMOVAL;
  return hazard('diff-dns-removed', message);
}

function effectOfRemoval(old: Json, appliedBy: AppliedBy | undefined): string {
  const outcome = Object.hasOwn(map(old.data), 'Corefile')
    ? 'takes the Corefile from the DNS pods, so lookups fail once they are replaced'
    : 'deletes all its keys, including those that others have added';
  if (appliedBy === 'helm') return `deleting it ${outcome}; ${HELM_CONDITION}, so first run: ${keepCommand(old)}`;
  if (!isKept(old, appliedBy)) return `pruning it ${outcome}`;
  const underOthers =
    isKept(old, 'argo-cd') || isKept(old, 'flux')
      ? `its annotations protect it from Argo CD or Flux, but deleting or pruning it with kubectl ${outcome}`
      : `pruning it ${outcome}`;
  return appliedBy === undefined ? `${underOthers}; ${HELM_CONDITION}` : underOthers;
}

/** Reports a Corefile that CoreDNS rejects where `check` finds no new error, as under a name that it does not know. */
function reportRejected({ old, next }: ObjectChange, results: Results): boolean {
  const [before, after] = [old, next].map((object) => text(object?.data?.Corefile));
  const known = new Set(before === undefined ? [] : problemsOf(parse(before)).map(({ message }) => message));
  const problem = after && problemsOf(parse(after)).find(({ message }) => !known.has(message));
  if (!problem) return false;
  const path = ['data', 'Corefile'];
  const message = `CoreDNS rejects line ${problem.line} of the Corefile, so DNS stops when its pods restart: ${problem.message}`;
  results.add(next, {
    ...ofWholeObject(hazard('diff-dns-invalid', message)),
    ...{ path, before: path, identity: { what: 'Corefile' } },
  });
  return true;
}

function problemsOf(file: Corefile): Array<{ readonly line: number; readonly message: string }> {
  if (file.errors.length > 0) return [...file.errors];
  return startProblems(file).map(({ token, message }) => ({ line: token.line, message }));
}

function reportRemovedBlocks(
  change: ObjectChange,
  ofOthers: ReadonlySet<string>,
  served: ServedAddresses,
  results: Results,
): void {
  const { old, next, newStored } = change;
  for (const key of Object.keys(map(old.data)).filter((each) => !ofOthers.has(each))) {
    const isLeftOut = map(newStored.data)[key] === undefined;
    if (isLeftOut && mayBelongToOthers(old)) continue;
    if (isSame(old.data[key], map(newStored.data)[key])) continue;
    const remaining = new Set(blocksIn(next, key).map(wordsOf));
    for (const block of blocksIn(old, key)) {
      const lost = block.keys.map((each) => each.text).filter((address) => served.isLost(old, address));
      if (lost.length === 0 || isEditOfOwnBlock(block, lost, remaining) || isWidened(block, lost, next)) continue;
      const message =
        `the server block for ${lost.join(', ')} is removed, so another block now answers for these names, or none does; ` +
        `put it back, and if the Corefile was made from a saved file, fetch that again as described in ${COMPARE_WITH_LIVE}`;
      const path = isLeftOut ? ['data'] : ['data', key];
      const identity = { what: key, values: lost.map(keyAddress) };
      results.add(next, { ...ofWholeObject(hazard('diff-dns-block-removed', message)), path, before: path, identity });
    }
  }
}

/** After a syntax error or an unpaired brace, the following blocks would only seem to be removed. */
function isParsedCompletely(configMap: Json): boolean {
  const files = Object.keys(map(configMap.data)).flatMap((key) => fileIn(configMap, key) ?? []);
  return files.every(({ errors, warnings }) => errors.length + warnings.length === 0);
}

/** An apply leaves the keys of other field managers in a live ConfigMap. Only a client-side apply records which are its own. */
function mayBelongToOthers(old: Json): boolean {
  return isLive(old) && lastApplied(old) === undefined;
}

/** Whether only Services leave the server block that our patch adds to `coredns-custom`. The main block then answers for them. */
function isEditOfOwnBlock(block: ServerBlock, lost: readonly string[], remaining: ReadonlySet<string>): boolean {
  return (
    directives(block, 'kubernetes').length > 0 &&
    lost.every((address) => isZoneOfServices(keyZone(address))) &&
    remaining.has(wordsOf(block))
  );
}

/** Whether a block of our patch for single Services gives way to the one for all Services. */
function isWidened(block: ServerBlock, lost: readonly string[], configMap: Json): boolean {
  const own = block.directives.map(({ name }) => name.text);
  if (!own.includes('kubernetes')) return false;
  const successors = Object.keys(map(configMap.data))
    .flatMap((key) => blocksIn(configMap, key))
    .filter((each) => own.every((plugin) => directives(each, plugin).length > 0));
  const zones = successors.flatMap(blockZones).filter((zone) => zone.startsWith('svc.'));
  return lost.every((address) => zones.some((zone) => covers(zone, keyZone(address))));
}

/** The content of a server block, without its zones. */
function wordsOf(block: ServerBlock): string {
  return JSON.stringify(block.directives.flatMap(({ tokens }) => tokens.map((token) => token.text)));
}

function blocksIn(configMap: Json, key: string): readonly ServerBlock[] {
  return fileIn(configMap, key)?.blocks ?? [];
}

/** The parsed value of a key; undefined unless the key holds server blocks. */
function fileIn(configMap: Json, key: string): Corefile | undefined {
  const source = text(map(configMap.data)[key]);
  const role = corefileRole(configMap, key);
  return source === undefined || role === undefined || role === 'override' ? undefined : parse(source);
}

/** Counts the server blocks for each zone and port. A block may move to another key, or to `coredns-custom`. */
class ServedAddresses {
  private readonly gains = new Map<string, number>();

  constructor({ paired }: Renderings) {
    for (const { old, next } of paired.others) {
      // What is only in the cluster stays there.
      if (isDnsConfig(old) && !(next === undefined && isLive(old))) this.count(old, -1);
      if (isDnsConfig(next)) this.count(next, 1);
    }
  }

  isLost(configMap: Json, address: string): boolean {
    return this.gains.get(idOf(configMap, address))! < 0;
  }

  private count(configMap: Json, change: number): void {
    const blocks = Object.keys(map(configMap.data)).flatMap((key) => blocksIn(configMap, key));
    for (const id of blocks.flatMap(({ keys }) => keys.map((key) => idOf(configMap, key.text)))) {
      this.gains.set(id, (this.gains.get(id) ?? 0) + change);
    }
  }
}

function idOf(configMap: Json, address: string): string {
  return `${isNodeCache(configMap)} ${keyAddress(address)}`;
}

function reviewKeys(
  change: ObjectChange,
  ofOthers: ReadonlySet<string>,
  isRejected: boolean,
  appliedBy: AppliedBy | undefined,
  results: Results,
): void {
  const { old, next, newStored } = change;
  const [before, after] = [map(old?.data), map(newStored.data)];
  const riskOfAdding = appliedBy === undefined ? `${RISKS.added}; in a rollback, ${HELM_CONDITION}` : RISKS.added;
  for (const key of changedKeys(before, after).filter((each) => !ofOthers.has(each))) {
    const [from, to] = [text(before[key]), text(after[key])];
    const path = ['data', key];
    const isCorefile = corefileRole(next, key) !== undefined;
    if (isCorefile && !isRejected && from && to && differOnlyInOwnCacheLines(parse(from), parse(to))) {
      const verdict = none('diff-dns-cache', 'only comments, spacing or the caching of names in the cluster change');
      results.add(next, { ...verdict, path, before: path, from, to });
      continue;
    }
    const place = { object: to === undefined ? old : next, path };
    const what = from === undefined ? 'is added' : to === undefined ? 'is removed' : 'changes';
    const isOnlyLive = to === undefined && mayBelongToOthers(old);
    const risk = old === undefined ? riskOfAdding : isOnlyLive ? RISKS.onlyLive : RISKS.changed;
    // The braces of a rejected Corefile may be what is wrong with it, so they are shown.
    const file = isCorefile ? (isRejected ? 'settings' : 'corefile') : fileKindOf(place, to ?? from ?? '');
    const field = itemIn(objectField(next), 'key', key);
    results.addReviewEntries(next, [
      { topic: 'network', field, message: `${what}; ${risk}`, risk, values: { from, to, place, file } },
    ]);
  }
}

function reviewOtherFields(
  { next, oldStored, newStored }: ObjectChange,
  { selectedLabels }: Renderings,
): ReviewEntry[] {
  if (oldStored === undefined) return [];
  const owner = objectField(next);
  const annotations = { ...map(oldStored.metadata.annotations) };
  // Adding our annotations only protects the ConfigMap.
  for (const key of PROTECTING.filter((each) => annotations[each] === undefined)) {
    if (newStored.metadata.annotations?.[key] !== undefined) annotations[key] = newStored.metadata.annotations[key];
  }
  const from = { ...oldStored.metadata, annotations };
  const metadata = reviewMetadata({ kind: 'ConfigMap', owner, from, to: newStored.metadata }, selectedLabels);
  const others = ['binaryData', 'immutable'].filter((field) => !isSame(oldStored[field], newStored[field]));
  return [
    ...inObject(next, metadata),
    ...others.map((field): ReviewEntry => ({
      topic: 'network',
      field: fieldIn(owner, field),
      message: `changes; ${RISKS.changed}`,
    })),
  ];
}
