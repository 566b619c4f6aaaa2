import { isInReplacedVolume } from '../../model/objects/storage/mounts';
import type { FieldPath } from '../../model/values/json';
import { explained } from '../../text/message';
import { describeMismatch } from '../fields/kinds';
import { NO_NETWORK_SYSCTL } from '../fields/stateful-set';
import type { ShapeMismatch } from '../fields/walk';
import { owningSet } from '../readers/owning-set';
import { Rule, since } from '../rule';

/**
 * Whether a path is in the metadata of a pod or PVC template, which is only validated when the pod or PVC is created.
 */
const isMetadata = (path: FieldPath) =>
  path[0] === 'spec' && (path[1] === 'template' ? path[2] : path[3]) === 'metadata';

export const fieldValues: Rule = {
  id: 'field-values',
  severity: 'error',
  title: 'fields that no other rule covers have values that the API server accepts',
  source:
    'kubernetes v1.28.15 and v1.36.3 pkg/apis/core/validation/validation.go (ValidatePodSpec, ValidateService), pkg/apis/networking, pkg/apis/autoscaling ' +
    'and pkg/apis/storage/validation/validation.go; ' +
    'v1.28.15 pkg/volume/util/atomic_writer.go (validatePath), v1.30.0 L1156 (AllowNonLocalProjectedTokenPath); ' +
    'run of v1.28.15 and v1.36.3 with each of these fields',
  // This applies to a StatefulSet's templates. Invalid values anywhere else are rejected by every version.
  rejected: since(34),
  mismatch: (mismatch, object, minor, all) => {
    const { path, expected, unreadable } = mismatch;
    if (unreadable) return undefined;
    const ofPods = object.kind === 'StatefulSet' && path[0] === 'spec';
    if (ofPods && isInReplacedVolume(owningSet(all, object)!, path)) return undefined;
    return {
      object,
      path,
      rejected: ofPods ? (isMetadata(path) ? false : undefined) : true,
      rejectsPods: ofPods,
      message: explained(
        describeMismatch(object, mismatch),
        ofPods ? outcome(mismatch, minor) : `the API server rejects the ${object.kind}`,
      ),
      fix: `write ${expected}`,
    };
  },
};

/**
 * The first minor versions whose API server rejects network sysctls with hostNetwork, and invalid node affinity values.
 * Before, the pod only failed in the kubelet or the scheduler.
 */
const NETWORK_SYSCTLS = 31;
const VALUES_OF_NODES = 32;
/** The first minor version that validates the path of a projected token. Before, only the kubelet rejected it. */
const TOKEN_PATHS = 30;

/** Describes how the pods fail if the API server accepts the StatefulSet. */
function outcome({ path, value, expected }: ShapeMismatch, minor: number): string {
  if (minor < NETWORK_SYSCTLS && expected === NO_NETWORK_SYSCTL) {
    return 'the kubelet rejects the pod, which is recreated again and again';
  }
  if (minor < VALUES_OF_NODES && path.includes('nodeAffinity') && path.includes('values')) {
    return 'the scheduler cannot read the term, so the pod stays pending';
  }
  if (minor < TOKEN_PATHS && value !== undefined && path.at(-2) === 'serviceAccountToken' && path.at(-1) === 'path') {
    return 'the kubelet cannot fill the volume, so no container of the pod starts';
  }
  return 'the pod or its PVC cannot be created';
}
