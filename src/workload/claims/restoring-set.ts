// How the StatefulSet differs while the program calls `restoreClaims()`.
import { type GuardModel, type RestoredClaim, restoreGuard } from './restore-guard';
import type { WorkloadWithClaims } from './workload-with-claims';
import { JOB_BUSYBOX } from '../../facts/catalogs/versions';
import { type Json, list } from '../../model/values/json';
import { replicasZero } from '../../rules/identity/replicas-zero';
import { fullImageName, inMirror, pinned } from '../defaults/images';
import type { AppView } from '../stages/app-view';
import type { PlainObject } from '../stages/plain-object';
import type { DeclarationProblem } from '../stages/problem';
import type * as kube from '../values/kubernetes';
import { plain } from '../values/plain';

export class RestoringSet {
  private readonly restored: RestoredClaim[] = [];
  private readonly guard: GuardModel;
  /** The ordinal of the first pod that must not start yet. */
  private firstHeld?: number;

  public constructor(private readonly owner: WorkloadWithClaims) {
    const { props, declaration } = owner._internals;
    // A server class lacks a user only if the platform assigns one.
    const isUserAssigned = props._ofServer !== undefined || declaration.target.platform === 'openshift';
    this.guard = { restored: this.restored, image: guardImage(owner), isUserAssigned };
    // A JSON patch of the user's init containers must neither hit the guard nor replace it.
    (owner.statefulSet as PlainObject)._afterPatches((manifest) => this.held(this.guarded(manifest)));
    declaration.beforeRendering(() => {
      if (this.firstHeld === owner.identity._start) declaration.assume(replicasZero.id, 'startPods is false');
    });
    declaration.checkAtSynth((view) => this.problems(view));
  }

  /** Guards the PVC of one pod, unless it is a block device, which has no files to look for. */
  public add({ metadata, spec }: kube.PersistentVolumeClaim, ordinal: number): void {
    if (spec.volumeMode === 'Block') return;
    this.restored.push({ pod: this.owner.identity.pod(ordinal).name, claim: metadata.name });
  }

  /** Keeps this pod and all later ones from being created. */
  public holdFrom(ordinal: number): void {
    this.firstHeld = Math.min(ordinal, this.firstHeld ?? ordinal);
  }

  private guarded(set: Json): Json {
    const pod = set.spec?.template?.spec;
    if (this.restored.length === 0 || !pod) return set;
    const initContainers = [restoreGuard(pod, this.guard), ...list(pod.initContainers)];
    const spec = plain({ ...pod, initContainers }, !process.env.CDK8S_DISABLE_SORT);
    return { ...set, spec: { ...set.spec, template: { ...set.spec.template, spec } } };
  }

  private held(set: Json): Json {
    if (this.firstHeld === undefined || this.owner.hasAutoscaler) return set;
    return { ...set, spec: { ...set.spec, replicas: this.firstHeld - this.owner.identity._start } };
  }

  private problems({ rendered }: AppView): DeclarationProblem[] {
    if (this.firstHeld === undefined) return [];
    const field = 'restoreClaims().startPods';
    const retention = rendered.manifestOf(this.owner.statefulSet)?.spec?.persistentVolumeClaimRetentionPolicy;
    const problems: DeclarationProblem[] = [];
    if (retention?.whenScaled === 'Delete') {
      problems.push({
        field,
        message:
          'false lowers replicas, and with whenScaled: DELETE Kubernetes would delete the PVCs of the stopped pods',
        fix: 'leave whenScaled out of claimRetention until the restore is complete',
      });
    }
    if (this.owner.hasAutoscaler) {
      problems.push({
        field,
        message: 'false lowers replicas, but the autoscaler would start the pods anyway',
        fix: 'write replicas in place of the autoscaler until the restore is complete',
      });
    }
    return problems;
  }
}

function guardImage(owner: WorkloadWithClaims): string {
  const { props, defaults } = owner._internals;
  const ofWorkload = (): string =>
    defaults.registry === undefined ? fullImageName(JOB_BUSYBOX) : inMirror(owner, JOB_BUSYBOX, defaults.registry);
  return pinned(owner, props._ofServer?.mirrored(JOB_BUSYBOX) ?? ofWorkload(), defaults.imageDigests);
}
