import {
  HELM_GUARD_ANNOTATION,
  HELM_POLICY_ANNOTATION,
  RENDERED_CLAIMS_ANNOTATION,
  hasKeepPolicy,
  keepCommandFor,
} from '../../model/objects/helm-policy';
import type { Json } from '../../model/values/json';
import { manualPage } from '../../text/manual';

const RELEASE_NAME = 'meta.helm.sh/release-name';
const RELEASE_NAMESPACE = 'meta.helm.sh/release-namespace';
/** The namespace of a HelmRelease. By default, Flux keeps the records there, and not in the release's namespace. */
const FLUX_NAMESPACE = 'helm.toolkit.fluxcd.io/namespace';

/**
 * Adds a Helm template that looks the object up in the cluster, and fails if the release could later delete it by
 * mistake. Helm renders before it records a revision, so there is then nothing to roll back or to uninstall.
 */
export function withHelmGuard(manifest: Json): Json {
  const isSet = manifest.kind === 'StatefulSet';
  // A user who has patched the policy away wants Helm to delete the object.
  if (!isSet && !hasKeepPolicy(manifest)) return manifest;
  const checks = isSet ? [...failIfOfOtherRelease(), ...failIfClaimsNotKept()] : failIfNotKept(manifest.kind);
  const guard = guardOf(manifest, checks);
  const annotations = { ...manifest.metadata.annotations, [HELM_GUARD_ANNOTATION]: guard };
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}

/**
 * The template renders as `checked`, with or without a cluster, so that no tool sees a difference.
 *
 * @param checks the actions that run if the object exists, with the live object as their dot
 */
function guardOf({ apiVersion, kind, metadata: { name, namespace } }: Json, checks: readonly string[]): string {
  const inNamespace = namespace ? stringOf(namespace) : '$.Release.Namespace';
  const actions = [
    `with lookup ${stringOf(apiVersion)} ${stringOf(kind)} ${inNamespace} ${stringOf(name)}`,
    ...checks,
    'end',
  ];
  return `checked${actions.map((action) => `{{ ${action} }}`).join('')}`;
}

/** For a StatefulSet. A PVC that is about to leave the release has no guard of its own any more. */
function failIfClaimsNotKept(): string[] {
  return [
    '$namespace := .metadata.namespace',
    `range compact (splitList \` \` ${liveValue('annotations', RENDERED_CLAIMS_ANNOTATION)})`,
    'with lookup `v1` `PersistentVolumeClaim` $namespace .',
    ...failIfNotKept('PersistentVolumeClaim'),
    'end',
    'end',
  ];
}

/** For a PVC or a ConfigMap, which a rollback deletes unless the live object has the resource policy `keep`. */
function failIfNotKept(kind: string): string[] {
  const message =
    `${kind} %s exists without the annotation that makes Helm keep it, so an upgrade or a rollback could delete it. ` +
    `Run '${keepCommandFor(kind, '%s', '%s')}' and try again. See ${manualPage('reference/helm.md')}`;
  return [
    `if ne \`keep\` ${liveValue('annotations', HELM_POLICY_ANNOTATION)}`,
    ...(kind === 'PersistentVolumeClaim' ? NAMES_OF_ALL_MEMBERS : ['$names := list .metadata.name']),
    `fail (printf ${stringOf(message)} .metadata.name .metadata.namespace (join \` \` $names))`,
    'end',
  ];
}

/**
 * For a StatefulSet. Our objects name their namespace, so a second release of a chart renders those of the first, and
 * Flux lets it take them over by default. A StatefulSet without a release passes, so that it can be adopted.
 */
function failIfOfOtherRelease(): string[] {
  const values =
    '.metadata.name .metadata.namespace $owner $ownerNamespace $.Release.Name $.Release.Namespace $recordsIn';
  // The records of the old release must go, because `helm uninstall` deletes what they list, whoever owns it by then.
  // Only the search covers all namespaces, because another environment may have a release of the same name.
  const findRecords = 'kubectl get secret -A -l owner=helm,name=%[3]s';
  const forgetOldRelease = 'kubectl -n %[7]s delete secret -l owner=helm,name=%[3]s';
  const changeOwner = `kubectl -n %[2]s annotate --overwrite statefulset %[1]s ${RELEASE_NAME}=%[5]s ${RELEASE_NAMESPACE}=%[6]s`;
  const message =
    'StatefulSet %[2]s/%[1]s belongs to the Helm release %[4]s/%[3]s, so uninstalling the release %[6]s/%[5]s could delete it. ' +
    'For a second environment, synthesize a chart with another namespace. ' +
    `To replace the old release on purpose, first read ${manualPage('reference/helm.md#move-a-statefulset-to-another-release')}. ` +
    `Find the records of the old release with '${findRecords}', and if they are not in %[7]s, put their namespace into the next command. ` +
    `Then run '${forgetOldRelease}' and '${changeOwner}'`;
  return [
    `$owner := ${liveValue('annotations', RELEASE_NAME)}`,
    `$ownerNamespace := ${liveValue('annotations', RELEASE_NAMESPACE)} | default $.Release.Namespace`,
    `$recordsIn := ${liveValue('labels', FLUX_NAMESPACE)} | default $ownerNamespace`,
    'if and $owner (or (ne $owner $.Release.Name) (ne $ownerNamespace $.Release.Namespace))',
    `fail (printf ${stringOf(message)} ${values})`,
    'end',
  ];
}

/** An expression for an annotation or a label of the live object, which is empty if the object lacks it. */
function liveValue(field: 'annotations' | 'labels', key: string): string {
  return `(dig ${['metadata', field, key, ''].map(stringOf).join(' ')} .)`;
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
