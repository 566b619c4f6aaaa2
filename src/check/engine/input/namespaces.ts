import { ObjectSet, assumeNamespace, namespaceOf } from '../../../model/objects/object-set';
import { referencesOf } from '../../../model/objects/references';
import { cleaned, otherPodTemplates, workloadsOf } from '../../../model/objects/workloads';
import { type Json, text, list } from '../../../model/values/json';
import { isEmptySelector } from '../../../model/values/selector';
import { CLUSTER_SCOPED } from '../../../rules/engine';

const DEFAULT = 'default';

/**
 * Fills in omitted namespaces, as `helm install --namespace` does. If the other objects name only one namespace, and
 * one of them is a workload or belongs to one, it is used. Otherwise the namespace that all StatefulSets and their Services share is used, or `default` if some object
 * names it. Failing that, nothing is filled in.
 *
 * @returns the objects whose namespace was filled in
 */
export function joinOmitted(objects: readonly Json[]): ReadonlySet<Json> {
  const defaulted = new Set<Json>();
  const named = new Set(
    objects.filter(({ kind }) => !CLUSTER_SCOPED.has(kind)).map(({ metadata }) => text(metadata?.namespace) ?? ''),
  );
  named.delete('');
  const isOnlyOne = named.size === 1 && showsNamespaceOfWorkloads(objects);
  const namespace = isOnlyOne ? [...named][0] : (ofSets(objects) ?? (named.has(DEFAULT) ? DEFAULT : undefined));
  if (namespace === undefined) return defaulted;
  for (const object of objects) {
    const { metadata, kind } = object;
    if (metadata === null || typeof metadata !== 'object' || metadata.namespace || CLUSTER_SCOPED.has(kind)) continue;
    assumeNamespace(object, namespace);
    defaulted.add(object);
  }
  return defaulted;
}

/**
 * Whether an object that names a namespace is a workload, or only works in the namespace of one. Others are no sign,
 * because charts often put a Role, a dashboard or a ServiceMonitor into another namespace.
 */
function showsNamespaceOfWorkloads(objects: readonly Json[]): boolean {
  const placed = objects.filter((object) => namespaceOf(object) !== '');
  if (placed.length === objects.length || placed.some(({ kind }) => kind === 'StatefulSet')) return true;
  const all = new ObjectSet(objects);
  const workloads = [...all.sets, ...otherPodTemplates(all)];
  if (workloads.length === 0 || workloads.some(({ namespace }) => namespace !== '')) return true;
  const needed = new Set(
    workloads.flatMap((workload) => [
      `${workload.object.kind} ${workload.name}`,
      `Service ${workload.serviceName}`,
      ...referencesOf(workload).map(({ kind, name }) => `${kind} ${name}`),
    ]),
  );
  const isNeeded = (reference: Json): boolean => needed.has(`${reference?.kind} ${reference?.name}`);
  const selectsWorkload = (selector: Json): boolean =>
    !isEmptySelector(cleaned(selector)) && workloadsOf(all).firstSelectedBy('', selector, () => true) !== undefined;
  return placed.some(
    (object) =>
      isNeeded({ kind: object.kind, name: object.metadata.name }) ||
      isNeeded(object.spec?.scaleTargetRef && { kind: 'Deployment', ...object.spec.scaleTargetRef }) ||
      list(object.subjects).some(
        (subject) => isNeeded(subject) && (subject.namespace ?? namespaceOf(object)) === namespaceOf(object),
      ) ||
      selectsWorkload(podSelectorOf(object)),
  );
}

function podSelectorOf({ kind, spec }: Json): Json {
  if (kind === 'Service') return { matchLabels: spec?.selector };
  if (kind === 'NetworkPolicy') return spec?.podSelector;
  return kind === 'PodDisruptionBudget' ? spec?.selector : undefined;
}

/** The namespace of the StatefulSets and their Services, if they all name the same one. */
function ofSets(objects: readonly Json[]): string | undefined {
  const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
  const asked = new Set(sets.map(({ spec }) => text(spec?.serviceName)));
  const services = objects.filter(({ kind, metadata }) => kind === 'Service' && asked.has(text(metadata?.name)));
  const found = new Set([...sets, ...services].map(({ metadata }) => text(metadata?.namespace)).filter(Boolean));
  return found.size === 1 ? [...found][0] : undefined;
}
