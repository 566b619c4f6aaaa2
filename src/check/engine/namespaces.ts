import { text } from '../../model/values/json';
import { CLUSTER_SCOPED } from '../../rules/engine';
import type { Json } from '../../rules/rule';

const DEFAULT = 'default';

/**
 * Fills in omitted namespaces so that all objects can be applied together, as `helm install --namespace` does. It uses the only
 * namespace that other objects name; of several, that of all sets and their Services, or `default`. Otherwise the namespace stays
 * unknown.
 *
 * @returns the objects that were given one
 */
export function joinOmitted(objects: readonly Json[]): ReadonlySet<Json> {
  const defaulted = new Set<Json>();
  const named = new Set(
    objects.filter(({ kind }) => !CLUSTER_SCOPED.has(kind)).map(({ metadata }) => text(metadata?.namespace) ?? ''),
  );
  named.delete('');
  const namespace = named.size === 1 ? [...named][0] : (ofSets(objects) ?? (named.has(DEFAULT) ? DEFAULT : undefined));
  if (namespace === undefined) return defaulted;
  for (const object of objects) {
    const { metadata, kind } = object;
    if (metadata === null || typeof metadata !== 'object' || metadata.namespace || CLUSTER_SCOPED.has(kind)) continue;
    object.metadata = { ...metadata, namespace };
    defaulted.add(object);
  }
  return defaulted;
}

/** The namespace of the sets and their Services, if they all name the same one. */
function ofSets(objects: readonly Json[]): string | undefined {
  const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
  const asked = new Set(sets.map(({ spec }) => text(spec?.serviceName)));
  const services = objects.filter(({ kind, metadata }) => kind === 'Service' && asked.has(text(metadata?.name)));
  const found = new Set([...sets, ...services].map(({ metadata }) => text(metadata?.namespace)).filter(Boolean));
  return found.size === 1 ? [...found][0] : undefined;
}
