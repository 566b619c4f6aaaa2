// The pods and StatefulSets that operators create for the custom resources in the manifests.
import { isCustomResource } from './made-objects';
import { OPERATORS, operatorOf } from '../../../facts/catalogs/operators';
import { type Json, map, text } from '../../values/json';
import { type ObjectSet, namespaceOf } from '../object-set';
import { oncePerInput } from '../per-container';
import { requiredLabels, workloadsOf } from '../workloads';

/** Fields that show that a custom resource describes pods, even if its operator is not known. */
const POD_FIELDS = ['replicas', 'instances', 'image', 'podTemplate', 'volumeClaimTemplate', 'volumeClaimTemplates'];
/** The resources of the Prometheus operator run pods even with an empty spec. */
const MONITORING_KINDS = ['Prometheus', 'PrometheusAgent', 'Alertmanager', 'ThanosRuler'];
/** Label keys that anyone uses, so that they do not point to an operator. */
const COMMON_KEY = /^(app|name|k8s-app|component|app\.kubernetes\.io\/.*)$/;
/** Label keys whose value is the name of the custom resource, such as `cnpg.io/cluster`. */
const NAMING_KEY = /(cluster|name)$/i;

/** The custom resources that describe pods. Each entry begins with the namespace and a slash. */
interface Resources {
  readonly names: ReadonlySet<string>;
  /** The domains of their API groups, such as `cnpg.io`. */
  readonly domains: ReadonlySet<string>;
  /** The names that are built from their kinds and components, such as `vmselect` and `vmselect-metrics`. */
  readonly components: ReadonlySet<string>;
}

/** Whether a label selector is written for pods that an operator creates. */
export function selectsOperatorPods(all: ObjectSet, namespace: string, selector: Json): boolean {
  const { names, domains } = resourcesIn(all);
  if (names.size === 0) return false;
  return requiredLabels(selector).some(([key, value]) => {
    // A label that a workload in the manifests has may be meant for that workload.
    if (workloadsOf(all).firstSelectedBy(namespace, { matchLabels: { [key]: value } }, () => true)) return false;
    if (COMMON_KEY.test(key)) return isOperatorWorkload(all, namespace, value);
    const isKeyOfOperator = domains.has(`${namespace}/${domainOf(key)}`);
    if (isKeyOfOperator && !NAMING_KEY.test(key)) return true;
    const owners = isKeyOfOperator ? possibleOwners(value) : [value];
    return owners.some((name) => names.has(`${namespace}/${name}`));
  });
}

/**
 * Whether an operator probably creates a workload with this name. Operators add a prefix or a suffix to the name of
 * their resource. That shows nothing if a StatefulSet in the manifests is named in the same way.
 */
export function isOperatorWorkload(all: ObjectSet, namespace: string, name: string): boolean {
  if (all.find('StatefulSet', namespace, name)) return false;
  const { names, components } = resourcesIn(all);
  if (names.has(`${namespace}/${name}`) || components.has(`${namespace}/${name}`)) return true;
  return possibleOwners(name)
    .map((owner) => `${namespace}/${owner}`)
    .some((owner) => names.has(owner) && !partsOfSetNames(all).has(owner));
}

const partsOfSetNames = oncePerInput(
  (all): ReadonlySet<string> =>
    new Set(all.sets.flatMap(({ namespace, name }) => possibleOwners(name).map((part) => `${namespace}/${part}`))),
);

/** Whether a label key has the domain of a known operator, even if none of its resources is in the manifests. */
export function isOperatorLabel(key: string): boolean {
  return OPERATORS.some(({ groups }) => groups.some((group) => domainOf(group) === domainOf(key)));
}

/** The name itself, the name without any number of its last words, and the name without its first word. */
function possibleOwners(name: string): string[] {
  const words = name.split('-');
  return [...words.map((_, i) => words.slice(0, i + 1)), words.slice(1)].map((part) => part.join('-'));
}

const resourcesIn = oncePerInput((all): Resources => {
  const resources = all.objects.filter(describesPods);
  return {
    names: new Set(resources.map((each) => `${namespaceOf(each)}/${text(each.metadata?.name)}`)),
    components: new Set(resources.flatMap(componentsOf)),
    domains: new Set(resources.map((each) => `${namespaceOf(each)}/${domainOf(each.apiVersion)}`)),
  };
});

/** A section of the spec with its own number of replicas describes a workload. */
function componentsOf(resource: Json): string[] {
  const sections = Object.entries(map(resource.spec)).filter(
    ([, section]) => (section?.replicas ?? section?.replicaCount) !== undefined,
  );
  const name = text(resource.metadata?.name);
  return [String(resource.kind).toLowerCase(), ...sections.map(([field]) => field)]
    .flatMap((part) => [part, `${part}-${name}`, `${name}-${part}`])
    .map((each) => `${namespaceOf(resource)}/${each}`);
}

function describesPods(object: Json): boolean {
  if (!isCustomResource(object)) return false;
  const [group] = object.apiVersion.split('/');
  const kind = text(object.kind) ?? '';
  const isKnown = operatorOf(group, kind) !== undefined || MONITORING_KINDS.includes(kind);
  return isKnown || POD_FIELDS.some((field) => field in map(object.spec));
}

/** The last two parts of the domain in an API version or a label key. */
function domainOf(name: string): string {
  return name.split('/')[0].split('.').slice(-2).join('.');
}
