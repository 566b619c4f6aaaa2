// How many pods a Deployment can have at once.
import { type Autoscaler, autoscalerIn, isMadeByKeda } from './autoscalers';
import { namespaceOf } from './object-set';
import { oncePerInput } from './per-container';
import type { SetView } from './set-view';
import { type Json, integer } from '../values/json';

const autoscalersOfDeployments = oncePerInput((all): ReadonlyMap<string, Autoscaler> => {
  const objects = [...all.ofKind('HorizontalPodAutoscaler'), ...all.ofKind('ScaledObject')];
  const scalers = objects.flatMap((object) => autoscalerIn(object, 'Deployment') ?? []);
  const own = scalers.filter((scaler) => !isMadeByKeda(scaler));
  return new Map(own.map((scaler) => [`${namespaceOf(scaler.object)}/${scaler.target}`, scaler]));
});

export function autoscalerOfDeployment({ all, namespace, name }: SetView): Autoscaler | undefined {
  return autoscalersOfDeployments(all).get(`${namespace}/${name}`);
}

/** The highest number of replicas. Unlike KEDA, a HorizontalPodAutoscaler leaves a Deployment without replicas alone. */
export function mostReplicasOf(deployment: SetView): number {
  const replicas = integer(deployment.spec.replicas) ?? 1;
  const scaler = autoscalerOfDeployment(deployment);
  if (scaler === undefined || (replicas === 0 && scaler.kind === 'HorizontalPodAutoscaler')) return replicas;
  return scaler.paused ?? scaler.max ?? replicas;
}

/** Only this strategy waits until the old pod has gone. With `maxSurge: 0`, the new pod starts while it terminates. */
export function hasRecreateStrategy({ spec }: Json): boolean {
  return spec?.strategy?.type === 'Recreate';
}

/** Whether a manifest has a field of `rollingUpdate`. If it has none, the API server adds defaults that nobody owns. */
export function statesRollingUpdate({ spec }: Json): boolean {
  const stated = spec?.strategy?.rollingUpdate;
  return (stated?.maxSurge ?? stated?.maxUnavailable ?? undefined) !== undefined;
}

/** Whether a rolling update stops the only pod without waiting until the new one is ready. */
export function stopsOnlyPodAtOnce(deployment: SetView): boolean {
  const { maxSurge, maxUnavailable } = deployment.spec.strategy?.rollingUpdate ?? {};
  // A percentage is rounded down, but one pod may always be unavailable if none may be added.
  const mayBeUnavailable = maxUnavailable === '100%' || (integer(maxUnavailable) ?? 0) > 0;
  return mostReplicasOf(deployment) === 1 && (mayBeUnavailable || maxSurge === 0 || maxSurge === '0%');
}
