import { kept } from './gitops';
import { MERGE_OPTIONS, mergePatchText } from './merge-patch';
import { forOwnerOnly, ObjectPatch, Rendered } from './rendered';
import type { CustomKey } from '../advice';
import { yamlText } from '../yaml-text';

const NAME = 'coredns-custom';
const TYPE = { apiVersion: 'v1', kind: 'ConfigMap' };

/** Renders the server block as the only key of the ConfigMap coredns-custom, which the platform's Corefile imports. */
export function corednsCustom({ key, text }: CustomKey, namespace: string): Rendered {
  const object = { ...TYPE, metadata: { name: NAME, namespace, annotations: kept() }, data: { [key]: text } };
  return { fileName: `${NAME}.yaml`, text: yamlText(object), object, how: (path) => [forOwnerOnly(TYPE.kind, path)] };
}

/** Renders a patch that sets only our key. Not every platform creates the ConfigMap, so the command does. */
export function corednsCustomPatch({ key, text }: CustomKey, namespace: string): Rendered {
  const kubectl = `kubectl -n ${namespace}`;
  const createIfMissing = `${kubectl} get configmap ${NAME} -o name || ${kubectl} create configmap ${NAME}`;
  return {
    fileName: `${NAME}.patch.json`,
    text: mergePatchText({ data: { [key]: text } }),
    how: (path) => [
      `${createIfMissing} && ${kubectl} patch configmap ${NAME} ${MERGE_OPTIONS} ${path}`,
      `this creates the ConfigMap if it is missing, and sets only the key ${key}; a Helm chart that brings the ConfigMap later needs --take-ownership`,
    ],
  };
}

export function corednsCustomInComponent({ key, text }: CustomKey): ObjectPatch {
  return {
    target: { version: 'v1', kind: TYPE.kind, name: NAME },
    patch: yamlText({ ...TYPE, metadata: { name: NAME }, data: { [key]: text } }),
  };
}

/** Renders the server block as a plain file, without a ConfigMap. */
export function serverBlockText({ key, text }: CustomKey): Rendered {
  return { fileName: key, text, how: () => [`the value of the key ${key} in ConfigMap ${NAME}`] };
}
