// The rules about pods read StatefulSets. To check a Job of `addJob()`, they get a StatefulSet with its pod template.
import type { Judged } from './collector';
import { acknowledged } from '../../model/objects/acknowledged';
import type { ObjectSet } from '../../model/objects/object-set';
import { type AddedJob, addedJobsOf } from '../../model/objects/ordering/added-jobs';
import { type Json, valueAt } from '../../model/values/json';
import { mapParts } from '../../text/message';
import { messageFields, messageOf } from '../details';
import { type Rule, isConstraint } from '../rule';

/** The relations that decide whether any pod can be created and started. */
const RELATIONS_FOR_JOBS: ReadonlySet<string> = new Set([
  'file-mount-nested',
  'image-capabilities',
  'image-user-supported',
  'init-command-permitted',
  'missing-value',
  'priority-from-class',
  'projected-sources-valid',
  'psa-baseline',
  'psa-restricted',
  'referenced-objects-exist',
  'resources-valid',
  'run-as-non-root',
  'run-as-user-known',
  'template-annotations-valid',
]);

/** The constraints on a pod template that hold only for the members of a StatefulSet. */
const ONLY_FOR_MEMBERS: ReadonlySet<string> = new Set([
  'restart-policy-always',
  'template-hostname-override',
  'template-node-name',
]);

type Check = (objects: readonly Json[], rules: readonly Rule[]) => Judged[];

/**
 * The findings about the pods of the Jobs of `addJob()`.
 *
 * @param ofSets the findings of the StatefulSets, so that a mistake that a Job inherits is reported only once
 */
export function findingsOfJobs(
  all: ObjectSet,
  rules: readonly Rule[],
  ofSets: readonly Judged[],
  check: Check,
): Judged[] {
  const jobs = new Map(addedJobsOf(all).map((job) => [standInFor(job), job]));
  if (jobs.size === 0) return [];
  const context = all.objects.filter((object) => object?.kind !== 'StatefulSet');
  // The same list of constraints as for the StatefulSets lets both runs share one validator.
  const rulesForJobs = rules.filter((rule) => isConstraint(rule) || RELATIONS_FOR_JOBS.has(rule.id));
  const reported = new Set(ofSets.filter(({ object, set }) => object === set?.object).map(mistakeOf));
  return check([...jobs.keys(), ...context], rulesForJobs)
    .filter((each) => jobs.has(each.object) && holdsForJobs(each))
    .map((each) => aboutJob(each, jobs.get(each.object)!))
    .filter((each) => !reported.has(mistakeOf(each)) && !isAcknowledgedBySet(each));
}

function standInFor({ pods }: AddedJob): Json {
  const selector = { matchLabels: pods.templateLabels };
  // Like a Job, and unlike OrderedReady, Parallel does not wait for a pod that fails.
  const spec = { serviceName: pods.name, podManagementPolicy: 'Parallel', selector, template: pods.spec.template };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: pods.object.metadata, spec };
}

function holdsForJobs({ path, finding }: Judged): boolean {
  return path[0] === 'spec' && path[1] === 'template' && !ONLY_FOR_MEMBERS.has(finding.ruleId);
}

function aboutJob(judged: Judged, { pods, set }: AddedJob): Judged {
  const { finding } = judged;
  const forJob = (words: string): string => words.replace(/\b(the|a) StatefulSet\b/g, '$1 Job');
  return {
    ...judged,
    object: pods.object,
    set,
    finding: {
      ...finding,
      ...messageFields(mapParts(messageOf(finding), forJob)),
      fix: forJob(finding.fix),
      apiVersion: 'batch/v1',
      kind: 'Job',
      subjects: { ...finding.subjects, isOfAddedJob: true },
    },
  };
}

/** Identifies a mistake within a workload, whether it is in the StatefulSet or in a Job. */
function mistakeOf({ finding, object, path, set }: Judged): string {
  const { namespace, ruleId, severity } = finding;
  return JSON.stringify([namespace, set?.name, ruleId, severity, path, valueAt(object, path)]);
}

function isAcknowledgedBySet({ finding, set }: Judged): boolean {
  return finding.acknowledgeable && set !== undefined && Boolean(acknowledged(set.object, finding.ruleId));
}
