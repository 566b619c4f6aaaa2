import { REFUSED, judgeResize } from './claim-size';
import type { AppliedBy } from '../../check/engine/settings/applied-by';
import { APP_COMPONENT, GROWN_LABEL, RESTORED_LABEL, RESTORE_RECEIPT_COMPONENT } from '../../model/identity/labels';
import { HELM_CONDITION, hasKeepPolicy, keepCommand } from '../../model/objects/helm-policy';
import { isKept } from '../../model/objects/pruning';
import { missingKeepAnnotations } from '../../model/objects/storage/deletion-policies';
import { CLASS_ANNOTATION, MARK_DEFAULT_CLASS, storageClassOf } from '../../model/objects/storage/storage-class';
import { LAST_APPLIED } from '../../model/values/applied-size';
import { type Json, map } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { type FieldChange, type Classification, hazard, inPlace, none, rejected } from '../changes/change';
import { type Difference, differences } from '../changes/differences';
import { isLive } from '../changes/kept';
import type { NeighbourChange } from '../manifests/neighbour-change';

/** The cluster gives its default class to a PVC that names none, and the manifests do not tell which class that is. */
const NAMES_CLASS =
  'leave out storageClassName, or check that the PVC in the cluster has this class or none; ' +
  `if it was created with another default StorageClass, ${REFUSED}; ${MARK_DEFAULT_CLASS}`;

/** The cluster writes `volumeName` when it binds a PVC, and the manifests do not tell which volume it chose. */
const NAMES_VOLUME =
  'leave out volumeName, or check that the PVC in the cluster is bound to this volume or to none; ' +
  `if it is bound to another volume, ${REFUSED}`;

const ENTERS_MANIFESTS =
  "the PVC is now part of the manifests, so kubectl apply --prune, Flux's force option and Argo CD's Replace and Force options " +
  `can delete it or fail the sync; in a rollback, ${HELM_CONDITION}; ` +
  `if you use one of these, read ${manualPage('guides/growing-a-volume.md')} first`;

/** Whether a PVC only records that a restore has finished. */
export function isRestoreReceipt(claim: Json): boolean {
  return map(claim.metadata?.labels)[APP_COMPONENT] === RESTORE_RECEIPT_COMPONENT;
}

/**
 * The effect of removing a PVC from the manifests.
 *
 * @see kubectl v0.28.15 pkg/cmd/apply/prune.go L118: only what has the annotation of an apply is pruned
 */
export function claimRemoved(claim: Json, appliedBy: AppliedBy | undefined, losesNamespace = false): Classification {
  if (isRestoreReceipt(claim)) {
    return inPlace(
      'diff-removed',
      'this PVC is removed from the manifests; it only recorded that a restore finished, and holds no data',
    );
  }
  const effect = effectOfRemoval(claim, appliedBy, losesNamespace);
  return hazard('diff-claim-removed', `the PVC is removed from the manifests: ${effect}`);
}

/** The effect of giving a PVC another name or namespace. It has the id of a removal, which users may have accepted. */
export function claimRenamed(
  old: Json,
  what: 'name' | 'namespace',
  appliedBy: AppliedBy | undefined,
  losesNamespace: boolean,
): Classification {
  return hazard(
    'diff-claim-removed',
    `to keep the data, set metadata.${what} to ${JSON.stringify(old.metadata[what])}, also for the pods that mount the PVC; ` +
      `otherwise the new PVC starts empty, and the old one leaves the manifests: ${effectOfRemoval(old, appliedBy, losesNamespace)}`,
  );
}

function effectOfRemoval(claim: Json, appliedBy: AppliedBy | undefined, losesNamespace: boolean): string {
  if (losesNamespace && hasKeepPolicy(claim)) {
    return 'pruning its Namespace deletes it regardless of its annotations, and also its data unless the volume is retained';
  }
  if (appliedBy === 'helm' && (hasKeepPolicy(claim) || isLive(claim))) return effectUnderHelm(claim);
  if (missingKeepAnnotations(claim).length > 0) {
    if ((appliedBy === 'flux' || appliedBy === 'argo-cd') && isKept(claim, appliedBy)) {
      return `${appliedBy === 'flux' ? 'Flux' : 'Argo CD'} does not prune it, but no longer manages it`;
    }
    return 'pruning deletes it, and also its data unless the volume is retained';
  }
  const underOthers = `Argo CD and Flux keep it, but kubectl apply --prune deletes it with its data unless you first remove its annotation ${LAST_APPLIED}`;
  return appliedBy === undefined ? `${underOthers}; ${HELM_CONDITION}` : underOthers;
}

function effectUnderHelm(claim: Json): string {
  if (!isLive(claim)) return `${HELM_CONDITION}, so first run: ${keepCommand(claim)}`;
  return hasKeepPolicy(claim)
    ? 'Helm keeps it with its data, but no longer manages it'
    : `if it belongs to the release, Helm deletes it with its data unless you first run: ${keepCommand(claim)}`;
}

type ClaimChange = Pick<NeighbourChange, 'old' | 'next' | 'isOldLive' | 'liveStatus' | 'minor'>;

/** The effect of each changed field of a PVC. */
export function changesOfClaim(change: ClaimChange): FieldChange[] {
  const found = differences(change.old, withKeptSource(change.old, change.next));
  return found.map((difference): FieldChange => ({ ...difference, ...judge(change, difference) }));
}

/**
 * Keeps a grown PVC's data source when `restoreClaims()` is removed. The API server copies it back from
 * `dataSourceRef`, which no apply has written and so none removes.
 */
function withKeptSource(old: Json, next: Json): Json {
  const { dataSource, dataSourceRef } = map(old.spec);
  const losesSource = GROWN_LABEL in next.metadata.labels && dataSource && !map(next.spec).dataSourceRef;
  return losesSource ? { ...next, spec: { ...next.spec, dataSource, dataSourceRef } } : next;
}

/** @see kubernetes v1.28.15 pkg/apis/core/validation/validation.go L2254-2266; v1.37.3 L2573-2622, L2667-2672 */
function judge(change: ClaimChange, { path, from, to }: Difference): Classification {
  const [top, field] = path;
  if (path[2] === GROWN_LABEL && from === undefined) return inPlace('diff-claim-rendered', ENTERS_MANIFESTS, 'warning');
  const isClassAnnotation = field === 'annotations' && path[2] === CLASS_ANNOTATION;
  const namesOtherClass = isClassAnnotation && (from ?? '') !== (to ?? '');
  if (namesOtherClass && !movesClassIntoSpec(change)) return changedAnnotation();
  if (top === 'metadata') return none('diff-metadata', 'the labels and annotations of a PVC do not affect its volume');
  if (field === 'volumeAttributesClassName') {
    return inPlace('diff-claim-attributes', 'the CSI driver modifies the volume');
  }
  if (field === 'storageClassName' && from === undefined) return judgeAddedClass(change, to);
  if (field === 'volumeName' && !from) return change.isOldLive ? firstValue() : hazard('diff-claim', NAMES_VOLUME);
  if (path.slice(1, 4).join('.') !== 'resources.requests.storage') return changedSpec();
  const isRestored = RESTORED_LABEL in map(change.old.metadata.labels);
  return judgeResize({ from, to, minor: change.minor, status: change.liveStatus, isRestored });
}

function judgeAddedClass({ old, isOldLive }: ClaimChange, added: string): Classification {
  const annotated = storageClassOf(old);
  if (annotated === undefined) return isOldLive ? firstValue() : hazard('diff-claim', NAMES_CLASS);
  return annotated === added
    ? inPlace('diff-claim', 'the PVC already has this class by its annotation')
    : changedSpec();
}

/** The annotation with the class may be removed only while `storageClassName` is added with the same value. */
function movesClassIntoSpec({ old, next }: ClaimChange): boolean {
  const annotated = storageClassOf(old);
  const isAdded = map(old.spec).storageClassName === undefined && map(next.spec).storageClassName === annotated;
  return annotated !== undefined && isAdded && storageClassOf(next) === annotated;
}

function firstValue(): Classification {
  return inPlace('diff-claim', 'the PVC in the cluster has no value for this field yet, so it can be set once');
}

function changedSpec(): Classification {
  return refusal('spec: Forbidden: spec is immutable after creation except resources.requests…');
}

function changedAnnotation(): Classification {
  return refusal(`metadata.annotations.${CLASS_ANNOTATION}: Invalid value: …: field is immutable`);
}

function refusal(messageOfServer: string): Classification {
  return rejected(
    'diff-claim',
    `${REFUSED}: ${messageOfServer}`,
    'keep the old value, or copy the data to a second PVC with another name',
  );
}
