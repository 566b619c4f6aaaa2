import { annotationsOfKeptClaim } from '../../model/objects/storage/kept-claims';
import { withoutUndefined } from '../values/compact';
import type * as kube from '../values/kubernetes';

export interface ClaimModel {
  readonly name: string;
  readonly namespace?: string;
  readonly storage: string;
  readonly accessModes: readonly string[];
  readonly volumeMode: string;
  readonly storageClassName?: string;
  readonly volumeAttributesClassName?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly selector?: kube.LabelSelector;
  readonly dataSource?: kube.TypedLocalObjectReference;
  readonly dataSourceRef?: kube.TypedObjectReference;
}

/**
 * Includes apiVersion, kind and volumeMode, because the API server adds them. Without them, a GitOps tool would always
 * see a difference between the manifest and the live object.
 */
export function claimTemplate(model: ClaimModel): kube.PersistentVolumeClaim {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: withoutUndefined<kube.NamedMetadata>({
      name: model.name,
      namespace: model.namespace,
      labels: model.labels,
      annotations: model.annotations,
    }),
    spec: withoutUndefined<kube.PersistentVolumeClaimSpec>({
      accessModes: model.accessModes,
      dataSource: model.dataSource,
      dataSourceRef: model.dataSourceRef,
      resources: { requests: { storage: model.storage } },
      selector: model.selector,
      storageClassName: model.storageClassName,
      volumeAttributesClassName: model.volumeAttributesClassName,
      volumeMode: model.volumeMode,
    }),
  };
}

export function keptByArgoCd(template: kube.PersistentVolumeClaim): kube.PersistentVolumeClaim {
  const { metadata } = template;
  return { ...template, metadata: { ...metadata, annotations: annotationsOfKeptClaim(metadata.annotations) } };
}
