import { type ApiObject, Lazy } from 'cdk8s';
import { RestoringSet } from './restoring-set';
import type { WorkloadWithClaims } from './workload-with-claims';
import { GROWN_LABEL, OUTLIVES_APP, RESTORED_LABEL } from '../../model/identity/labels';
import { claimName } from '../../model/identity/names';
import { RENDERED_CLAIMS_ANNOTATION, hasKeepPolicy } from '../../model/objects/helm-policy';
import { currentManifest } from '../stages/current-manifest';
import { guardInHelmChart, writesHelmChart } from '../stages/helm-chart';
import { isBelow } from '../stages/in-tree';
import type { ObjectFactory } from '../stages/plain-object';
import type * as kube from '../values/kubernetes';

interface MemberClaim {
  readonly object: ApiObject;
  /** The fields in which the PVC's spec differs from the volume claim template. */
  readonly differences: Partial<kube.PersistentVolumeClaimSpec>;
}

/**
 * The members' PVCs that are rendered explicitly. Each equals the PVC that the StatefulSet controller would create,
 * except that it is larger, restored from a snapshot, or both.
 */
export class MemberClaims {
  private readonly claims = new Map<string, MemberClaim>();
  private restoringSet?: RestoringSet;

  public constructor(
    public readonly owner: WorkloadWithClaims,
    private readonly make: ObjectFactory,
  ) {}

  public get restoring(): RestoringSet {
    return (this.restoringSet ??= new RestoringSet(this.owner));
  }

  public grow(template: kube.PersistentVolumeClaim, ordinal: number, storage: string): ApiObject {
    return this.differ(template, ordinal, GROWN_LABEL, { resources: { requests: { storage } } });
  }

  public restore(template: kube.PersistentVolumeClaim, ordinal: number, snapshot: string): ApiObject {
    const dataSource: kube.TypedLocalObjectReference = {
      apiGroup: 'snapshot.storage.k8s.io',
      kind: 'VolumeSnapshot',
      name: snapshot,
    };
    this.restoring.add(template, ordinal);
    return this.differ(template, ordinal, RESTORED_LABEL, { dataSource, dataSourceRef: undefined });
  }

  public isRestored(claim: string, ordinal: number): boolean {
    return this.claims.get(idOf(claim, ordinal))?.differences.dataSource !== undefined;
  }

  /** Labels the PVCs that were declared before the selector changed. */
  public addSelectorLabels(labels: Record<string, string>): void {
    for (const { object } of this.claims.values()) {
      for (const [key, value] of Object.entries(labels)) object.metadata.addLabel(key, value);
    }
  }

  /** Overrides fields of a member's PVC. `label` is the key of a label that records why the PVC is rendered. */
  private differ(
    template: kube.PersistentVolumeClaim,
    ordinal: number,
    label: string,
    fields: MemberClaim['differences'],
  ): ApiObject {
    const id = idOf(template.metadata.name, ordinal);
    const { object, differences } = this.claims.getOrInsertComputed(id, () => this.add(id, template, ordinal));
    Object.assign(differences, fields);
    object.metadata.addLabel(label, this.owner.identity.setName);
    return object;
  }

  private add(id: string, { metadata, spec }: kube.PersistentVolumeClaim, ordinal: number): MemberClaim {
    const { identity, matchLabels, statefulSet } = this.owner;
    const name = claimName(metadata.name, identity.setName, ordinal);
    // The StatefulSet controller also adds the selector's labels to the PVCs that it creates.
    const labels = { ...metadata.labels, ...matchLabels };
    const annotations = { ...metadata.annotations, ...OUTLIVES_APP };
    const differences = {};
    const body = (): kube.PersistentVolumeClaimSpec => ({ ...spec, ...differences });
    const object = this.make(id, 'v1', 'PersistentVolumeClaim', { name, labels, annotations }, body);
    guardInHelmChart(object);
    if (writesHelmChart(object)) {
      statefulSet.metadata.addAnnotation(RENDERED_CLAIMS_ANNOTATION, Lazy.any({ produce: () => this.keptNames() }));
    }
    // The PVC must be applied first, or the StatefulSet controller creates it from the template.
    statefulSet.addDependency(object);
    return { object, differences };
  }

  /** The names of the PVCs that Helm must keep. A user who has patched the policy away wants Helm to delete one. */
  private keptNames(): string | undefined {
    const objects = [...this.claims.values()].map(({ object }) => object);
    const manifests = objects.filter((object) => isBelow(object, this.owner)).map(currentManifest);
    const names = manifests.filter(hasKeepPolicy).map(({ metadata }) => metadata.name);
    return names.join(' ') || undefined;
  }
}

function idOf(claim: string, ordinal: number): string {
  return `Claim-${claim}-${ordinal}`;
}
