import { KubernetesObject } from '../../../harness/control-plane/resource-paths';

/** The objects of an example, moved into namespaces that no other example uses. */
export interface Isolated {
  /** The namespace for objects that have none. */
  readonly namespace: string;
  /** The namespaces that must be created, because the example has no Namespace object for them. */
  readonly namespaces: readonly string[];
  readonly objects: readonly KubernetesObject[];
  /** Translates the namespaces in a message of the API server back to those on the page. */
  readonly reported: (text: string) => string;
}

/** The cluster-scoped kinds that the examples use, each with the field that refers to it. */
const CLUSTER_SCOPED = new Map([
  ['StorageClass', 'storageClassName'],
  ['PriorityClass', 'priorityClassName'],
  ['PersistentVolume', 'volumeName'],
  ['ValidatingAdmissionPolicy', 'policyName'],
]);

/** These kinds are applied first, because other objects need them. All others keep their order. */
const ORDER = [
  'Namespace',
  'StorageClass',
  'PriorityClass',
  'PersistentVolume',
  'ServiceAccount',
  'Secret',
  'ConfigMap',
  'PersistentVolumeClaim',
  'Service',
  'Pod',
];

/** @param base a name that is unique to this example */
export function isolated(objects: readonly any[], base: string): Isolated {
  const moved = new Map<string, string>([['', base]]);
  const place = (name: unknown = '') => {
    const key = String(name);
    if (!moved.has(key)) moved.set(key, `${base}-${key}`.slice(0, 63).replace(/-+$/, ''));
    return moved.get(key)!;
  };
  const renamed = new Map(
    objects
      .filter(({ kind }) => CLUSTER_SCOPED.has(kind))
      .map(({ kind, metadata }) => [`${CLUSTER_SCOPED.get(kind)}/${metadata.name}`, `${base}-${metadata.name}`]),
  );
  const move = (object: any): KubernetesObject => {
    const { kind, metadata } = object;
    if (kind === 'Namespace') return { ...object, metadata: { ...metadata, name: place(metadata.name) } };
    const withOwnName = () => ({ ...object, metadata: { ...metadata, name: `${base}-${metadata.name}` } });
    if (CLUSTER_SCOPED.has(kind)) return withOwnName();
    if (kind === 'ValidatingAdmissionPolicyBinding') return references(withOwnName(), renamed);
    return references({ ...object, metadata: { ...metadata, namespace: place(metadata?.namespace) } }, renamed);
  };
  const all = inOrder(objects.map(move));
  const made = new Set(all.filter(({ kind }) => kind === 'Namespace').map(({ metadata }) => metadata.name));
  const back = [...moved].reverse();
  return {
    namespace: base,
    namespaces: [...moved.values()].filter((name) => !made.has(name)),
    objects: all,
    reported: (text) =>
      back.reduce(
        (now, [name, real]) => now.replace(new RegExp(`(?<![\\w-])${real}(?![\\w-])`, 'g'), name || 'default'),
        text,
      ),
  };
}

function references(value: any, renamed: ReadonlyMap<string, string>): any {
  if (Array.isArray(value)) return value.map((each) => references(each, renamed));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, renamed.get(`${key}/${each}`) ?? references(each, renamed)]),
  );
}

function inOrder(objects: readonly KubernetesObject[]): KubernetesObject[] {
  const rank = ({ kind }: KubernetesObject) => (ORDER.includes(kind) ? ORDER.indexOf(kind) : ORDER.length);
  return [...objects].sort((a, b) => rank(a) - rank(b));
}
