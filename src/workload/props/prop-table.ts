// The types and ranges of the props of a StatefulWorkload. JavaScript lets any value through.
import { Duration } from 'cdk8s';
import { describeArgument } from '../../io/describe-argument';
import { MAX_ORDINAL, partitionOffset } from '../../model/identity/ordinals';
import { type DeclarationProblem, PROP_HAS_NO_EFFECT } from '../stages/problem';
import type { StatefulWorkloadProps as Props } from '../stateful-workload-props';

type Mistake = Pick<DeclarationProblem, 'message' | 'fix'>;

interface PropCheck extends Omit<DeclarationProblem, keyof Mistake> {
  /** Returns nothing if the prop is right. */
  readonly mistake: (props: Props) => Mistake | undefined;
  /** Replaces a value that nothing could read, so that the synth can go on to report all mistakes. */
  readonly instead?: (props: Props) => Props;
}

const A_DURATION = 'write a Duration of cdk8s, such as Duration.seconds(10)';
const ANY_USER = 1000;

/** Each row gets the props as the rows above it have left them. */
const PROP_TABLE: readonly PropCheck[] = [
  { field: 'spread', mistake: booleanSpread, instead: () => ({ spread: undefined }) },
  hasType('spread', '_constraints', 'call a method of Spread'),
  hasType('updatePolicy', '_model', 'write UpdatePolicy.onDelete(), or call another method of UpdatePolicy'),
  hasType('minReady', 'toSeconds', A_DURATION),
  hasType('terminationGracePeriod', 'toSeconds', A_DURATION),
  isChoice('podDefaults', '_level', {
    message: 'the pods lack runAsNonRoot and keep their capabilities',
    fix: 'write PodDefaults.recommended(), PodDefaults.baseline() or PodDefaults.none(), which may restart running pods',
  }),
  isChoice('members', 'decidesByMajority', {
    message: 'the pods are not treated as a quorum or as followers of a primary',
    fix: 'write Members.quorum(), Members.primary(), Members.sharded({ copies }) or Members.independent()',
  }),
  isChoice('disruption', '_acknowledges', {
    message: 'no PodDisruptionBudget is created',
    fix: 'write Disruption.oneAtATime(), or call another method of Disruption',
  }),

  isNumber('runAs', ANY_USER),
  isNumber('minReady'),
  isNumber('terminationGracePeriod'),
  hasWholeSeconds('minReady'),
  hasWholeSeconds('terminationGracePeriod'),
  hasName('metadata', 'the StatefulSet is then named after the construct'),
  hasName('headlessService', 'the Service is then named after the StatefulSet'),

  { field: 'replicas', ruleId: 'replicas-or-autoscale', mistake: replicasBesideAutoscale },
  { field: 'autoscale', ruleId: 'replicas-or-autoscale', mistake: invalidRange },
  { field: 'autoscale.min', ruleId: 'replicas-or-autoscale', mistake: clusterScaledToZero },
  { field: 'members.bootstrapSize', ruleId: 'bootstrap-size', mistake: invalidBootstrapSize },
  { field: 'members.copies', mistake: invalidCopies },
  { field: 'updatePolicy.fromOrdinal', ruleId: 'update-strategy-valid', mistake: updateBelowFirstPod },
  {
    field: 'updatePolicy.fromOrdinal',
    ruleId: 'partition-below-replicas',
    severity: 'warning',
    acknowledgeable: true,
    mistake: updateAboveLastPod,
  },

  {
    ...isOfPlus('strategy', 'write updatePolicy: UpdatePolicy.rolling() or UpdatePolicy.onDelete()'),
    severity: 'error',
  },
  isOfPlus(
    'service',
    'leave it out if the StatefulSet exists, because its Service cannot change; for a new one, write headlessService: { name, create: false }',
  ),
  isOfPlus(
    'select',
    'leave it out if the StatefulSet exists, because its selector cannot change; for a new one, write selector with the labels of the pods',
  ),
  isOfPlus('progressDeadline', 'leave it out, because a StatefulSet has no deadline for its rollout'),
  {
    ...isOfPlus(
      'volumeClaimTemplates',
      'call claim() for each of them, and mount() on its result; an existing StatefulSet has to be created again for that',
    ),
    severity: 'error',
  },
];

/** The mistakes in the props, and props that can be used in spite of them. */
export function checkedProps(given: Props): { readonly props: Props; readonly problems: DeclarationProblem[] } {
  const problems: DeclarationProblem[] = [];
  let props = given;
  for (const row of PROP_TABLE) {
    const found = row.mistake(props);
    if (found === undefined) continue;
    const { ruleId, field, severity, acknowledgeable } = row;
    problems.push({ ruleId, field, severity, acknowledgeable, ...found });
    props = { ...props, ...row.instead?.(props) };
  }
  return { props, problems };
}

/** The lowest number of pods while the workload is not idle. */
export function fewestReplicas({ autoscale, replicas }: Props): number {
  if (autoscale?.min === 0) return 1;
  return autoscale?.min ?? replicas ?? 1;
}

/** @param member recognizes an instance of the class, even one from another copy of its package */
function wrongType(value: unknown, member: string): string | undefined {
  const isRight = value === undefined || value === null || member in Object(value);
  return isRight ? undefined : `got ${describeArgument(value)}, which has the wrong type`;
}

function hasType(field: keyof Props, member: string, fix: string): PropCheck {
  const mistake = (props: Props): Mistake | undefined => {
    const message = wrongType(props[field], member);
    return message === undefined ? undefined : { message, fix };
  };
  return { field, mistake, instead: () => ({ [field]: undefined }) };
}

/** For a prop that can be rendered with another type, but then has the given effect. */
function isChoice(field: keyof Props, member: string, effect: Mistake): PropCheck {
  const mistake = (props: Props): Mistake | undefined => {
    const message = props[field] ? wrongType(props[field], member) : undefined;
    return message === undefined ? undefined : { message: `${message}, so ${effect.message}`, fix: effect.fix };
  };
  return { ...PROP_HAS_NO_EFFECT, field, mistake };
}

function secondsOf(value: Duration | number | undefined): number | undefined {
  return typeof value === 'object' ? value?.toSeconds({ integral: false }) : value;
}

function isNumber(field: 'runAs' | 'minReady' | 'terminationGracePeriod', substitute?: number): PropCheck {
  const missing = {
    message: 'the number is NaN: a value that it is computed from is missing',
    fix: 'check for a variable that is not set, or a misspelled name',
  };
  const mistake = (props: Props): Mistake | undefined => (Number.isNaN(secondsOf(props[field])) ? missing : undefined);
  return { field, mistake, instead: () => ({ [field]: substitute }) };
}

function hasWholeSeconds(field: 'minReady' | 'terminationGracePeriod'): PropCheck {
  const mistake = (props: Props): Mistake | undefined => {
    const seconds = secondsOf(props[field]);
    if (seconds === undefined || Number.isInteger(seconds)) return undefined;
    return {
      message: `${seconds} seconds is not a whole number: the API server accepts only an integer for ${field}Seconds`,
      fix: `write Duration.seconds(${Math.ceil(seconds)})`,
    };
  };
  return { field, mistake, instead: (props) => ({ [field]: Duration.seconds(Math.ceil(secondsOf(props[field])!)) }) };
}

function hasName(prop: 'metadata' | 'headlessService', otherwise: string): PropCheck {
  const empty = { message: 'the name is an empty string', fix: `write the name, or leave it out: ${otherwise}` };
  return {
    field: `${prop}.name`,
    mistake: (props) => (props[prop]?.name === '' ? empty : undefined),
    instead: (props) => ({ [prop]: { ...props[prop], name: undefined } }),
  };
}

/** For a prop of the StatefulSet or the Deployment of cdk8s-plus. Rendering it would change running workloads. */
function isOfPlus(field: string, fix: string): PropCheck {
  const mistake = (props: Props): Mistake | undefined => {
    const value: unknown = Reflect.get(props, field);
    // A workload selects its own pods, which is what `select: true` asks for.
    if (value === undefined || value === true) return undefined;
    return { message: 'this prop of cdk8s-plus has no effect on a StatefulWorkload', fix };
  };
  return { ...PROP_HAS_NO_EFFECT, field, mistake };
}

function booleanSpread({ spread }: Props): Mistake | undefined {
  if (typeof spread !== 'boolean') return undefined;
  return {
    message: `spread is ${spread}, as in cdk8s-plus, but a StatefulWorkload takes a Spread`,
    fix: spread
      ? 'call scheduling.spread() to require different nodes, or write Spread.soft() to prefer them'
      : 'write Spread.none()',
  };
}

function isWhole(value: number | undefined, least: number): value is number {
  return Number.isInteger(value) && value! >= least;
}

function replicasBesideAutoscale({ autoscale, replicas }: Props): Mistake | undefined {
  if (!autoscale || replicas === undefined) return undefined;
  return {
    message: 'replicas and autoscale are both set: each apply would override the autoscaler',
    fix: 'leave out replicas',
  };
}

function invalidRange({ autoscale }: Props): Mistake | undefined {
  if (!autoscale) return undefined;
  const { min, max } = autoscale;
  if (isWhole(min, 0) && isWhole(max, Math.max(min, 1)) && max <= MAX_ORDINAL) return undefined;
  return {
    message: `{ min: ${min}, max: ${max} } is not a valid range of replicas`,
    fix: 'write integers, with min at least 0, and max at least 1 and at least min',
  };
}

function clusterScaledToZero({ autoscale, members }: Props): Mistake | undefined {
  const needEachOther = members?.decidesByMajority || members?.followPrimary || members?.bootstrapTogether;
  if (autoscale?.min !== 0 || !needEachOther) return undefined;
  return {
    message:
      'min is 0, but members says that the pods form a cluster: the autoscaler would stop all members, and later start only one of them',
    fix: 'write the lowest number of members that the cluster needs, or leave out members if the pods are independent',
  };
}

function invalidBootstrapSize(props: Props): Mistake | undefined {
  const size = props.members?.bootstrapSize;
  const replicas = fewestReplicas(props);
  // A rule reports an invalid number of replicas.
  if (size === undefined || !isWhole(replicas, 0) || (isWhole(size, 1) && size <= replicas)) return undefined;
  return {
    message: `bootstrapSize is ${size} with ${replicas} replicas: the list of initial members would be empty or include members that do not exist`,
    fix: `write the number of members that the StatefulSet was first started with, from 1 to ${replicas}`,
  };
}

function invalidCopies({ members }: Props): Mistake | undefined {
  const copies = members?.copies;
  if (!members?.holdShards || (copies !== undefined && isWhole(copies, 1))) return undefined;
  return {
    message: `got ${describeArgument(copies)}, which is not an integer of at least 1: the rules cannot tell how many pods may be down together`,
    fix: 'write how many pods have a copy of each item, and count the original too',
  };
}

/** The ordinals of an update, if they are all valid numbers. The rules would see only `partition`, which is an offset. */
function updatedOrdinals(props: Props): { from: number; first: number; last: number } | undefined {
  const from = props.updatePolicy?._model.fromOrdinal;
  const first = props.ordinalsStart ?? 0;
  const most = props.autoscale?.max ?? props.replicas ?? 1;
  if (!isWhole(from, -Infinity) || !isWhole(first, 0) || !isWhole(most, 1)) return undefined;
  return { from, first, last: first + most - 1 };
}

function updateBelowFirstPod(props: Props): Mistake | undefined {
  const ordinals = updatedOrdinals(props);
  if (ordinals === undefined || ordinals.from >= ordinals.first) return undefined;
  const { from, first, last } = ordinals;
  return {
    message: `fromOrdinal is ${from}, but the lowest ordinal is ${first}: the partition would be ${partitionOffset(from, first)}, and the API server rejects the StatefulSet`,
    fix: `write an ordinal from ${first} to ${last}, or leave it out to update every pod`,
  };
}

function updateAboveLastPod(props: Props): Mistake | undefined {
  const ordinals = updatedOrdinals(props);
  if (ordinals === undefined || ordinals.from <= ordinals.last) return undefined;
  const { from, first, last } = ordinals;
  return {
    message: `fromOrdinal is ${from}, but the highest ordinal is ${last}: no pod is ever updated, and a deleted pod is recreated from the old revision`,
    fix: `write an ordinal from ${first} to ${last}, or acknowledge that updates are held back`,
  };
}
