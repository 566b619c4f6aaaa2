import { compareCopies } from './compare-copies';
import { type TextOptions, compareRenderings } from './compare-texts';
import type { Group } from '../../check/engine/input/groups';
import type { LoadedObject } from '../../check/engine/input/load';
import { type Applier, Appliers } from '../../check/engine/kustomize/appliers';
import { folderOf } from '../../check/engine/kustomize/file-tree';
import { shellPath } from '../../model/identity/shell-word';
import { identityOf } from '../../model/objects/object-set';
import { Secrets } from '../../model/secrets';
import type { Json } from '../../model/values/json';
import { ownersIn, pairOwners } from '../builds/applications';
import { claimsLostWithAppliers } from '../builds/applied-claims';
import { isSkipped, withBorrowedObjects } from '../builds/borrowed';
import { type GroupPair, pairGroups } from '../builds/group-pairs';
import { type IncludedPair, hiddenChanges, oldObjectsOf } from '../builds/hidden-changes';
import { merged, withMoreWorkloads } from '../builds/merged';
import { type RepairedFiles, withRepairedObjects } from '../builds/repaired-files';
import type { Side } from '../builds/side';
import { AcceptanceLog } from '../changes/acceptance';
import { LOST_IF_PRUNED } from '../gitops/no-longer-applied';
import { FluxForce } from '../manifests/flux-force';
import type { ComparedTexts } from '../reports/compared-texts';

export interface BuildOptions extends TextOptions {
  readonly repairedFiles?: RepairedFiles;
  readonly removedFiles?: () => readonly string[];
}

/** Compares each build, and the loose files, with the old version. */
export function compareBuilds(
  before: Side,
  after: Side,
  { repairedFiles = new Map(), removedFiles = () => [], ...options }: BuildOptions,
  included: readonly IncludedPair[] = [],
): ComparedTexts {
  const pathOf = pathsIn(before, after);
  const newOwners = ownersIn(after);
  const owners = pairOwners(before, after, newOwners);
  const { pairs, repaired } = withRepairedObjects(pairGroups(before, after, owners), repairedFiles, pathOf);
  const uncompared = repaired.map(({ object }) => object);
  const claimsOfAppliers = claimsLostWithAppliers(owners, pairs, newOwners, removedFiles);
  const compared = comparePairs(
    { before, after, pairs, included, pathOf },
    { ...options, claimsOfAppliers, repaired: new Set(uncompared) },
  );
  return withMoreWorkloads(compared, uncompared, -1);
}

interface PairedSides {
  readonly before: Side;
  readonly after: Side;
  readonly pairs: readonly GroupPair[];
  readonly included: readonly IncludedPair[];
  readonly pathOf: (loaded: LoadedObject) => string;
}

/** Returns the path of the file of an old or a new object, in a spelling that is the same on both sides. */
function pathsIn(before: Side, after: Side): PairedSides['pathOf'] {
  const newObjects = new Set(after.groups.flatMap(({ objects }) => objects));
  return (loaded) => (newObjects.has(loaded) ? after : before).keyOf(loaded.source.file).replaceAll('\\', '/');
}

function comparePairs(sides: PairedSides, options: TextOptions): ComparedTexts {
  const { before, after, pairs, included, pathOf } = sides;
  const [only] = pairs;
  const flux = new FluxForce(
    after.groups.flatMap((group) => group.objects),
    after.folders,
    before.groups.flatMap((group) => group.objects),
  );
  const appliers = new Appliers(after.groups, after.folders);
  const unlistedFiles = new Set(before.groups.flatMap(unlistedFilesOf));
  const oldAppliers = new Appliers(before.groups, before.folders);
  const appliedObjects = new Map([
    ...appliedAmong(before.groups, oldAppliers),
    ...appliedAmong(after.groups, appliers),
  ]);
  const howApplied = (group: Group) => ({
    forcedAt: flux.in(group),
    applierAt: appliers.in(group),
    appliedObjects,
    unlistedFiles,
  });
  const comparePair = ({ group, old, next }: GroupPair, shared: TextOptions): ComparedTexts =>
    group.top === undefined
      ? compareCopies({ old, next, pathOf }, { ...shared, ...howApplied(group) })
      : compareRenderings({ loaded: old }, { loaded: next }, { ...shared, ...howApplied(group) });
  if (pairs.length === 1 && only.group.top === undefined) return comparePair(only, options);

  const alone = included.map(({ old, next }) => ({ old: old.objects, next: next.objects }));
  const objects = [...pairs, ...alone].flatMap(({ old, next }) => [...old, ...next]).map(({ object }) => object);
  const common = {
    ...options,
    secrets: new Secrets(objects, options.shippedScripts),
    acceptances: new AcceptanceLog(options.settings?.acceptedHazards),
  };
  const losingClaims = pairs.filter(isSkipped).flatMap((pair) => withOnly(pair, options.claimsOfAppliers!));
  const builds = [...withBorrowedObjects(pairs.filter((pair) => !isSkipped(pair))), ...losingClaims].map((pair) => ({
    build: pair.group.top?.folder,
    compared: comparePair(pair, common),
  }));
  const comparedAlone = included.map((pair) => ({
    build: pair.next.folder!,
    overlays: pair.overlays,
    isBase: pair.isBase,
    compared: compareRenderings(
      { loaded: oldObjectsOf(pair, pairs) },
      { loaded: pair.next.objects },
      { ...common, ...howApplied(pair.next) },
    ),
  }));
  const result = merged([...builds, ...hiddenChanges(comparedAlone, builds)]);
  const unchanged = pairs.filter(isSkipped).flatMap(({ next }) => next.map(({ object }) => object));
  return {
    ...withMoreWorkloads(result, unchanged),
    notices: [...result.notices, ...common.acceptances.notices(), ...aboutSteps(result)],
    ...(options.settings?.hideValues && { hidesValues: true }),
  };
}

/** The part of an unchanged kustomization that must be compared all the same; none if it has none of the objects. */
function withOnly(pair: GroupPair, objects: ReadonlyMap<Json, unknown>): GroupPair[] {
  const next = pair.next.filter(({ object }) => objects.has(object));
  const identities = new Set(next.map(({ object }) => identityOf(object)));
  const old = pair.old.filter(({ object }) => identities.has(identityOf(object)));
  return next.length === 0 ? [] : [{ ...pair, old, next }];
}

/** The objects with data that Flux or Argo CD applies. Each is looked up in its own group, from which it may move. */
function appliedAmong(groups: readonly Group[], appliers: Appliers): Array<[Json, Applier['tool']]> {
  return groups.flatMap((group) =>
    group.objects.flatMap(({ object, source }): Array<[Json, Applier['tool']]> => {
      const applier = LOST_IF_PRUNED.has(object?.kind) ? appliers.in(group)(source.file) : undefined;
      return applier === undefined ? [] : [[object, applier.tool]];
    }),
  );
}

function unlistedFilesOf({ kind, folder, sources = [] }: Group): string[] {
  return kind === 'unlisted' ? sources.map(({ file }) => file).filter((file) => folderOf(file) === folder) : [];
}

function aboutSteps({ procedures }: ComparedTexts): string[] {
  const builds = new Set(procedures.flatMap(({ builds: own = [] }) => own));
  if (builds.size === 0) return [];
  const directory = builds.size === 1 ? shellPath([...builds][0]) : 'DIRECTORY';
  return [
    `the manual steps need the new manifests in a file called NEW; write it with kustomize build ${directory} > NEW`,
  ];
}
