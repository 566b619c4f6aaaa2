import { hiddenClassChanges } from './class-changes';
import { type DataOptions, type DataPlan, planData } from './data-plan';
import { chooseNamespace, misplacedServices } from './namespace-choice';
import { realDataRefusals } from './real-data';
import type { Refusal } from './refusal';
import { type Version, type VersionOptions, versionOf } from './version';
import { uniqueBy } from '../../model/values/collections';
import { type Json, isSame } from '../../model/values/json';
import { enumerated, titleOfObject } from '../names';
import { SKIPPABLE_STEPS, type StepId, skippableStep } from '../step-ids';

/** What a rehearsal is going to do. It may begin only if there are no refusals. */
export interface Plan {
  /** The first version, and the one to update to if there is a second input. */
  readonly versions: readonly Version[];
  readonly namespaces: readonly Json[];
  readonly data?: DataPlan;
  /** The steps that the user has left out. */
  readonly skipped: readonly StepId[];
  /** The changes of the update that the options keep from being tried. */
  readonly untriedChanges: readonly string[];
  /** What would be refused if the user had not chosen it. */
  readonly warnings: readonly Refusal[];
  readonly refusals: readonly Refusal[];
}

export interface PlanOptions extends VersionOptions, DataOptions {
  /** The user's choice. Without it, a namespace that the manifests name comes before `newNamespace`. */
  readonly namespace?: string;
  readonly skip?: readonly string[];
}

/** @param inputs the objects of each version */
export function planRehearsal(inputs: ReadonlyArray<readonly Json[]>, options: PlanOptions): Plan {
  const { skip = [], namespace, storageClass } = options;
  const choice = namespace ? { name: namespace, refusals: [] } : chooseNamespace(inputs.flat());
  const newNamespace = choice.name ?? options.newNamespace;
  const versions = inputs.map((objects) => versionOf(objects, { ...options, newNamespace }));
  const skipped = SKIPPABLE_STEPS.filter((id) => skip.some((name) => skippableStep(name) === id));

  const asWritten = (objects: readonly Json[]) =>
    versionOf(objects, { ...options, newNamespace, storageClass: undefined });
  const hidesClasses = storageClass !== undefined && inputs.length > 1 && !skipped.includes('update');
  const classChanges = hidesClasses ? hiddenClassChanges(asWritten(inputs[0]), asWritten(inputs[1])) : undefined;

  const { data, refusals: aboutData } = planData(versions, options);
  const misplaced = versions.flatMap((version, i) => misplacedServices(inputs[i], version, newNamespace));
  const aboutVersions = versions.flatMap((version, i) => [
    ...withoutPods(version, i === 0 ? 'the input' : 'the second input'),
    ...duplicates(version),
    ...realDataRefusals(version),
    ...version.missing,
  ]);
  return {
    versions,
    namespaces: uniqueBy(
      versions.flatMap(({ namespaces }) => namespaces),
      titleOfObject,
    ),
    data,
    skipped,
    warnings: namespace ? misplaced : [],
    untriedChanges: classChanges?.notChecked ?? [],
    refusals: [
      ...choice.refusals,
      ...(namespace ? [] : misplaced),
      ...aboutVersions,
      ...(classChanges?.refusals ?? []),
      ...unknownSteps(skip),
      ...unknownNames(versions, 'Job', options.jobs),
      ...unknownNames(versions, 'Deployment', options.deployments),
      ...aboutData,
    ],
  };
}

function withoutPods({ sets }: Version, where: string): Refusal[] {
  if (sets.some(({ pods }) => pods.length > 0)) return [];
  return sets.length === 0
    ? [{ where, message: 'it has no StatefulSet of apps/v1', fix: 'pass the rendered manifests, such as dist/' }]
    : [{ where, message: 'its StatefulSets have 0 replicas', fix: 'give at least one of them a pod' }];
}

function duplicates({ applied }: Version): Refusal[] {
  return [...Map.groupBy(applied.objects, titleOfObject)]
    .filter(([, objects]) => objects.length > 1 && objects.some((each) => !isSame(each, objects[0])))
    .map(([where]) => ({
      where,
      message: 'the input has several different manifests for it',
      fix: 'pass the manifests of only one environment',
    }));
}

function unknownNames(versions: readonly Version[], kind: string, names: readonly string[]): Refusal[] {
  const known = new Set(versions.flatMap(({ applied }) => applied.ofKind(kind).map(({ metadata }) => metadata.name)));
  return names
    .filter((name) => !known.has(name))
    .map((name) => ({
      where: `--${kind.toLowerCase()} ${name}`,
      message: `the namespaces of the StatefulSets have no ${kind} of this name that can run`,
      fix: 'pass its metadata.name, or leave out the option',
    }));
}

function unknownSteps(names: readonly string[]): Refusal[] {
  return names
    .filter((name) => skippableStep(name) === undefined)
    .map((name) => ({
      where: `--skip ${name}`,
      message: 'it is not a step that can be left out',
      fix: `pass one of the names ${enumerated(SKIPPABLE_STEPS)}`,
    }));
}
