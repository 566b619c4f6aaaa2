// Builds the changed kustomizations that another one includes, because they may also be deployed by themselves.
import { dirname, resolve } from 'path';
import type { Builder } from './builder';
import { type Both, type DiffSide, changedFilesOf, kustomizationsOf } from './changed-files';
import { isNotBuiltReason } from '../../check/engine/kustomize/builds';
import { type Kustomization, linksFrom, reachedFrom } from '../../check/engine/kustomize/kustomization';
import type { IncludedPair } from '../../diff/builds/hidden-changes';
import { fileLocator, repositoryOf } from '../../io/project-path';
import { append } from '../../model/values/collections';

const FOLDER_OF_BASES = /(^|[\\/])(base|bases|common|components)([\\/]|$)/;

/** The new version of a changed kustomization that nothing includes, or that Flux or Argo CD applies. */
export interface Overlay {
  readonly top: Kustomization;
  readonly isBuilt: boolean;
}

interface Included {
  readonly versions: Both<Kustomization>;
  readonly overlays: readonly Overlay[];
  readonly isBase: boolean;
}

export async function buildIncluded(
  overlays: readonly Overlay[],
  sides: Both<DiffSide>,
  builder: Builder,
): Promise<IncludedPair[]> {
  const needed = includedBy(overlays, sides).filter((each) => needsOwnBuild(each, sides));
  const outcomes = await builder.build(
    needed.flatMap(({ versions }) => sides.map(({ tree }, i) => ({ top: versions[i], tree }))),
  );
  return needed.flatMap((included, index) => {
    const [old, next] = sides.map(({ texts }, i) => {
      const outcome = outcomes[2 * index + i];
      return outcome === 'skipped' || isNotBuiltReason(outcome)
        ? undefined
        : texts.builds().groupOf(included.versions[i], outcome);
    });
    // What cannot be built alone is not deployed alone.
    if (old === undefined || next === undefined) return [];
    return { old, next, isBase: included.isBase, overlays: included.overlays.map(({ top }) => top.folder) };
  });
}

/** The kustomizations that are in the input of both sides, and that only these overlays have built so far. */
function includedBy(overlays: readonly Overlay[], sides: Both<DiffSide>): Included[] {
  const overlaysOf = new Map<Kustomization, Overlay[]>();
  for (const overlay of overlays) {
    const parts = linksFrom(overlay.top).flatMap(
      ({ role, kustomization }) => (role === 'resource' && kustomization) || [],
    );
    for (const part of new Set(parts)) append(overlaysOf, part, overlay);
  }
  for (const top of sides[1].texts.builds().kustomizations.tops) overlaysOf.delete(top);
  const [old, next] = kustomizationsOf(sides);
  return [...next].flatMap(([key, to]): Included[] => {
    const including = overlaysOf.get(to);
    if (including === undefined || !old.has(key)) return [];
    const isBase = isInFolderOfBases(to, key) || hasOnlyOverlaysApplied(to, including, sides[1]);
    return [{ versions: [old.get(key)!, to], overlays: including, isBase }];
  });
}

/** The directories above a repository, or above the input, have names that say nothing about it. */
function isInFolderOfBases({ source }: Kustomization, pathInInput: string): boolean {
  if (FOLDER_OF_BASES.test(fileLocator()(source.file).inProject)) return true;
  return repositoryOf(dirname(resolve(source.file))) === undefined && FOLDER_OF_BASES.test(pathInInput);
}

function hasOnlyOverlaysApplied(included: Kustomization, overlays: readonly Overlay[], { texts }: DiffSide): boolean {
  const { kustomizations } = texts.builds();
  const isApplied = (each: Kustomization): boolean =>
    kustomizations.isApplied(each) || kustomizations.isIncludedByFlux(each);
  return !isApplied(included) && overlays.some(({ top }) => isApplied(top));
}

/** A base is only listed for review, which the files of an overlay that was not built are anyway. */
function needsOwnBuild({ versions, overlays, isBase }: Included, sides: Both<DiffSide>): boolean {
  if (isBase && !overlays.some(({ isBuilt }) => isBuilt)) return false;
  return changedFilesOf(versions, sides, isBase ? withComponents : reachedFrom).length > 0;
}

/** A kustomization with its components and the directories of its plugins, which are never built alone. */
function withComponents(kustomization: Kustomization): Kustomization[] {
  const parts = kustomization.links.flatMap(({ role, kustomization: part }) => (role !== 'resource' && part) || []);
  return [kustomization, ...reachedFrom(...parts)];
}
