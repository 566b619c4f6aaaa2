import { isDnsLabel, isDnsSubdomain } from '../../model/identity/dns-names';
import { map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { ALWAYS, type Rule } from '../rule';

/**
 * Kinds whose name is a DNS subdomain. StatefulSets and Services have stricter names, and the API server accepts any
 * path segment for a PodDisruptionBudget (tested on v1.28.15).
 */
const SUBDOMAIN: readonly string[] = [
  'NetworkPolicy',
  'HorizontalPodAutoscaler',
  'ConfigMap',
  'Secret',
  'ServiceAccount',
  'PersistentVolumeClaim',
  'StorageClass',
  'Deployment',
  'DaemonSet',
  'ReplicaSet',
  'Pod',
];
const BUILT_IN = /^(v1|(apps|networking\.k8s\.io|autoscaling|storage\.k8s\.io|policy)\/v[0-9a-z]+)$/;
const PATH_SEGMENT = /^(?!\.{1,2}$)[^/%]+$/;
const SHAPES: ReadonlyMap<string, (name: string) => boolean> = new Map([
  ...SUBDOMAIN.map((kind) => [kind, isDnsSubdomain] as const),
  ['PodDisruptionBudget', (name) => PATH_SEGMENT.test(name)],
  ['Namespace', isDnsLabel],
]);
const LABEL_FIX = 'write at most 63 lower-case letters, digits and inner hyphens';
const SUBDOMAIN_FIX =
  'write at most 253 lower-case letters, digits, inner hyphens and dots, with a letter or digit at both ends';

export const objectNameValid: Rule = {
  id: 'object-name-valid',
  severity: 'error',
  title: 'every object has a name that is valid for its kind, and a namespace that is a DNS label',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (NameIsDNSSubdomain), pkg/apis/networking/validation/validation.go L65; run of v1.28.15',
  rejected: ALWAYS,
  all: (all, report) => {
    for (const object of all.objects) {
      const { name, namespace, generateName } = map(object?.metadata);
      const kind = text(object?.kind) ?? '';
      if (!BUILT_IN.test(text(object?.apiVersion) ?? '')) continue;
      const refused = (field: string, message: string, fix: string) =>
        report({
          object,
          path: ['metadata', field],
          message: explained(message, `the API server rejects the ${kind}`),
          fix,
        });
      const shape = SHAPES.get(kind)?.(text(name) ?? '') ?? true;
      const generated = (name ?? '') === '' && Boolean(text(generateName));
      if (!shape && !generated) {
        refused('name', `${shown(name)} is not a valid ${kind} name`, kind === 'Namespace' ? LABEL_FIX : SUBDOMAIN_FIX);
      }
      if (text(namespace) && !isDnsLabel(namespace)) {
        refused('namespace', `namespace ${shown(namespace)} is not a DNS label, so it cannot exist`, LABEL_FIX);
      }
    }
  },
};
