import { ok } from 'assert';
import { text } from 'stream/consumers';
import { keepsNothing } from './core-dns';
import { isSettlingMember } from './lookup';
import { Context } from '../runner/context';

/** Seconds for a Job of several steps on a busy machine. */
const LIMIT = 420;
/** The name of a backup in the dry run. */
export const EXAMPLE_BACKUP = 'db-20270101T000000Z.sql.gz';
let started = 0;

export interface JobResult {
  readonly succeeded: boolean;
  /** The name of the container that failed. */
  readonly failedStep?: string;
  /** The logs of all containers that have finished. */
  readonly log: string;
}

/**
 * Runs the Job of a CronJob now, without retries, and waits for its end.
 *
 * @param edit changes the pod spec
 */
export async function runCronJob(
  context: Context,
  cronJob: string,
  edit = (pod: any): object => pod,
): Promise<JobResult> {
  const { client, namespace } = context;
  const name = `${cronJob}-${++started}`;
  context.step(`the Job ${name} in ${namespace}`);
  const owner = await client.get(context.path(`batch/v1/cronjobs/${cronJob}`));
  const { spec } = owner.spec.jobTemplate;
  // The Job must be deleted with its CronJob, because its finished pod blocks the deletion of the PVC of the backups.
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'CronJob', name: cronJob, uid: owner.metadata.uid }];
  await client.create({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace, ownerReferences },
    spec: { ...spec, backoffLimit: 0, template: { ...spec.template, spec: edit(spec.template.spec) } },
  });
  const hasEnded = async () => {
    const { status } = await client.get(context.path(`batch/v1/jobs/${name}`));
    return (status.succeeded > 0 || status.failed > 0) && status;
  };
  const { succeeded } = await context.until(`the Job ${name} to end`, LIMIT, hasEnded, 1000);
  const [pod] = (await client.get(`${context.path('pods')}?labelSelector=job-name%3D${name}`)).items;
  const steps = [...(pod.status.initContainerStatuses ?? []), ...pod.status.containerStatuses].filter(
    ({ state }) => state.terminated,
  );
  const logs = await Promise.all(steps.map((step) => logOf(context, pod.metadata.name, step.name)));
  const failedStep = steps.find(({ state }) => state.terminated.exitCode !== 0)?.name;
  return { succeeded: succeeded > 0, failedStep, log: logs.join('') };
}

/**
 * Like `runCronJob()`, but asserts that the Job succeeds. Returns its log.
 *
 * A member that has just started can be out of reach for a moment. The real Job overcomes that with its retries. This
 * one has none, because they would hide other failures, so it waits for the members first.
 */
export async function passCronJob(context: Context, cronJob: string, edit?: (pod: any) => object): Promise<string> {
  // Your own cluster may have another DNS server, whose settings are unknown.
  const isCached = !(await keepsNothing(context.client).catch(() => false));
  const haveSettled = async () => {
    const { items: pods } = await context.client.get(context.path('pods'));
    return !pods.some((pod: object) => isSettlingMember(pod, Date.now(), isCached));
  };
  await context.until('the members to settle', LIMIT, haveSettled, 1000);
  const { succeeded, failedStep, log } = await runCronJob(context, cronJob, edit);
  ok(succeeded, `the step ${failedStep} of ${cronJob} has failed:\n${log.slice(-3000)}`);
  return log;
}

/** Runs the Job of a backup, and returns the name of its file in the bucket. */
export function backUpToBucket(context: Context, cronJob: string): Promise<string> {
  return context.forManifests(
    EXAMPLE_BACKUP,
    async () => /^Uploaded .*\/(\S+)\.$/m.exec(await passCronJob(context, cronJob))![1],
  );
}

/** The log of a container, or nothing if it has not started. */
export function logOf(context: Context, pod: string, container: string): Promise<string> {
  return context.client.open(`${context.path(`pods/${pod}/log`)}?container=${container}`).then(text, () => '');
}
