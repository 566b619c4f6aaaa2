import { type Fact, fact, sortedBy } from './snapshot-block';
import { RESTORE_GUARD } from '../../../model/identity/labels';
import type { ContainerView, SetView } from '../../../model/objects/set-view';
import { claimNames, devicesOf, isWithin, type MountView, mountsOf } from '../../../model/objects/storage/mounts';
import { isSecretName } from '../../../model/secrets/names';
import { type Json, isMap, isSet, list, map, text } from '../../../model/values/json';
import { pairs } from '../../../model/values/selector';

/** Sources of pod volumes that hold no data of their own, or lose it with the pod. */
const WITHOUT_DATA = ['configMap', 'secret', 'projected', 'downwardAPI', 'image', 'emptyDir'];
/** The fields of a volume source that say where the data is. Others are left out, as they may hold credentials. */
const LOCATION_FIELDS = [
  'claimName',
  'driver',
  'volumeHandle',
  'server',
  'path',
  'volumeID',
  'pdName',
  'diskName',
  'shareName',
  'endpoints',
  'targetPortal',
  'iqn',
  'lun',
  'pool',
  'image',
  'volumePath',
];

/** Describes the volumes of a StatefulSet that hold data, where they are mounted, and when their PVCs are deleted. */
export function volumeFacts(set: SetView): Fact[] {
  // The order of the templates is kept, because the API server rejects a change of it.
  const templates = set.claims.map((claim, i) => ({ name: set.claimNameAt(i), lines: templateLines(claim) }));
  const podVolumes = set.volumes
    .filter((volume) => !claimNames(set).has(volume.name) && holdsData(volume))
    .map((volume) => ({ name: String(volume.name), lines: podVolumeLines(volume) }));
  const volumes = [...templates, ...sortedBy(podVolumes, ({ name }) => name)];
  if (volumes.length === 0) return [fact('volume', 'none that outlives a pod')];

  const names = new Set(volumes.map(({ name }) => name));
  return [
    ...volumes.map(({ name, lines: [first, ...rest] }) =>
      fact('volume', `${name}: ${first}`, ...rest, ...useLines(set, name, names)),
    ),
    ...(templates.length > 0 ? [fact('retention', retention(set))] : []),
  ];
}

/** Describes the spec of a PVC or of a volume claim template. */
export function claimLines(claimSpec: Json): string[] {
  const { resources, accessModes, storageClassName, volumeMode, ...rest } = map(claimSpec);
  const { requests, limits } = map(resources);
  const summary = [
    String(map(requests).storage ?? 'no size'),
    list(accessModes).join(' and ') || 'no access mode',
    storageClass(storageClassName),
    ...(isSet(volumeMode) && volumeMode !== 'Filesystem' ? [volumeMode] : []),
  ];
  const others = Object.entries({ ...rest, limits }).filter(([, value]) => isSet(value));
  return [summary.join(', '), ...others.map(([field, value]) => `${field} ${inline(value)}`).sort()];
}

/** Describes the spec of a PersistentVolume. */
export function persistentVolumeLines(volumeSpec: Json): string[] {
  const { capacity, accessModes, storageClassName, volumeMode, claimRef, nodeAffinity, ...rest } = map(volumeSpec);
  const asClaim = { resources: { requests: capacity }, accessModes, storageClassName: storageClassName ?? '' };
  return [
    ...claimLines({ ...asClaim, volumeMode, nodeAffinity }),
    ...sourceLines(rest),
    ...(claimRef ? [`reserved for the PVC ${claimRef.namespace}/${claimRef.name}`] : []),
    `reclaim policy ${rest.persistentVolumeReclaimPolicy ?? 'Retain'}`,
  ];
}

function storageClass(name: unknown): string {
  if (!isSet(name)) return 'default StorageClass';
  return name === '' ? 'no StorageClass' : `StorageClass ${name}`;
}

/** The labels and annotations of a template are shown because they cannot be changed either. */
function templateLines({ metadata, spec }: Json): string[] {
  const entries = ['labels', 'annotations'].flatMap((field) => {
    const all = pairs(map(metadata)[field]).sort();
    return all.length > 0 ? [`${field} ${all.join(', ')}`] : [];
  });
  return [...claimLines(spec), ...entries];
}

function holdsData(volume: Json): boolean {
  return Object.keys(volume).some((field) => isMap(volume[field]) && !WITHOUT_DATA.includes(field));
}

function podVolumeLines(volume: Json): string[] {
  if (!volume.ephemeral) return sourceLines(volume);
  const [summary, ...rest] = claimLines(volume.ephemeral.volumeClaimTemplate?.spec);
  return [`${summary}, deleted with its pod`, ...rest];
}

/** Names each volume source among the fields, such as `nfs`, with its location. */
function sourceLines(fields: Json): string[] {
  const sources = Object.keys(fields).filter((field) => isMap(fields[field]));
  return sources.sort().map((type) => {
    const location = LOCATION_FIELDS.filter((field) => isSet(fields[type][field]));
    return [type, ...location.map((field) => `${field} ${fields[type][field]}`)].join(', ');
  });
}

/** Formats a value on one line, with sorted keys. */
function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (!isMap(value)) return String(value);
  const keys = Object.keys(value).filter((key) => isSet(value[key]));
  const entries = keys.sort().map((key) => `${key}: ${inline(value[key])}`);
  return `{ ${entries.join(', ')} }`;
}

/**
 * Says where the containers mount a volume, which of their settings point into it, and what hides a part of it.
 *
 * @param described the volumes that have lines of their own
 */
function useLines(set: SetView, volume: string, described: ReadonlySet<string>): string[] {
  // The guard comes and goes with a restore, and only checks that the volume is not empty.
  const users = set.containers.filter(({ container }) => container.name !== RESTORE_GUARD);
  const mounts = users.flatMap((holder) => [...mountsOf(holder), ...devicesOf(holder)]);
  const own = mounts.filter(({ name }) => name === volume);
  if (own.length === 0) return ['not mounted'];

  const places = [...Map.groupBy(own, placeOf)].map(([place, same]) => {
    const containers = same.map(({ holder }) => holder.container.name).sort();
    return `${place} in ${containers.join(', ')}`;
  });
  const directories = own.flatMap(({ holder, at }) => (at === undefined ? [] : [{ holder, at }]));
  const settings = directories.flatMap(({ holder, at }) => settingsWithin(holder, at));
  const covered = directories.flatMap(({ holder, at }) =>
    mountsOf(holder)
      .filter((other) => !described.has(other.name) && other.at !== undefined && isWithin(other.at, at))
      .map((other) => `${other.at} is on the volume ${other.name} instead`),
  );
  return [...places.sort(), ...[...new Set(settings)].sort(), ...[...new Set(covered)].sort()];
}

function placeOf({ mount, at, holder }: MountView): string {
  if (at === undefined) return `attached as ${mount.devicePath}`;
  const subPath = mount.subPath || expanded(text(mount.subPathExpr) ?? '', holder);
  const notes = [...(subPath ? [`subPath ${subPath}`] : []), ...(mount.readOnly === true ? ['read-only'] : [])];
  return `mounted at ${at}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

/** Replaces each `$(NAME)` whose variable has a literal value. */
function expanded(expression: string, { container }: ContainerView): string {
  const valueOf = (name: string) => text(list(container.env).find((env) => env?.name === name)?.value);
  return expression.replace(/\$\((\w+)\)/g, (reference, name) => valueOf(name) ?? reference);
}

/**
 * The variables and options whose whole value is a path in a directory, such as `PGDATA`. They are found without
 * knowing the server, so that the result does not depend on the image.
 */
function settingsWithin({ container }: ContainerView, directory: string): string[] {
  const words = [...list(container.command), ...list(container.args)].map(String);
  const options = words.map((word, i) => (/^-[\w.-]+$/.test(word) ? `${word}=${words[i + 1]}` : word));
  const variables = list(container.env).map((env) => `${env?.name}=${env?.value}`);
  return [...variables, ...options].flatMap((setting) => {
    const [, name, value] = /^([\w.-]+)=(\/\S*)$/.exec(setting) ?? [];
    return value !== undefined && isWithin(value, directory) ? [`${name}=${withoutParameters(value)}`] : [];
  });
}

/**
 * Cuts off the parameters that follow the path of a database, as in `/data/app.db?_auth_pass=…` and
 * `/data/app;PASSWORD=…`. A list of paths stays whole, and so do options after a comma unless one is a secret.
 */
function withoutParameters(value: string): string {
  const [path] = value.split(/\?|;(?!\/|$)/);
  const options = [...path.matchAll(/[,&:#|]([\w.-]+)=/g)];
  return options.some(([, name]) => isSecretName(name)) ? path.slice(0, options[0].index) : path;
}

function retention(set: SetView): string {
  const { whenDeleted, whenScaled } = map(set.spec.persistentVolumeClaimRetentionPolicy);
  const fate = (policy: unknown) => (policy === 'Delete' ? 'deleted' : 'kept');
  return `PVCs are ${fate(whenScaled)} on a scale-down, and ${fate(whenDeleted)} when the StatefulSet is deleted`;
}
