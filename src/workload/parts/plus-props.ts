// The props of the StatefulSet and the Deployment of cdk8s-plus that a workload does not have. JavaScript lets them
// through, and so does TypeScript outside an object literal.
import { PROP_IGNORED } from '../../rules/rule';
import type { DeclarationProblem } from '../validation/problem';

/** What to write in place of each prop. They stay ignored, because rendering them now would change running workloads. */
const INSTEAD: Readonly<Record<string, string>> = {
  strategy: 'write updatePolicy: UpdatePolicy.rolling() or UpdatePolicy.onDelete()',
  service:
    'leave it out if the StatefulSet exists, because its Service cannot change; for a new one, write headlessService: { name, create: false }',
  select:
    'leave it out if the StatefulSet exists, because its selector cannot change; for a new one, write selector with the labels of the pods',
  progressDeadline: 'leave it out, because a StatefulSet has no deadline for its rollout',
  volumeClaimTemplates:
    'call claim() for each of them, and mount() on its result; an existing StatefulSet has to be created again for that',
};

export function plusPropProblems(props: object): DeclarationProblem[] {
  const given: Record<string, unknown> = { ...props };
  // A workload selects its own pods, which is what `select: true` asks for.
  const ignored = Object.keys(INSTEAD).filter((prop) => given[prop] !== undefined && given[prop] !== true);
  const problems = ignored.map((field): DeclarationProblem => ({
    ruleId: PROP_IGNORED,
    severity: 'warning',
    acknowledgeable: true,
    field,
    message: 'this prop of cdk8s-plus has no effect on a StatefulWorkload',
    fix: INSTEAD[field],
  }));
  if (typeof given.spread === 'boolean') {
    problems.push({
      field: 'spread',
      message: `spread is ${given.spread}, as in cdk8s-plus, but a StatefulWorkload takes a Spread`,
      fix: given.spread
        ? 'write Spread.perHost() to require different nodes, or Spread.soft() to prefer them'
        : 'write Spread.none()',
    });
  }
  return problems;
}
