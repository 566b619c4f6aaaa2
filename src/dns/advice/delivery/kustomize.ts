import { ObjectPatch, Rendered } from './rendered';
import { yamlText } from '../yaml-text';

const USE =
  'add the directory to `components` of the kustomization that holds the object: Kustomize patches only what it builds, not what is in the cluster';
const SAME_COREFILE =
  'provide the Corefile of that kustomization, and not the one in the cluster, because the build fails if they differ';
const AFTER_PATCHES =
  'if that kustomization sets the Corefile in its own patches, they undo the component, so add it to a kustomization that includes that one';

/**
 * A Kustomize component with a patch for each object. The targets have no namespace, because a kustomization sets its
 * own only after its components.
 */
export function kustomize(changes: readonly ObjectPatch[]): Rendered {
  const patches = changes.map(({ target, patch }) => ({ target, patch }));
  // With two objects, each may be in another kustomization.
  const guard = changes.length === 1 && { replacements: [failureIfMissing(changes[0])] };
  return {
    fileName: 'kustomization.yaml',
    text: yamlText({ apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component', patches, ...guard }),
    how: () => (changes.some(({ testsCorefile }) => testsCorefile) ? [USE, SAME_COREFILE, AFTER_PATCHES] : [USE]),
  };
}

/** Kustomize ignores a patch that matches nothing, but not a replacement. This one copies the object's name onto itself. */
function failureIfMissing({ target }: ObjectPatch): object {
  return { source: target, targets: [{ select: target, fieldPaths: ['metadata.name'] }] };
}
