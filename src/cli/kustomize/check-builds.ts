// Builds the kustomizations for `check`, and decides for which of them a failed build is an error.
import { dirname, join, resolve } from 'path';
import type { Builder } from './builder';
import type { DiskTree } from './disk-tree';
import type { Settings, Texts } from '../../check/engine';
import { decryptionOf } from '../../check/engine/input/unrendered-files';
import type { Use } from '../../check/engine/kustomize/applied-folders';
import { type Outcome, isNotBuiltReason } from '../../check/engine/kustomize/builds';
import { foldersAbove } from '../../check/engine/kustomize/file-tree';
import {
  FILE_NAMES,
  type Kustomization,
  generatedNamesOf,
  linksFrom,
  missingEntriesIn,
  reachedFrom,
  resourceFilesOf,
} from '../../check/engine/kustomize/kustomization';
import { type Fault, type NotBuiltReason, obstacleCausesIn } from '../../check/engine/kustomize/not-built';
import { acceptsDirectory } from '../../check/engine/kustomize/references';
import { mayBeEmpty } from '../../check/engine/kustomize/tools';
import { NONE_ALLOWED, allowedBy } from '../../check/engine/settings/allow-unbuilt';
import { isWithin } from '../../io/files';
import { repositoryOf } from '../../io/project-path';
import { type Json, list, text } from '../../model/values/json';
import { GitRepository } from '../git/git-repository';
import { attempt } from '../process/attempt';

/** A value that SOPS has encrypted, or the pointer that Git LFS leaves in the place of a file. */
const STAND_IN = /ENC\[AES256_GCM,|^version https:\/\/git-lfs\./;
/** The faults that the real content of such a file may cure. */
const OF_CONTENT = ['generator', 'syntax', 'no-name', 'unreadable-patch', 'patch-target', 'replacement', 'other'];

export async function buildKustomizations(
  texts: Texts,
  paths: readonly string[],
  builder: Builder,
  settings: Settings,
): Promise<void> {
  const tree = builder.diskTree(paths);
  const builds = texts.builds(tree);
  const { kustomizations } = builds;
  if (kustomizations.tops.length === 0) return;
  const build = async (tops: readonly Kustomization[]): Promise<Map<Kustomization, Outcome>> => {
    const jobs = tops.map((top) => ({ top, tree, mayBeEmpty: mayBeEmpty(top, kustomizations, settings.appliedBy) }));
    return new Map((await builder.build(jobs)).map((outcome, i) => [tops[i], outcome]));
  };
  const outcomes = await build(kustomizations.tops);
  for (const [top, outcome] of outcomes) builds.record(top, outcome);

  // A directory that the user has passed may be the base of an overlay that was not built.
  const passed = new Set(paths.map((path) => tree.locate(path)));
  const built = new Set(reachedFrom(...kustomizations.tops.filter((top) => !isNotBuiltReason(outcomes.get(top)))));
  const untried = kustomizations.inInput.filter(
    (each) => passed.has(each.path) && !outcomes.has(each) && !built.has(each),
  );
  const included = texts.loaded.flatMap(({ object }) => directoriesIncludedBy(object));
  for (const [top, outcome] of [...outcomes, ...(await build(untried))]) {
    if (!isNotBuiltReason(outcome) || !mustBuildAlone(kustomizations.usesOf(top), passed.has(top.path), outcome)) {
      continue;
    }
    if (needsOtherRepository(top, included)) continue;
    if (isOwnFault(top, outcome, tree) && !isAllowed(top, settings)) builds.reject(top, outcome);
  }
}

/** Any other kustomization may be a leftover, or a base that only builds inside an overlay. */
function mustBuildAlone(uses: readonly Use[], isPassed: boolean, { fault }: NotBuiltReason): boolean {
  if (uses.length === 0) return isPassed;
  // A component that the tool adds may have the target of a patch, but it cannot supply a missing file.
  return uses.some(
    ({ tool, components }) => tool !== 'plugin' && (components.length === 0 || fault?.kind === 'missing'),
  );
}

/**
 * The directories into which Flux copies other repositories, as an alternative to submodules.
 *
 * @see github.com/fluxcd/source-controller api/v1/gitrepository_types.go (GitRepositoryInclude)
 */
function directoriesIncludedBy({ kind, spec }: Json): string[] {
  if (kind !== 'GitRepository') return [];
  return list(spec?.include).flatMap((each) => text(each?.toPath) || text(each?.repository?.name) || []);
}

/** The input may be a copy of a repository, so any directory above the kustomization may be its root. */
function needsOtherRepository(top: Kustomization, included: readonly string[]): boolean {
  const directories = foldersAbove(join(top.path, FILE_NAMES[0])).flatMap((root) =>
    included.map((each) => join(root, each)),
  );
  const missing = missingEntriesIn(top).map(({ owner, written }) => resolve(owner.path, written));
  return missing.some((path) => directories.some((directory) => isWithin(directory, path)));
}

/** Whether the build would also fail where it is deployed, which may have files and programs that are not here. */
function isOwnFault(top: Kustomization, { fault }: NotBuiltReason, tree: DiskTree): boolean {
  if (fault === undefined || isOnlyEmpty(top, fault)) return false;
  const ofFault = fault.kind === 'syntax' ? 'unknown-files' : 'several-files';
  if (obstacleCausesIn(top, false).some((cause) => cause !== ofFault)) return false;
  const files = linksFrom(top).flatMap(({ path, file }) => (file === undefined ? [] : path!));
  if (OF_CONTENT.includes(fault.kind) && files.some((path) => lacksRealContent(tree.bytes(path)))) return false;
  const missing = missingEntriesIn(top).flatMap(({ owner, role, written }) => {
    const path = resolve(owner.path, written);
    return acceptsDirectory(role) ? [path, join(path, FILE_NAMES[0])] : path;
  });
  const needsIgnored = mayHold([...files, ...missing], (git, paths) => git.wouldIgnoreAny(paths));
  return !needsIgnored && !mayHold(missing, (git, paths) => git.leavesOutAny(paths));
}

/** An overlay of an empty base is empty too, unless it has other parts that the base keeps from being applied. */
function isOnlyEmpty(top: Kustomization, { kind }: Fault): boolean {
  if (kind !== 'empty' && kind !== 'empty-base') return false;
  const hasObjects = resourceFilesOf(top).length > 0 || reachedFrom(top).flatMap(generatedNamesOf).length > 0;
  return !hasObjects;
}

function lacksRealContent(bytes: Buffer | undefined): boolean {
  const content = bytes?.toString('latin1');
  return content === undefined || decryptionOf(content) !== undefined || STAND_IN.test(content);
}

/** Asks each repository about its paths. If Git cannot answer, there is no proof of the contrary. */
function mayHold(paths: readonly string[], ask: (git: GitRepository, paths: string[]) => boolean | undefined): boolean {
  return [...Map.groupBy(paths, (path) => repositoryOf(dirname(path)))].some(
    ([root, own]) => root !== undefined && attempt(() => ask(GitRepository.at(root), own)).value !== false,
  );
}

function isAllowed({ folder }: Kustomization, { allowUnbuilt = NONE_ALLOWED, pathsOf }: Settings): boolean {
  return allowedBy(allowUnbuilt)({ paths: pathsOf?.(folder) ?? [folder], causes: ['failed'] });
}
