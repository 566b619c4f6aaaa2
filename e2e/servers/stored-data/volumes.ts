// Turns the volumes and the variables of a pod into folders and values, as a kubelet does.
import { chmodSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { NAMESPACE } from './network';
import { applyFsGroup, newDisk } from '../../harness/pod/new-disk';
import type { Variables } from '../../harness/pod/rendered';

/** Every key of every Secret has this value. */
const SECRET = 'secret';
/** What the downward API gives for a limit. */
const LIMIT = `${2 ** 30}`;

/** What a pod finds in its cluster. */
export interface Surroundings {
  readonly objects: readonly any[];
  /** The folder that has a folder for each PVC. */
  readonly claims: string;
  /** The scripts tell clusters apart by the certificate of their CA, so this text stands in for it. */
  readonly cluster: string;
}

export interface PodFields {
  readonly name: string;
  readonly address: string;
  readonly labels: Variables;
}

function configMap({ objects, cluster }: Surroundings, name: string): Variables {
  if (name === 'kube-root-ca.crt') return { 'ca.crt': cluster };
  return objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === name)?.data ?? {};
}

function fieldOf({ name, address, labels }: PodFields, path: string): string {
  const [, label] = /^metadata\.labels\['(.*)'\]$/.exec(path) ?? [];
  if (label !== undefined) return labels[label] ?? '';
  const fields: Variables = {
    'metadata.name': name,
    'metadata.namespace': NAMESPACE,
    'metadata.uid': name,
    'status.podIP': address,
  };
  if (!(path in fields)) throw new Error(`the pod ${name} has no field ${path}`);
  return fields[path];
}

/** Replaces `$(NAME)` with the value of that variable, and `$$` with `$`. */
export function expanded(text: string, variables: Variables): string {
  return text.replace(/\$\$|\$\((\w+)\)/g, (found, name) => (name === undefined ? '$' : (variables[name] ?? found)));
}

export function variablesOf(container: any, pod: PodFields): Variables {
  const variables: Record<string, string> = {};
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    if (valueFrom?.secretKeyRef) variables[name] = SECRET;
    else if (valueFrom?.resourceFieldRef) variables[name] = LIMIT;
    else if (valueFrom) variables[name] = fieldOf(pod, valueFrom.fieldRef.fieldPath);
    else variables[name] = expanded(value, variables);
  }
  return variables;
}

/** The files of a ConfigMap, a Secret or the downward API, by their paths. */
function filesOf(source: any, pod: PodFields, surroundings: Surroundings): Array<[string, string]> {
  if (source.projected) return source.projected.sources.flatMap((each: any) => filesOf(each, pod, surroundings));
  if (source.secret) return (source.secret.items ?? [{ path: 'password' }]).map(({ path }: any) => [path, SECRET]);
  if (source.downwardAPI) {
    return source.downwardAPI.items.map(({ path, fieldRef }: any) => [
      path,
      fieldRef ? fieldOf(pod, fieldRef.fieldPath) : LIMIT,
    ]);
  }
  const data = configMap(surroundings, source.configMap.name);
  return source.configMap.items?.map(({ key, path }: any) => [path, data[key]]) ?? Object.entries(data);
}

/**
 * Creates a volume, and returns its folder.
 *
 * @param folder a new path, which every volume but a PVC uses
 */
export function prepareVolume(
  volume: any,
  folder: string,
  pod: PodFields,
  surroundings: Surroundings,
  fsGroup?: number,
): string {
  if (volume.persistentVolumeClaim) {
    const claim = join(surroundings.claims, volume.persistentVolumeClaim.claimName);
    const isNew = !existsSync(claim);
    if (isNew && fsGroup !== undefined) applyFsGroup(newDisk(claim), fsGroup);
    return newDisk(claim);
  }
  mkdirSync(folder, { recursive: true });
  if (volume.emptyDir || volume.ephemeral) {
    chmodSync(folder, 0o777);
    return folder;
  }
  for (const [path, text] of filesOf(volume, pod, surroundings)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
  symlinkSync('.', join(folder, '..data'));
  return folder;
}
