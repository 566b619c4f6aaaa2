import { APP_NAME, CONFIG_HASH_ANNOTATION, JOB_OF_LABEL } from '../../model/identity/labels';
import { type Json, map } from '../../model/values/json';
import type { ImmutableChange } from '../apply/immutable-change';
import { immutableChanges } from '../apply/immutable-fields';
import { describedField, formatField } from '../changes/field';
import { fieldAt } from '../changes/field-name';
import { nameOf } from '../changes/object-names';
import { listed } from '../changes/review-entry';
import type { Renderings } from '../manifests/renderings';
import type { Sets } from '../manifests/sets';
import type { Results } from '../results/results';

const MOST_REASONS = 3;
const RISK = 'check that it is safe to run on the data that the server has now';
const OF_NEW_JOB =
  'is new, and runs once; check what it does to the cluster, because it may remove members or their data, which a revert does not undo';

/**
 * Lists the Jobs of `addJob()` that run again, and new ones that may change the members of a cluster. Such a Job gets
 * another name whenever its pod template changes.
 */
export function reviewAddedJobs(renderings: Renderings, results: Results): void {
  const { paired, before, after, minor } = renderings;
  const oldJobs = Map.groupBy(
    paired.others.flatMap(({ old }) => (isAddedJob(old) ? old : [])),
    (job) => keyOf(job, before),
  );
  const addEntry = (job: Json, message: string): void => {
    const field = describedField(`Job ${nameOf(job)}`);
    const location = { object: job, path: [] };
    results.addReviewEntries(setOf(job, after) ?? job, [{ topic: 'command', field, message, location }]);
    results.markReported(job);
  };
  for (const { old: namesake, next } of paired.others) {
    if (!isAddedJob(next)) continue;
    const earlier = oldJobs.get(keyOf(next, after)) ?? [];
    // A cluster may still have the Jobs of several earlier releases.
    const old = namesake ?? newestOf(earlier);
    if (old === undefined) {
      const isUnlisted = !renderings.isUnfetched('Job') && !results.isMentioned(next);
      if (isUnlisted && isOfRunningCluster(next, renderings)) addEntry(next, OF_NEW_JOB);
      continue;
    }
    const changes = immutableChanges({ old, next }, minor);
    if (old === namesake && changes.length === 0) continue;
    const reasons = [...new Set(changes.map((change) => reasonFor(change, old, next)))];
    const reason = reasons.length === 0 ? 'its name changes' : listed(reasons, MOST_REASONS);
    addEntry(next, `runs again, because ${reason}; ${RISK}`);
    results.markReported(old);
  }
}

function setOf(job: Json, side: Sets): Json | undefined {
  return side.original(side.all.find('StatefulSet', side.namespaceOf(job), podLabelsOf(job)[JOB_OF_LABEL]));
}

/** Whether a Job belongs to a StatefulSet that already exists, and whose pods hold shards or form a quorum. */
function isOfRunningCluster(job: Json, renderings: Renderings): boolean {
  const set = setOf(job, renderings.after);
  if (set === undefined || renderings.predecessorOf(set) === undefined) return false;
  const { copies, quorum } = renderings.after.viewOf(set);
  return copies !== undefined || quorum;
}

function isAddedJob(object: Json | undefined): boolean {
  return object?.kind === 'Job' && JOB_OF_LABEL in podLabelsOf(object);
}

function podLabelsOf(job: Json): Json {
  return map(job.spec?.template?.metadata?.labels);
}

/** The label holds the Job's name without its hash. */
function keyOf(job: Json, side: Sets): string {
  return `${side.namespaceOf(job)}/${podLabelsOf(job)[APP_NAME]}`;
}

function newestOf(jobs: readonly Json[]): Json | undefined {
  const createdAt = (job: Json): string => String(job.metadata.creationTimestamp ?? '');
  return [...jobs].sort((a, b) => createdAt(a).localeCompare(createdAt(b))).at(-1);
}

/** Names a changed field without its values, which may be secret. */
function reasonFor({ path, before = path, to }: ImmutableChange, old: Json, next: Json): string {
  if (path.at(-1) === CONFIG_HASH_ANNOTATION) return 'a ConfigMap that it reads changes';
  const place = to === undefined ? { object: old, path: before } : { object: next, path };
  const { container, item, path: [first] = [] } = fieldAt(place);
  const field = formatField(item === undefined ? { path: first === undefined ? [] : [first] } : { item });
  const ofContainer = container && formatField({ container });
  return `${[field, ofContainer].filter(Boolean).join(' of ')} changes`;
}
