import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';
import { yamlText } from '../yaml-text';

/** The part of a k0s configuration that replaces the Corefile before k0s applies its manifests. */
export function k0s({ text }: ConfigMapEdit): Rendered {
  const patch = {
    target: { kind: 'ConfigMap', name: 'coredns', namespace: 'kube-system' },
    patch: { type: 'MergePatch', content: yamlText({ data: { Corefile: text } }) },
  };
  return {
    fileName: 'k0s-coredns.yaml',
    text: yamlText({ spec: { network: { coreDNS: { patches: [patch] } } } }),
    how: () => [
      'merge it into the k0s configuration of every controller, keeping any other patches, and restart the controllers one at a time',
      'with dynamic configuration, merge it with `k0s config edit` instead',
    ],
  };
}
