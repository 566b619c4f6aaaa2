import type { UpdatePolicy } from './update-policy';
import { RECREATE } from '../../model/objects/disruption/update-order';
import type { Target } from '../../rules/rule';
import type { DeclarationProblem } from '../stages/problem';

/** Without a stated version, the rules would only warn. With an older one, they report the error themselves. */
export function recreateProblems(policy: UpdatePolicy | undefined, { older }: Target): DeclarationProblem[] {
  if (policy?._model.type !== 'Recreate' || older === undefined) return [];
  return [
    {
      ruleId: 'update-strategy-valid',
      field: 'updatePolicy',
      message: `UpdatePolicy.recreate() needs Kubernetes 1.${RECREATE} or later, but no version is set: an older API server rejects the StatefulSet`,
      fix: 'set kubernetesVersion in .cdk8s-stateful.yaml to the version of your cluster, unless a prop or the context states another; or write UpdatePolicy.rolling()',
    },
  ];
}
