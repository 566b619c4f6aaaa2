import { type DataOptions, type DataPlan, planData } from './data-plan';
import { missingObjects } from './missing-objects';
import { realDataRefusals } from './real-data';
import type { Refusal } from './refusal';
import { type Version, type VersionOptions, versionOf } from './version';
import { groupBy, uniqueBy } from '../../model/values/collections';
import { type Json, isSame } from '../../model/values/json';
import { titleOfObject } from '../names';

/** What a rehearsal is going to do. It may begin only if there are no refusals. */
export interface Plan {
  /** The first version, and the one to update to if there is a second input. */
  readonly versions: readonly Version[];
  readonly namespaces: readonly Json[];
  readonly data?: DataPlan;
  readonly refusals: readonly Refusal[];
}

export type PlanOptions = VersionOptions & DataOptions;

/** @param inputs the objects of each version */
export function planRehearsal(inputs: ReadonlyArray<readonly Json[]>, options: PlanOptions): Plan {
  const versions = inputs.map((objects) => versionOf(objects, options));
  const { data, refusals: aboutData } = planData(versions, options);
  const aboutVersions = versions.flatMap((version, i) => [
    ...withoutPods(version, i === 0 ? 'the input' : 'the second input'),
    ...duplicates(version),
    ...realDataRefusals(version, options.newNamespace),
    ...missingObjects(version),
  ]);
  return {
    versions,
    namespaces: uniqueBy(
      versions.flatMap(({ namespaces }) => namespaces),
      titleOfObject,
    ),
    data,
    refusals: [
      ...aboutVersions,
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
  return [...groupBy(applied.objects, titleOfObject)]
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
