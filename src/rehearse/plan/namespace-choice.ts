// Many Helm charts write their namespace into addresses, but not into the metadata of their objects.
import type { Refusal } from './refusal';
import { hasAppliedKind, lacksNamespace } from './selection';
import { addressesIn, serviceNamesIn } from './service-addresses';
import { type Version, workloadsIn } from './version';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { ObjectSet, namespaceOf } from '../../model/objects/object-set';
import { referencesOf } from '../../model/objects/references';
import { type Json, list, text } from '../../model/values/json';
import { enumerated } from '../names';

/** Charts also put these into the namespaces of other tools, such as a ConfigMap with a dashboard. */
const OFTEN_ELSEWHERE = ['ConfigMap', 'Secret', 'Role', 'RoleBinding'];

export interface NamespaceChoice {
  /** Undefined if any namespace will do. */
  readonly name?: string;
  readonly refusals: readonly Refusal[];
}

/** Finds the namespace for which the objects without one were rendered. The strongest kind of evidence decides. */
export function chooseNamespace(input: readonly Json[]): NamespaceChoice {
  const objects = input.filter(hasAppliedKind);
  const unplaced = objects.filter(lacksNamespace);
  if (unplaced.length === 0) return { refusals: [] };
  const evidence = [
    addressesIn(objects, serviceNamesIn(unplaced))
      .filter(({ isCertain }) => isCertain)
      .map(({ namespace }) => namespace),
    namespacesOfSubjects(objects, unplaced),
    objects.filter(({ kind }) => kind === 'StatefulSet').map(namespaceOf),
    companionsOf(unplaced, objects).map(namespaceOf),
  ];
  const candidates = evidence.map((names) => [...new Set(names)].filter(canBeCreated));
  const names = candidates.find(({ length }) => length > 0) ?? [];
  if (names.length <= 1) return { name: names[0], refusals: [] };
  const message = `some objects have no namespace, and the manifests name ${enumerated(names)}`;
  const fix = 'pass --namespace with the one for which the manifests were rendered';
  return { name: names[0], refusals: [{ where: 'the input', message, fix }] };
}

/** The Services that get a namespace in which their pods would not look for them. */
export function misplacedServices(input: readonly Json[], { applied }: Version, chosen: string): Refusal[] {
  const addresses = addressesIn(applied.objects, serviceNamesIn(input.filter(lacksNamespace))).filter(
    ({ isCertain }) => isCertain,
  );
  return [...Map.groupBy(addresses, ({ service }) => service)].flatMap(([service, ofService]) => {
    if (ofService.some(({ namespace }) => applied.find('Service', namespace, service))) return [];
    const [{ name, namespace }] = ofService;
    const message = `it has no namespace and would get ${chosen}, but the pods would connect to ${name}`;
    const fix = canBeCreated(namespace)
      ? `pass --namespace ${namespace}`
      : `give the manifests a namespace other than ${namespace}: in the props of the chart, or with helm template --namespace`;
    return [{ where: `Service ${service}`, message, fix }];
  });
}

function canBeCreated(namespace: string): boolean {
  return !['', DEFAULT_NAMESPACE, 'kube-system', 'kube-public', 'kube-node-lease'].includes(namespace);
}

/** A RoleBinding names the namespace of its ServiceAccount. */
function namespacesOfSubjects(objects: readonly Json[], unplaced: readonly Json[]): string[] {
  const accounts = new ObjectSet(unplaced);
  return objects
    .flatMap(({ subjects }) => list(subjects))
    .filter((subject) => subject?.kind === 'ServiceAccount' && accounts.find(subject.kind, '', subject.name))
    .map(({ namespace }) => text(namespace) ?? '');
}

/** The objects that belong into the same namespace as the pods. */
function companionsOf(unplaced: readonly Json[], objects: readonly Json[]): Json[] {
  const references = workloadsIn(new ObjectSet(unplaced)).flatMap((pods) => referencesOf(pods));
  const needed = new Set(references.map(({ kind, name }) => `${kind}/${name}`));
  return objects.filter(
    ({ kind, metadata }) => !OFTEN_ELSEWHERE.includes(kind) || needed.has(`${kind}/${metadata.name}`),
  );
}
