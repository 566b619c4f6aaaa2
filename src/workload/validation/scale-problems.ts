import { Duration } from 'cdk8s';
import { DeclarationProblem } from './problem';
import { MAX_ORDINAL, partitionOffset } from '../../model/identity/ordinals';
import { RECREATE } from '../../model/objects/disruption/update-order';
import type { Target } from '../../rules/rule';
import { Members } from '../members';
import type { ReplicaRange, StatefulWorkloadProps } from '../stateful-workload-props';

/** Reports replica counts, ordinals and durations that are invalid or contradict each other. */
export function scaleProblems(props: StatefulWorkloadProps, members: Members, target: Target): DeclarationProblem[] {
  return [
    ...rangeProblems(props),
    ...zeroProblems(props, members),
    ...bootstrapProblems(props, members),
    ...updateProblems(props),
    ...recreateProblems(props, target),
    ...durationProblems(props),
  ];
}

/** The lowest number of pods while the workload is not idle. */
export function fewestReplicas({ autoscale, replicas }: StatefulWorkloadProps): number {
  if (autoscale?.min === 0) return 1;
  return autoscale?.min ?? replicas ?? 1;
}

/** Rounds up to whole seconds, so that the other checks can continue. `durationProblems()` reports the fraction. */
export function wholeSeconds(duration: Duration | undefined): Duration | undefined {
  return duration && Duration.seconds(Math.ceil(duration.toSeconds({ integral: false })));
}

function whole(value: number, least: number): boolean {
  return Number.isInteger(value) && value >= least;
}

function isRange({ min, max }: ReplicaRange): boolean {
  return whole(min, 0) && whole(max, Math.max(min, 1)) && max <= MAX_ORDINAL;
}

function rangeProblems({ autoscale, replicas }: StatefulWorkloadProps): DeclarationProblem[] {
  const found: DeclarationProblem[] = [];
  if (autoscale && replicas !== undefined) {
    found.push({
      ruleId: 'replicas-or-autoscale',
      field: 'replicas',
      message: 'replicas and autoscale are both set: each apply would override the autoscaler',
      fix: 'leave out replicas',
    });
  }
  if (autoscale && !isRange(autoscale)) {
    found.push({
      ruleId: 'replicas-or-autoscale',
      field: 'autoscale',
      message: `{ min: ${autoscale.min}, max: ${autoscale.max} } is not a valid range of replicas`,
      fix: 'write integers, with min at least 0, and max at least 1 and at least min',
    });
  }
  return found;
}

function zeroProblems({ autoscale }: StatefulWorkloadProps, members: Members): DeclarationProblem[] {
  const needEachOther = members.decidesByMajority || members.followPrimary || members.bootstrapTogether;
  if (autoscale?.min !== 0 || !needEachOther) return [];
  return [
    {
      ruleId: 'replicas-or-autoscale',
      field: 'autoscale.min',
      message:
        'min is 0, but members says that the pods form a cluster: the autoscaler would stop all members, and later start only one of them',
      fix: 'write the lowest number of members that the cluster needs, or leave out members if the pods are independent',
    },
  ];
}

function bootstrapProblems(props: StatefulWorkloadProps, { bootstrapSize }: Members): DeclarationProblem[] {
  const replicas = fewestReplicas(props);
  // Another rule reports an invalid replica count.
  if (bootstrapSize === undefined || !whole(replicas, 0) || (whole(bootstrapSize, 1) && bootstrapSize <= replicas)) {
    return [];
  }
  return [
    {
      ruleId: 'bootstrap-size',
      field: 'members.bootstrapSize',
      message: `bootstrapSize is ${bootstrapSize} with ${replicas} replicas: the list of initial members would be empty or include members that do not exist`,
      fix: `write the number of members that the StatefulSet was first started with, from 1 to ${replicas}`,
    },
  ];
}

/** Reports a `fromOrdinal` that no pod has. The rules would see only `partition`, which is an offset. */
function updateProblems(props: StatefulWorkloadProps): DeclarationProblem[] {
  const from = props.updatePolicy?._model.fromOrdinal;
  const start = props.ordinalsStart ?? 0;
  const most = props.autoscale?.max ?? props.replicas ?? 1;
  if (from === undefined || !Number.isInteger(from) || !whole(start, 0) || !whole(most, 1)) return [];
  const last = start + most - 1;
  if (from < start) {
    return [
      {
        ruleId: 'update-strategy-valid',
        field: 'updatePolicy.fromOrdinal',
        message: `fromOrdinal is ${from}, but the lowest ordinal is ${start}: the partition would be ${partitionOffset(from, start)}, and the API server rejects the StatefulSet`,
        fix: `write an ordinal from ${start} to ${last}, or leave it out to update every pod`,
      },
    ];
  }
  if (from > last) {
    return [
      {
        ruleId: 'partition-below-replicas',
        severity: 'warning',
        acknowledgeable: true,
        field: 'updatePolicy.fromOrdinal',
        message: `fromOrdinal is ${from}, but the highest ordinal is ${last}: no pod is ever updated, and a deleted pod is recreated from the old revision`,
        fix: `write an ordinal from ${start} to ${last}, or acknowledge that updates are held back`,
      },
    ];
  }
  return [];
}

/** Without a stated version, the rules would only warn. With an older one, they report the error themselves. */
function recreateProblems({ updatePolicy }: StatefulWorkloadProps, { older }: Target): DeclarationProblem[] {
  if (updatePolicy?._model.type !== 'Recreate' || older === undefined) return [];
  return [
    {
      ruleId: 'update-strategy-valid',
      field: 'updatePolicy',
      message: `UpdatePolicy.recreate() needs Kubernetes 1.${RECREATE} or later, but no version is set: an older API server rejects the StatefulSet`,
      fix: `set kubernetesVersion to the version of your cluster, or write UpdatePolicy.rolling()`,
    },
  ];
}

function durationProblems({ minReady, terminationGracePeriod }: StatefulWorkloadProps): DeclarationProblem[] {
  const fields: ReadonlyArray<readonly [prop: string, field: string, value: Duration | undefined]> = [
    ['minReady', 'minReadySeconds', minReady],
    ['terminationGracePeriod', 'terminationGracePeriodSeconds', terminationGracePeriod],
  ];
  return fields
    .filter(([, , value]) => value !== undefined && !Number.isInteger(value.toSeconds({ integral: false })))
    .map(([prop, field, value]) => ({
      field: prop,
      message: `${value!.toSeconds({ integral: false })} seconds is not a whole number: the API server accepts only an integer for ${field}`,
      fix: `write Duration.seconds(${wholeSeconds(value)!.toSeconds()})`,
    }));
}
