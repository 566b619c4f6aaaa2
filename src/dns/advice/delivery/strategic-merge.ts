import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** A patch that replaces only the Corefile key of the ConfigMap. */
export function strategicMerge({ name, namespace, text }: ConfigMapEdit): Rendered {
  const fileName = `${name}.patch.yaml`;
  return {
    fileName,
    text: yamlText({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { Corefile: text } }),
    how: (path) => [
      `kubectl -n ${namespace} patch configmap ${name} --type strategic --patch-file ${path}`,
      'this replaces the Corefile even if it has changed since you fetched it; the JSON patch checks for that first',
    ],
  };
}
