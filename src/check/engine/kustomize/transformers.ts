// The fields of a kustomization that change all of its objects in the same way.
import { type Resource, type StringPlace, type Targets, UNKNOWN, namesOf, updated, withStrings } from './resource';
import { CLUSTER_SCOPED } from '../../../model/objects/object-set';
import { type Json, list, map, text } from '../../../model/values/json';
import { addLabels, labelsOf } from '../kustomize-labels';

/** The fields in which Kustomize follows a renamed object, with the kind that each refers to. */
const REFERENCES: ReadonlyMap<string | undefined, string> = new Map([
  ['serviceName', 'Service'],
  ['service.name', 'Service'],
  ['configMap.name', 'ConfigMap'],
  ['configMapRef.name', 'ConfigMap'],
  ['configMapKeyRef.name', 'ConfigMap'],
  ['secretName', 'Secret'],
  ['secret.name', 'Secret'],
  ['secretRef.name', 'Secret'],
  ['secretKeyRef.name', 'Secret'],
  ['imagePullSecrets.name', 'Secret'],
  ['claimName', 'PersistentVolumeClaim'],
  ['volumeName', 'PersistentVolume'],
  ['serviceAccountName', 'ServiceAccount'],
  ['storageClassName', 'StorageClass'],
  ['priorityClassName', 'PriorityClass'],
]);
/** References that state the kind beside the name. */
const TYPED_REFERENCES = ['scaleTargetRef.name', 'roleRef.name', 'subjects.name'];
const NEVER_RENAMED = ['Namespace', 'CustomResourceDefinition', 'APIService'];
const SCALED_KINDS = 'StatefulSet|Deployment|ReplicaSet|ReplicationController';

/**
 * Applies one entry of `configMapGenerator` or `secretGenerator`. A new object is represented by its generator, which
 * tells the rules that it exists and that its content is unknown.
 */
export function generate(kind: string, entry: Json, targets: Targets): Resource[] {
  const { name, namespace, behavior, literals, files, envs, env } = entry;
  const [existing] = behavior === 'merge' || behavior === 'replace' ? targets.of({ kind, name }) : [];
  const metadata = existing?.object.metadata ?? { name, namespace };
  if (existing && kind === 'ConfigMap' && behavior === 'merge' && (envs ?? env ?? files) === undefined) {
    const added = list(literals).map((literal) => [text(literal)?.split('=')[0], UNKNOWN]);
    existing.object = updated(existing.object, ['data'], (data) => ({ ...map(data), ...Object.fromEntries(added) }));
    existing.hasUnknownValue = true;
    return [];
  }
  if (existing) existing.object = undefined;
  return [{ object: { apiVersion: 'builtin', kind: `${kind}Generator`, metadata }, formerNames: [] }];
}

export function setNamespace(resources: readonly Resource[], { namespace }: Json): void {
  if (!text(namespace)) return;
  const accounts = new Set(resources.filter(({ object }) => object.kind === 'ServiceAccount').flatMap(namesOf));
  const moved = (subject: Json): Json =>
    subject?.name === 'default' || accounts.has(subject?.name) ? { ...subject, namespace } : subject;
  for (const resource of resources) {
    const { kind, subjects } = resource.object;
    if (Array.isArray(subjects)) resource.object = { ...resource.object, subjects: subjects.map(moved) };
    if (CLUSTER_SCOPED.has(kind) && kind !== 'Namespace') continue;
    const field = kind === 'Namespace' ? 'name' : 'namespace';
    resource.object = updated(resource.object, ['metadata', field], () => namespace);
  }
}

export function rename(resources: readonly Resource[], { namePrefix, nameSuffix }: Json): void {
  const [prefix, suffix] = [text(namePrefix) ?? '', text(nameSuffix) ?? ''];
  if (prefix + suffix === '') return;
  for (const resource of resources) {
    if (resource.written === undefined || NEVER_RENAMED.includes(resource.object.kind)) continue;
    const names = namesOf(resource);
    resource.formerNames = names;
    resource.object = updated(resource.object, ['metadata', 'name'], () => prefix + names[0] + suffix);
  }
}

/** Lets the references to renamed objects use their new names. Host names in commands and variables stay as they are. */
export function followNames(resources: readonly Resource[]): void {
  const newNames = new Map<string, string>();
  for (const resource of resources) {
    for (const name of resource.formerNames) {
      newNames.set(`${text(resource.object.kind)} ${name}`, namesOf(resource)[0]);
    }
  }
  if (newNames.size === 0) return;
  for (const resource of resources) newNames.delete(`${text(resource.object.kind)} ${namesOf(resource)[0]}`);
  const followed = (name: string, { key, holder, holderKey }: StringPlace): string => {
    const field = `${holderKey}.${key}`;
    const kind = TYPED_REFERENCES.includes(field) ? text(holder.kind) : (REFERENCES.get(key) ?? REFERENCES.get(field));
    return (kind && newNames.get(`${kind} ${name}`)) ?? name;
  };
  for (const resource of resources) resource.object = withStrings(resource.object, followed);
}

export function setMetadata(resources: readonly Resource[], kustomization: Json): void {
  const ofPods = labelsOf(kustomization);
  const pairs = [...list(kustomization.labels).map((entry) => entry?.pairs), kustomization.commonLabels];
  const added = {
    labels: Object.fromEntries(pairs.flatMap((each) => Object.entries(map(each)))),
    annotations: map(kustomization.commonAnnotations),
  };
  const fields = Object.entries(added).filter(([, values]) => Object.keys(values).length > 0);
  for (const resource of resources) {
    for (const [field, values] of fields) {
      resource.object = updated(resource.object, ['metadata', field], (old) => ({ ...map(old), ...values }));
    }
    for (const labels of ofPods) addLabels((resource.object = { ...resource.object }), labels);
  }
}

export function setReplicas(targets: Targets, { replicas }: Json): void {
  for (const { name, count } of list(replicas).map(map)) {
    for (const resource of targets.of({ kind: SCALED_KINDS, name })) {
      resource.object = updated(resource.object, ['spec', 'replicas'], () => count);
    }
  }
}

export function setImages(resources: readonly Resource[], { images }: Json): void {
  const entries = new Map(list(images).map((entry) => [entry?.name, map(entry)]));
  if (entries.size === 0) return;
  const replaced = (image: string, { key }: StringPlace): string => {
    if (key !== 'image') return image;
    const name = image.replace(/@.*/, '').replace(/:[^/]*$/, '');
    const { newName, newTag, digest } = entries.get(name) ?? entries.get(image) ?? {};
    const tag = typeof newTag === 'number' ? String(newTag) : text(newTag);
    const version = (tag ? `:${tag}` : '') + (text(digest) ? `@${digest}` : '');
    return (text(newName) ?? name) + (version || image.slice(name.length));
  };
  for (const resource of resources) resource.object = withStrings(resource.object, replaced);
}

/** The fields of a kustomization that do the same as an entry of `transformers`; undefined for a plugin. */
export function fieldsOfTransformer(config: Json): Json {
  if (config.apiVersion !== 'builtin') return undefined;
  const reaches = (word: string): boolean => list(config.fieldSpecs).some((spec) => text(spec?.path)?.includes(word));
  switch (config.kind) {
    case 'PatchTransformer':
      return { patches: [config] };
    case 'ImageTagTransformer':
      return { images: [config.imageTag] };
    case 'ReplicaCountTransformer':
      return { replicas: [config.replica] };
    case 'ReplacementTransformer':
      return { replacements: config.replacements };
    case 'NamespaceTransformer':
      return { namespace: config.metadata?.namespace };
    case 'PrefixSuffixTransformer':
      return { namePrefix: config.prefix, nameSuffix: config.suffix };
    case 'AnnotationsTransformer':
      return { commonAnnotations: config.annotations };
    case 'LabelTransformer':
      return {
        labels: [
          { pairs: config.labels, includeSelectors: reaches('selector'), includeTemplates: reaches('template') },
        ],
      };
    default:
      return undefined;
  }
}
