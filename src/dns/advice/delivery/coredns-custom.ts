import { kept } from './gitops';
import { Rendered } from './rendered';
import type { CustomKey } from '../advice';
import { yamlText } from '../yaml-text';

const NAME = 'coredns-custom';

/** Field managers have at most 128 characters: metav1/validation ValidateFieldManager. */
const LONGEST = 128;

/**
 * A separate field manager for each key. Users who share a field manager delete each other's keys, and kubectl, Argo CD
 * and Flux each use one name for everyone by default.
 */
export function fieldManager(key: string): string {
  return key.replace(/\.server$/, '').slice(0, LONGEST);
}

/** Renders the server block as a key of the ConfigMap coredns-custom, which the platform's Corefile imports. */
export function corednsCustom({ key, text, isShared }: CustomKey, namespace: string): Rendered {
  const object = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: NAME, namespace, annotations: kept() },
    data: { [key]: text },
  };
  return {
    fileName: `${NAME}.yaml`,
    text: yamlText(object),
    object,
    how: (path) => [
      `kubectl apply --server-side --field-manager ${fieldManager(key)} -f ${path}: you take ownership of only the key ${key}`,
      `use ${isShared ? 'this' : 'your own'} field manager, and the same one each time: with kubectl's default field manager, the next person who applies a key deletes yours`,
      'Argo CD and Flux apply everything with one field manager, so let a single app manage all keys',
    ],
  };
}

/** Renders the server block as a plain file, without a ConfigMap. */
export function serverBlockText({ key, text }: CustomKey): Rendered {
  return { fileName: key, text, how: () => [`the value of the key ${key} in ConfigMap ${NAME}`] };
}
