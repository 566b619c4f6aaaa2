// Teams keep the inputs of their generators out of Git, so a fresh checkout does not build.
import { join, resolve } from 'path';
import { type Kustomization, missingEntriesIn } from '../../check/engine/kustomize/kustomization';
import type { NotBuiltReason } from '../../check/engine/kustomize/not-built';
import { isData } from '../../check/engine/kustomize/references';
import { listed } from '../../check/reports/report';
import { repositoryOf } from '../../io/project-path';
import { GitRepository } from '../git/git-repository';
import { attempt } from '../process/attempt';

const MOST_NAMES = 20;
const CREATE_THEM =
  'create each ignored file before you run this command; an empty one is usually enough, but never apply a build that uses it';

/** Explains a failed build, if all that it misses are inputs of generators that Git ignores. */
export function explainIgnoredInputs(top: Kustomization): Pick<NotBuiltReason, 'reason' | 'fix'> | undefined {
  const missing = missingEntriesIn(top);
  const areIgnored = missing.every(({ role, owner, written }) => isData(role) && isIgnored(owner.path, written));
  if (missing.length === 0 || !areIgnored) return undefined;
  const files = [...new Set(missing.map(({ owner, written }) => join(owner.folder, written)))];
  const reason = `the build needs ${listed(files, MOST_NAMES)}, which Git ignores and this checkout does not have`;
  return { reason, fix: CREATE_THEM };
}

/** People write passwords in the place of a path by mistake. So a pattern that would ignore any word does not count. */
function isIgnored(directory: string, written: string): boolean {
  const root = repositoryOf(directory);
  if (root === undefined || !/^[\w./-]+$/.test(written)) return false;
  const ignores = (path: string): boolean | undefined =>
    attempt(() => GitRepository.at(root).wouldIgnoreAny([resolve(directory, path)])).value;
  return ignores(written) === true && ignores('any-other-word') === false;
}
