import {
  HELM_GUARD_ANNOTATION,
  HELM_POLICY_ANNOTATION,
  hasKeepPolicy,
  keepCommandFor,
} from '../../model/objects/helm-policy';
import type { Json } from '../../model/values/json';
import { manualPage } from '../../text/manual';

/**
 * Adds a Helm template to a PVC or ConfigMap. It fails if the object exists in the cluster without the resource policy
 * `keep`. Helm renders before it records a revision, so there is then nothing whose rollback could delete the object.
 */
export function withHelmGuard(manifest: Json): Json {
  // A user who has patched the policy away wants Helm to delete the object.
  if (!hasKeepPolicy(manifest)) return manifest;
  const annotations = { ...manifest.metadata.annotations, [HELM_GUARD_ANNOTATION]: guardOf(manifest) };
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}

/** The template renders as `checked`, with or without a cluster, so that no tool sees a difference. */
function guardOf({ kind, metadata: { name, namespace } }: Json): string {
  const inNamespace = namespace ? stringOf(namespace) : '$.Release.Namespace';
  const livePolicy = `dig ${['metadata', 'annotations', HELM_POLICY_ANNOTATION, ''].map(stringOf).join(' ')} .`;
  const message =
    `${kind} %s exists without the annotation that makes Helm keep it, so a rollback could delete it. ` +
    `Run '${keepCommandFor(kind, '%s', '%s')}' and try again. See ${manualPage('reference/helm.md')}`;
  const actions = [
    `with lookup \`v1\` ${stringOf(kind)} ${inNamespace} ${stringOf(name)}`,
    `if ne \`keep\` (${livePolicy})`,
    ...(kind === 'PersistentVolumeClaim' ? NAMES_OF_ALL_MEMBERS : ['$names := list .metadata.name']),
    `fail (printf ${stringOf(message)} .metadata.name .metadata.namespace (join \` \` $names))`,
    'end',
    'end',
  ];
  return `checked${actions.map((action) => `{{ ${action} }}`).join('')}`;
}

/** Helm stops at the first guard that fails, so the command covers all PVCs whose names differ only in the ordinal. */
const NAMES_OF_ALL_MEMBERS = [
  '$names := list',
  '$prefix := regexReplaceAll `[0-9]+$` .metadata.name ``',
  'range (lookup `v1` `PersistentVolumeClaim` .metadata.namespace ``).items',
  'if eq $prefix (regexReplaceAll `[0-9]+$` .metadata.name ``)',
  '$names = append $names .metadata.name',
  'end',
  'end',
];

/**
 * An expression for a text. Helm sees the file before YAML is parsed, and YAML never escapes backticks. A JSON patch may
 * have put a template into a name, which `tpl` then renders.
 */
function stringOf(text: string): string {
  const parts = text.split('`').map((part) => `\`${part}\``);
  const literal = parts.length === 1 ? parts[0] : `(list ${parts.join(' ')} | join ${BACKTICK})`;
  return text.includes('{{') ? `(tpl ${literal} $)` : literal;
}

const BACKTICK = '(printf `%c` 96)';
