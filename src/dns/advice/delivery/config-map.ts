import { kept } from './gitops';
import { KubernetesObject, Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** The whole ConfigMap: the new Corefile, and every other key as it was fetched. */
export function configMapObject({ current, name, namespace, text }: ConfigMapEdit): KubernetesObject {
  const { labels, annotations } = current.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace, ...(labels && { labels }), annotations: kept(annotations) },
    data: { Corefile: text, ...current.otherData },
    ...(current.binaryData && { binaryData: current.binaryData }),
  };
}

export function configMap(edit: ConfigMapEdit): Rendered {
  const object = configMapObject(edit);
  const partial = edit.current.metadata
    ? []
    : [
        'the Corefile was provided without its ConfigMap: `kubectl apply` keeps the other keys, but `kubectl replace` would delete them',
      ];
  return {
    fileName: `${edit.name}.yaml`,
    text: yamlText(object),
    object,
    how: (path) => [
      `kubectl apply --server-side --force-conflicts --field-manager cluster-dns -f ${path}: this takes over the Corefile from its current field manager`,
      ...partial,
    ],
  };
}
