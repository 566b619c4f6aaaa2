import { kept } from './gitops';
import { forOwnerOnly, KubernetesObject, Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** The whole ConfigMap: the new Corefile, and every other key as it was fetched. */
function configMapObject({ current, name, namespace, text }: ConfigMapEdit): KubernetesObject {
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
  return {
    fileName: `${edit.name}.yaml`,
    text: yamlText(object),
    object,
    how: (path) => [forOwnerOnly('ConfigMap', path)],
  };
}
