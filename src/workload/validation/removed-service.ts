import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { AppObjects } from './app-objects';
import type { DeclarationProblem } from './problem';
import { governingServiceExists } from '../../rules/identity/governing-service-exists';
import { isBelow } from '../synth/in-tree';

/** Warns if the headless Service was removed and not replaced. For a single pod, the rule itself may give only an info. */
export function removedServiceProblems(
  workload: IConstruct,
  service: ApiObject | undefined,
  app: AppObjects,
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
