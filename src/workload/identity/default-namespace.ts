import type { ApiObject } from 'cdk8s';
import { dnsZones } from './dns-zones';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import type { Json } from '../../model/values/json';
import { NamedInDefault, namespaceExplicit } from '../../rules/identity/namespace-explicit';
import type { AppView } from '../stages/app-view';
import type { DeclarationProblem } from '../stages/problem';

/**
 * Reports a workload without a namespace if any object of the app names one of its Services in `default`. The rule
 * `namespace-explicit` sees neither other charts nor custom resources.
 */
export function defaultNamespaceProblems(
  statefulSet: Json,
  objects: readonly ApiObject[],
  view: AppView,
): DeclarationProblem[] {
  if (statefulSet.metadata?.namespace !== undefined || view.once(namedInDefault).isEmpty) return [];
  const services = objects.filter(({ kind }) => kind === 'Service').map(({ name }) => name);
  const unplaced = [statefulSet.spec?.serviceName, ...services].filter(
    (name) => !view.namespacesOf('Service', name).includes(DEFAULT_NAMESPACE),
  );
  const problem = view.once(namedInDefault).problemOf(unplaced);
  if (problem === undefined) return [];
  const message = String(problem.message);
  return [{ ...problem, message, ruleId: namespaceExplicit.id, acknowledgeable: true, field: 'metadata.namespace' }];
}

function namedInDefault(view: AppView): NamedInDefault {
  // A CoreDnsPatch creates its objects only after the rules have run.
  const zones = view.once(dnsZones).map((ofPatch) => [...ofPatch]);
  return new NamedInDefault([...view.rendered.inAllCharts().map(({ json }) => json), ...zones]);
}
