import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { AppView } from './app-view';
import { apiObjectsBelow } from './declared-objects';
import { isBelow } from './in-tree';
import type { DeclarationProblem } from './problem';
import { ObjectSet } from '../../model/objects/object-set';
import { podTemplateIn } from '../../model/objects/pod-places';
import { referencesOf } from '../../model/objects/references';
import { SetView } from '../../model/objects/set-view';
import { governingServiceExists } from '../../rules/identity/governing-service-exists';
import { referencedObjectsExist } from '../../rules/pod/referenced-objects-exist';

/** Warns if the headless Service was removed and not replaced. For a single pod, the rule itself may give only an info. */
export function removedServiceProblems(
  workload: IConstruct,
  service: ApiObject | undefined,
  app: AppView,
): DeclarationProblem[] {
  if (service === undefined || isBelow(service, workload)) return [];
  const { name, metadata } = service;
  if (app.find(workload, 'Service', { namespace: metadata.namespace, name })) return [];
  return [
    {
      ruleId: governingServiceExists.id,
      severity: 'warning',
      acknowledgeable: true,
      field: 'spec.serviceName',
      message: `the headless Service ${JSON.stringify(name)} has been removed, and the app has no other one of that name: the pods run, but no per-pod DNS name resolves`,
      fix: `keep it or declare your own; or, if it is created elsewhere, acknowledge('${governingServiceExists.id}', '<where>')`,
    },
  ];
}

/**
 * Warns if an object that pods need, such as a ConfigMap, was removed and not replaced. The rule itself assumes that
 * such an object exists elsewhere.
 *
 * @param owner the workload or server that has created the objects
 */
export function removedSourceProblems(
  owner: IConstruct,
  objects: readonly ApiObject[],
  app: AppView,
): DeclarationProblem[] {
  const removed = objects.filter((object) => !isBelow(object, owner));
  if (removed.length === 0) return [];
  const templates = apiObjectsBelow(owner).map((object) => podTemplateIn(app.rendered.manifestOf(object)));
  const needed = templates.flatMap((template) => referencesOf(new SetView({ spec: { template } }, new ObjectSet([]))));
  return removed
    .filter(({ kind, name }) => needed.some((reference) => reference.kind === kind && reference.name === name))
    .filter(({ kind, name, metadata }) => !app.find(owner, kind, { namespace: metadata.namespace, name }))
    .map(({ kind, name, node }) => ({
      ruleId: referencedObjectsExist.id,
      severity: 'warning',
      acknowledgeable: true,
      field: `tryRemoveChild(${JSON.stringify(node.id)})`,
      message: `${kind} ${JSON.stringify(name)} has been removed, and the app has no other one of that name: the pods that use it cannot start`,
      fix: `keep it or declare your own; or, if it is created elsewhere, call acknowledge('${referencedObjectsExist.id}', '<where>') on the workload`,
    }));
}
