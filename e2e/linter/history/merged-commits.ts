// Commits that were merged in public GitOps repositories. A language model has read and labelled them; no cluster ran.
import { readFileSync } from 'fs';
import { join } from 'path';
import type { Repository } from './repositories';

/**
 * `everyday` commits were drawn at random, and `targeted` ones were chosen because they change Jobs or move objects. The
 * owners later took back the `regretted` ones with a `repair`.
 */
export const SAMPLES = ['everyday', 'targeted', 'regretted', 'repair'] as const;

export interface MergedCommit {
  readonly sample: (typeof SAMPLES)[number];
  readonly commit: string;
  /** The smallest directory of an application that has the change. */
  readonly path: string;
  /**
   * How the verdict of release 0.9.0 was judged. A stop was `right`, `needless` or `wrong`, and an everyday or targeted
   * commit that passed has no label. Never change a label, because it is what later releases are measured against.
   */
  readonly label?: string;
  /** The reason for the label, or what a regretted commit broke. */
  readonly reason?: string;
}

export interface GitOpsRepository extends Repository {
  readonly commits: readonly MergedCommit[];
}

export const GITOPS_REPOSITORIES: readonly GitOpsRepository[] = JSON.parse(
  readFileSync(join(__dirname, 'labels.json'), 'utf8'),
);
