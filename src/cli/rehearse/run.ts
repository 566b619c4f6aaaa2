import { randomBytes } from 'crypto';
import { Cluster } from './cluster';
import { Interruption } from './interruption';
import { Kubectl, KubectlError } from './kubectl';
import { Namespaces } from './namespaces';
import { Rehearsal, type RehearsalOptions } from './rehearsal';
import { isUnusable } from '../../check/engine';
import { KUSTOMIZED } from '../../check/engine/kustomize/not-built';
import { findConfig } from '../../io/config-file';
import { ObjectSet } from '../../model/objects/object-set';
import { uniqueBy } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import { wordOf } from '../../rehearse/checks/words';
import { enumerated } from '../../rehearse/names';
import {
  CLUSTER_RESOURCES,
  clusterRefusals,
  clusterWarnings,
  retainingClasses,
} from '../../rehearse/plan/cluster-refusals';
import type { DataOptions } from '../../rehearse/plan/data-plan';
import { type Plan, planRehearsal } from '../../rehearse/plan/plan';
import { type Refusal, refusalText } from '../../rehearse/plan/refusal';
import { Quoting } from '../../rehearse/report/quoting';
import { type Report, planSummary } from '../../rehearse/report/report';
import { reportText } from '../../rehearse/report/text';
import { json, logged, oneLine } from '../../text/printable';
import { inputLine, readObjects } from '../files/read-objects';
import { secondsOf } from '../options/seconds';
import { fromFile } from '../options/settings-file';
import { Exit, type Terminal, report } from '../process/output';
import { UsageError } from '../process/usage-error';

export interface RehearseOptions extends DataOptions {
  readonly context: string;
  readonly with?: readonly string[];
  readonly job?: readonly string[];
  readonly deployment?: readonly string[];
  readonly skip?: readonly string[];
  readonly namespace?: string;
  readonly storageClass?: string;
  readonly timeout: string;
  readonly keep?: boolean;
  readonly format: string;
  readonly config?: string;
  readonly hideValues?: boolean;
}

const FORMATS: ReadonlyMap<string, (report: Report) => string> = new Map([
  ['text', reportText],
  ['json', (result: Report) => `${json(result)}\n`],
]);
const EXIT_CODES = { 'passed': Exit.DONE, 'failed': Exit.REFUSED, 'not-finished': Exit.UNUSABLE };
const ID_LENGTH = 8;

/** Runs `rehearse`, and returns the exit code. */
export async function runRehearse(
  paths: readonly string[],
  options: RehearseOptions,
  terminal: Terminal,
): Promise<number> {
  const { context, job: jobs = [], deployment: deployments = [] } = options;
  const format = FORMATS.get(options.format);
  if (format === undefined) throw new UsageError(`--format ${options.format} is not known; write text or json`);
  // kubectl takes an empty name for the current context.
  if (context === '') throw new UsageError('--context is empty; pass the name of the context of a test cluster');
  const limit = secondsOf('--timeout', options.timeout);

  const inputs: Json[][] = [];
  for (const path of paths) inputs.push(await objectsIn([path]));
  const supplied = options.with ? await objectsIn(options.with) : [];
  const id = wordOf(randomBytes(ID_LENGTH));
  const plan = planRehearsal(inputs, {
    ...options,
    jobs,
    deployments,
    supplied,
    newNamespace: `rehearsal-${id}`,
  });

  const kubectl = new Kubectl(context);
  const { cluster, refusals: aboutCluster } = await inspect(kubectl, plan);
  const refusals = uniqueBy([...plan.refusals, ...aboutCluster], refusalText);
  if (refusals.length > 0) {
    terminal.err(report('error', refusals.map(refusalText)) + report('note', ['nothing in the cluster was changed']));
    return Exit.UNUSABLE;
  }

  terminal.err(report('warning', [...new Set(plan.warnings.map(refusalText)), ...clusterWarnings(cluster, context)]));

  const quoting = new Quoting([...inputs.flat(), ...supplied], hidesValues(options));
  const progress = (line: string) => terminal.err(`${logged(oneLine(line))}\n`);
  const interruption = new Interruption();
  try {
    const {
      isAbandoned,
      notChecked: uncheckedBySteps,
      ...ran
    } = await inNewNamespaces(plan, {
      kubectl,
      id,
      interruption,
      keep: options.keep,
      limit,
      quoting,
      progress,
    });
    const { notChecked: uncheckedByPlan, ...summary } = planSummary(plan);
    const notChecked = [...uncheckedByPlan, ...uncheckedBySteps];
    const retainingStorageClasses = retainingClasses(plan, cluster);
    progress('');
    terminal.out(format({ version: 1, notChecked, context, ...summary, ...ran, retainingStorageClasses }));
    return interruption.exitCode ?? (isAbandoned && ran.result === 'passed' ? Exit.UNUSABLE : EXIT_CODES[ran.result]);
  } finally {
    interruption.end();
  }
}

function hidesValues({ hideValues, config = findConfig(process.cwd()) }: RehearseOptions): boolean {
  return hideValues ?? (config !== undefined && fromFile(config, false).hideValues === true);
}

async function objectsIn(paths: readonly string[]): Promise<Json[]> {
  const { objects, findings } = await readObjects(paths);
  const unusable = findings.filter(isUnusable);
  if (unusable.length > 0) throw new UsageError(unusable.map(inputLine).join('\n'));
  const kustomization = findings.find(({ ruleId }) => ruleId === KUSTOMIZED);
  if (kustomization) {
    throw new UsageError(
      `${oneLine(kustomization.file ?? '')}: a rehearsal does not build kustomizations; pass the output of the build: kubectl kustomize DIRECTORY | cdk8s-stateful rehearse - --context NAME`,
    );
  }
  return objects;
}

/** Only reads from the cluster. */
async function inspect(kubectl: Kubectl, plan: Plan): Promise<{ cluster: ObjectSet; refusals: Refusal[] }> {
  try {
    const list = await kubectl.runWithRetries(['get', CLUSTER_RESOURCES.join(), '--output=json']);
    const cluster = new ObjectSet(JSON.parse(list).items);
    return { cluster, refusals: clusterRefusals(plan, cluster, kubectl.context) };
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    const complaint = error.ended.stderr.trim().split('\n').at(-1) || 'it did not answer in time';
    const message = `kubectl cannot read the cluster (${complaint})`;
    const fix = 'pass a name from kubectl config get-contexts, of a running cluster that you are an administrator of';
    return { cluster: new ObjectSet([]), refusals: [{ where: `--context ${kubectl.context}`, message, fix }] };
  }
}

interface Session extends RehearsalOptions {
  readonly kubectl: Kubectl;
  readonly id: string;
  readonly interruption: Interruption;
  readonly keep?: boolean;
}

interface RunOutcome extends Pick<Report, 'result' | 'steps' | 'failure' | 'notChecked' | 'remainingNamespaces'> {
  /** Whether the namespaces should have been deleted, but the cluster could not be told so. */
  readonly isAbandoned: boolean;
}

/** Creates the namespaces, runs the steps, and deletes the namespaces however the steps have ended. */
async function inNewNamespaces(plan: Plan, session: Session): Promise<RunOutcome> {
  const { kubectl, id, interruption, progress } = session;
  const namespaces = new Namespaces(kubectl, id);
  const names = plan.namespaces.map(({ metadata }) => metadata.name);
  let ran: Omit<RunOutcome, 'remainingNamespaces' | 'isAbandoned'>;
  let isGone = false;
  try {
    progress(
      `Creating the namespace${names.length > 1 ? 's' : ''} ${enumerated(names)} in the context ${kubectl.context}`,
    );
    for (const namespace of plan.namespaces) await namespaces.create(namespace).catch(notCreated);
    ran = await new Rehearsal(plan, new Cluster(kubectl, names, interruption.ofSteps), session).run();
  } finally {
    if (!session.keep) isGone = await cleanUp(namespaces, session);
  }
  const isAbandoned = !session.keep && !isGone && !namespaces.areBeingDeleted;
  return { ...ran, remainingNamespaces: isGone ? [] : names, isAbandoned };
}

function notCreated(error: unknown): never {
  if (!(error instanceof KubectlError)) throw error;
  throw new UsageError(`the namespace could not be created: ${oneLine(error.ended.stderr.trim() || error.message)}`);
}

/** Returns whether the namespaces are gone. A failure must not hide the result of the steps. */
async function cleanUp(namespaces: Namespaces, { interruption, progress }: Session): Promise<boolean> {
  progress('Deleting what the rehearsal has created');
  try {
    await namespaces.remove(interruption.ofCleanUp);
    return true;
  } catch (error) {
    progress(`  The namespaces are not gone yet${error instanceof KubectlError ? `, because ${error.message}` : ''}.`);
    return false;
  }
}
