import { operations } from './json-patch';
import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** A Kustomize component with a JSON patch for each ConfigMap. A patch fails if its Corefile has changed. */
export function kustomize(edits: readonly ConfigMapEdit[]): Rendered {
  const patches = edits.map((edit) => ({
    target: { version: 'v1', kind: 'ConfigMap', name: edit.name, namespace: edit.namespace },
    patch: `${JSON.stringify(operations(edit), undefined, 2)}\n`,
  }));
  return {
    fileName: 'kustomization.yaml',
    text: yamlText({ apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component', patches }),
    how: () => [
      'add its directory to `components` in a kustomization that has the ConfigMap in its resources: Kustomize patches only what it builds, not what is in the cluster',
      'the build fails if the Corefile in the resources differs from the one that you provided',
    ],
  };
}
