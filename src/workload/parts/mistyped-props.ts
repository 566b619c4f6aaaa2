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

const A_DURATION = { member: 'toSeconds', fix: 'write a Duration of cdk8s, such as Duration.seconds(10)' };

/** The props that cannot be rendered at all if they have another type. */
const NEEDED_TYPES = {
  updatePolicy: { member: '_model', fix: 'write UpdatePolicy.onDelete(), or call another method of UpdatePolicy' },
  spread: { member: '_constraints', fix: 'call a method of Spread' },
  minReady: A_DURATION,
  terminationGracePeriod: A_DURATION,
} as const;

/** The errors for such props. They must be left out before anything reads them, so that the synth can report all mistakes. */
export function unusableProps(props: StatefulWorkloadProps): DeclarationProblem[] {
  return Object.entries(NEEDED_TYPES).flatMap(([field, { member, fix }]) => {
    const value: unknown = props[field as keyof typeof NEEDED_TYPES];
    // `spread: true` is the spelling of cdk8s-plus, which has a message of its own.
    const isUsable = !value || member in Object(value) || (field === 'spread' && value === true);
    return isUsable ? [] : { field, message: `got ${describeArgument(value)}, which has the wrong type`, fix };
  });
}
