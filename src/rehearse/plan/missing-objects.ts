// Finds the objects that pods need, and that a rehearsal would not create in their new namespace.
import type { Refusal } from './refusal';
import { shellWord } from '../../model/identity/shell-word';
import { isCreatedElsewhere } from '../../model/objects/completion/made-objects';
import { entriesOf } from '../../model/objects/containers/config-sources';
import { CLUSTER_SCOPED, type ObjectSet } from '../../model/objects/object-set';
import { referencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { type ObjectName, enumerated, titleOf, titleOfObject } from '../names';

interface Need extends ObjectName {
  readonly keys: readonly string[];
  /** The workloads whose pods need the object. */
  readonly users: readonly string[];
}

export interface AwaitedSecret extends Need {
  /** The Jobs that may create it. */
  readonly jobs: readonly ObjectName[];
}

export interface MissingObjects {
  readonly awaitedSecrets: readonly AwaitedSecret[];
  /** One refusal for each object that nothing would create. */
  readonly missing: readonly Refusal[];
}

/** @param namedJobs the Jobs that the user has asked for */
export function missingObjects(
  workloads: readonly SetView[],
  applied: ObjectSet,
  namedJobs: readonly ObjectName[],
): MissingObjects {
  const unmet = needsOf(workloads, applied)
    .filter((need) => !isSatisfied(need, applied))
    .map((need) => ({ ...need, jobs: namedJobs.filter((job) => mayCreate(job, need)) }));
  return {
    awaitedSecrets: unmet.filter(({ jobs }) => jobs.length > 0),
    missing: unmet.filter(({ jobs }) => jobs.length === 0).map((need) => refusalFor(need, applied)),
  };
}

export function isSatisfied({ kind, namespace, name, keys }: Need, objects: ObjectSet): boolean {
  const object = objects.find(kind, namespace, name);
  return object !== undefined && keys.every((key) => entriesOf(object).has(key));
}

/** A Job that needs the Secret itself cannot start without it. */
function mayCreate(job: ObjectName, { kind, namespace, users }: Need): boolean {
  return kind === 'Secret' && job.namespace === namespace && !users.includes(titleOf(job));
}

function needsOf(workloads: readonly SetView[], applied: ObjectSet): Need[] {
  const needs = workloads.flatMap((pods) =>
    referencesOf(pods)
      .filter((needed) => !CLUSTER_SCOPED.has(needed.kind) && !isCreatedElsewhere(applied, pods.namespace, needed))
      .map(({ kind, name, keys }) => ({
        kind,
        name,
        keys,
        namespace: pods.namespace,
        users: [titleOfObject(pods.object)],
      })),
  );
  return [...Map.groupBy(needs, titleOf).values()].map((ofOneObject) => ({
    ...ofOneObject[0],
    keys: [...new Set(ofOneObject.flatMap(({ keys }) => keys))],
    users: ofOneObject.flatMap(({ users }) => users),
  }));
}

function refusalFor(need: Need, applied: ObjectSet): Refusal {
  const object = applied.find(need.kind, need.namespace, need.name);
  const absentKeys = need.keys.filter((key) => object === undefined || !entriesOf(object).has(key));
  const message =
    object === undefined
      ? `${need.users[0]} needs it, but the manifests do not have it in a form that a rehearsal can apply`
      : `it lacks the key${absentKeys.length > 1 ? 's' : ''} ${enumerated(absentKeys)}, which the pods need`;
  return { where: titleOf(need), message, fix: wayToSupply(need) };
}

export function wayToSupply({ kind, name, keys }: Need): string {
  if (kind !== 'Secret' && kind !== 'ConfigMap') return 'write its manifest into a file, and pass that with --with';
  const create = kind === 'Secret' ? 'secret generic' : 'configmap';
  const values = (keys.length > 0 ? keys : ['KEY']).map((key) => shellWord(`--from-literal=${key}=VALUE`)).join(' ');
  const file = shellWord(`test-${name}.yaml`);
  const command = `kubectl create ${create} ${shellWord(name)} ${values} --dry-run=client -o yaml > ${file}`;
  return `pass --with ${file}, after writing test values into that file with: ${command}`;
}
