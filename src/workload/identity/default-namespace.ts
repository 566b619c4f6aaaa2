import type { ApiObject } from 'cdk8s';
import type { AppView } from '../stages/app-view';
import { dnsZones } from './dns-zones';
import type { DeclarationProblem } from '../stages/problem';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { servicesNamedInDefault } from '../../model/objects/hosts/service-hosts';
import type { Json } from '../../model/values/json';
import { assumedNamespace, namespaceExplicit } from '../../rules/identity/namespace-explicit';

/**
 * Warns if a workload has no namespace, and any object of the app names one of its Services in `default`. The rule
 * `namespace-explicit` sees neither other charts nor custom resources.
 */
export function defaultNamespaceProblems(
  statefulSet: Json,
  objects: readonly ApiObject[],
  view: AppView,
): DeclarationProblem[] {
  if (statefulSet.metadata?.namespace !== undefined) return [];
  const services = objects.filter(({ kind }) => kind === 'Service').map(({ name }) => name);
  const service = [statefulSet.spec?.serviceName, ...services].find(
    (name) => view.once(namedInDefault).has(name) && !view.namespacesOf('Service', name).includes(DEFAULT_NAMESPACE),
  );
  if (service === undefined) return [];
  const { message, fix } = assumedNamespace(service);
  return [
    {
      ruleId: namespaceExplicit.id,
      severity: 'warning',
      acknowledgeable: true,
      field: 'metadata.namespace',
      message: String(message),
      fix,
    },
  ];
}

function namedInDefault(view: AppView): ReadonlySet<string> {
  // A CoreDnsPatch creates its objects only after the rules have run.
  const zones = view.once(dnsZones).map((ofPatch) => [...ofPatch]);
  return servicesNamedInDefault([...view.rendered.inAllCharts().map(({ json }) => json), ...zones]);
}
