// Finds the objects that pods need, and that a rehearsal would not create in their new namespace.
import type { Refusal } from './refusal';
import { type Version, workloadsIn } from './version';
import { shellWord } from '../../model/identity/shell-word';
import { entriesOf } from '../../model/objects/config-sources';
import { isCreatedElsewhere } from '../../model/objects/made-objects';
import { CLUSTER_SCOPED, type ObjectSet } from '../../model/objects/object-set';
import { referencesOf } from '../../model/objects/references';
import { groupBy } from '../../model/values/collections';
import { type ObjectName, enumerated, titleOf, titleOfObject } from '../names';

interface Need extends ObjectName {
  readonly keys: readonly string[];
  /** The workload whose pods need the object. */
  readonly user: string;
}

export function missingObjects({ applied }: Version): Refusal[] {
  const needs = workloadsIn(applied).flatMap((pods) =>
    referencesOf(pods)
      .filter((needed) => !CLUSTER_SCOPED.has(needed.kind) && !isCreatedElsewhere(applied, pods.namespace, needed))
      .map(({ kind, name, keys }) => ({
        kind,
        name,
        keys,
        namespace: pods.namespace,
        user: titleOfObject(pods.object),
      })),
  );
  return [...groupBy(needs, titleOf).values()].flatMap((ofOneObject) => refusalFor(ofOneObject, applied) ?? []);
}

function refusalFor(needs: readonly Need[], applied: ObjectSet): Refusal | undefined {
  const [need] = needs;
  const keys = [...new Set(needs.flatMap((each) => each.keys))];
  const object = applied.find(need.kind, need.namespace, need.name);
  const absentKeys = keys.filter((key) => object === undefined || !entriesOf(object).has(key));
  if (object !== undefined && absentKeys.length === 0) return undefined;
  const message =
    object === undefined
      ? `${need.user} needs it, but the manifests do not have it in a form that a rehearsal can apply`
      : `it lacks the key${absentKeys.length > 1 ? 's' : ''} ${enumerated(absentKeys)}, which the pods need`;
  return { where: titleOf(need), message, fix: wayToSupply(need, keys) };
}

function wayToSupply({ kind, name }: Need, keys: readonly string[]): string {
  if (kind !== 'Secret' && kind !== 'ConfigMap') return 'write its manifest into a file, and pass that with --with';
  const create = kind === 'Secret' ? 'secret generic' : 'configmap';
  const values = (keys.length > 0 ? keys : ['KEY']).map((key) => shellWord(`--from-literal=${key}=VALUE`)).join(' ');
  const file = shellWord(`test-${name}.yaml`);
  const command = `kubectl create ${create} ${shellWord(name)} ${values} --dry-run=client -o yaml > ${file}`;
  return `pass --with ${file}, after writing test values into that file with: ${command}`;
}
