import { partitionOffset } from '../../model/identity/ordinals';
import { compact, nonEmpty, withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

export interface UpdateModel {
  /** The default is a rolling update. */
  readonly type?: 'OnDelete' | 'Recreate';
  /** The ordinal from which pods are updated. */
  readonly fromOrdinal?: number;
  /** Some Kubernetes versions need a feature gate for this field. See `RollingUpdateOptions`. */
  readonly maxUnavailable?: number | string;
}

export interface StatefulSetModel {
  /** Undefined where an autoscaler owns the field. */
  readonly replicas?: number;
  readonly start: number;
  readonly serviceName: string;
  readonly podManagementPolicy: string;
  readonly update: UpdateModel;
  readonly minReadySeconds?: number;
  readonly revisionHistoryLimit?: number;
  readonly retention?: kube.StatefulSetSpec['persistentVolumeClaimRetentionPolicy'];
  readonly selector: kube.LabelSelector;
  readonly template: kube.PodTemplateSpec;
  readonly claims: readonly kube.PersistentVolumeClaim[];
}

/**
 * Fields that are immutable or have a surprising default are always written. The others are written only if the user
 * set them.
 */
export function statefulSetSpec(model: StatefulSetModel): kube.StatefulSetSpec {
  return withoutUndefined<kube.StatefulSetSpec>({
    minReadySeconds: model.minReadySeconds,
    ordinals: model.start === 0 ? undefined : { start: model.start },
    persistentVolumeClaimRetentionPolicy: model.retention && compact({ ...model.retention }),
    podManagementPolicy: model.podManagementPolicy,
    replicas: model.replicas,
    revisionHistoryLimit: model.revisionHistoryLimit,
    selector: model.selector,
    serviceName: model.serviceName,
    template: model.template,
    updateStrategy: updateStrategy(model.update, model.start),
    volumeClaimTemplates: nonEmpty(model.claims),
  });
}

function updateStrategy(update: UpdateModel, start: number): kube.StatefulSetUpdateStrategy {
  if (update.type) return { type: update.type };
  const rollingUpdate = compact<kube.RollingUpdateStatefulSetStrategy>({
    partition: update.fromOrdinal === undefined ? undefined : partitionOffset(update.fromOrdinal, start),
    maxUnavailable: update.maxUnavailable,
  });
  return withoutUndefined<kube.StatefulSetUpdateStrategy>({ type: 'RollingUpdate', rollingUpdate });
}
