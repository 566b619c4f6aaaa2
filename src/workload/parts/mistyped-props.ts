import { propIgnored } from './ignored-options';
import { describeArgument } from '../../io/describe-argument';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import type { DeclarationProblem } from '../validation/problem';

/** The props that take one of our classes. `member` recognizes an instance, even one from another copy of this package. */
const CHOICES = [
  {
    field: 'podDefaults',
    member: '_level',
    effect: 'the pods lack runAsNonRoot and keep their capabilities',
    fix: 'write PodDefaults.recommended(), PodDefaults.baseline() or PodDefaults.none(), which may restart running pods',
  },
  {
    field: 'members',
    member: 'decidesByMajority',
    effect: 'the pods are not treated as a quorum or as followers of a primary',
    fix: 'write Members.quorum(), Members.primary() or Members.independent()',
  },
  {
    field: 'disruption',
    member: '_acknowledges',
    effect: 'no PodDisruptionBudget is created',
    fix: 'write Disruption.oneAtATime(), or call another method of Disruption',
  },
] as const;

/** Warns about a string or a plain object in place of one of our classes, which JavaScript lets through. */
export function mistypedProps(
  props: Pick<StatefulWorkloadProps, (typeof CHOICES)[number]['field']>,
): DeclarationProblem[] {
  return CHOICES.filter(({ field, member }) => props[field] && !(member in Object(props[field]))).map(
    ({ field, effect, fix }) =>
      propIgnored({
        field,
        message: `got ${describeArgument(props[field])}, which has the wrong type, so ${effect}`,
        fix,
      }),
  );
}
