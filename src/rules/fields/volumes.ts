import {
  FILE_OWNER,
  fromMinor,
  absolutePath,
  annotations,
  dnsSubdomain,
  exact,
  exactWords,
  fileMode,
  filled,
  labels,
  nonNegativeQuantity,
  oneOf,
  projectedPath,
  range,
  some,
  words,
} from './allow';
import { EMPTY_DIR_MODES } from './gated-fields';
import { IN_TREE_SOURCES, initiated } from './in-tree-volumes';
import { CHECKED_SELECTOR, CLAIM_METADATA } from './metadata';
import { POD_CERTIFICATE, TRUST_BUNDLE } from './projected';
import { Allow, AllowWhole, sinceMinor, text } from './shape';
import { ValueCheck, typed } from './typed';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { list as listOf, map } from '../../model/values/json';
import { isQualifiedName } from '../../model/values/label-syntax';
import { parseQuantity } from '../../model/values/quantity';

const RESOURCES = /^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-.+)$/;
const UNITS_OF_CPU = ['0', '1m', '1'].map(parseQuantity);
const UNITS = ['0', '1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'].map(
  parseQuantity,
);
export const KEYED = /^metadata\.(labels|annotations)\['([^']+)'\]$/;
/** The first minor version whose downward API supports `status.hostIPs` (feature gate PodHostIPs). */
const HOST_IPS = 29;
const FIELDS = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
export const FIELDS_OF_ENV = [
  ...FIELDS,
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const FIELDS_OF_FILES = [...FIELDS, 'metadata.labels', 'metadata.annotations'];

const fieldRef = (allowed: readonly string[]) =>
  typed(
    'ObjectFieldSelector',
    {
      apiVersion: words('v1'),
      fieldPath: (value, minor) => {
        if (allowed.includes(value)) {
          return value === 'status.hostIPs' && minor < HOST_IPS
            ? `status.hostIP, because status.hostIPs needs Kubernetes 1.${HOST_IPS} or later`
            : undefined;
        }
        const [, of, key] = KEYED.exec(value) ?? [];
        if (key === undefined) return allowed.join(', ');
        return isQualifiedName(of === 'annotations' ? key.toLowerCase() : key)
          ? undefined
          : 'a key that is a qualified name';
      },
    },
    ['fieldPath'],
  );

/** A resource in the downward API. Its divisor is one, a thousandth of a CPU, or a unit such as 1Mi. */
const resourceField: Allow = (value) => {
  const { resource, divisor } = map(value);
  if (!resource) return undefined;
  if (!RESOURCES.test(String(resource))) return 'a resource such as limits.memory or requests.cpu';
  const units = String(resource).endsWith('.cpu') ? UNITS_OF_CPU : UNITS;
  return (divisor ?? undefined) === undefined || units.includes(parseQuantity(divisor))
    ? undefined
    : 'a divisor that is a unit: 1m or 1 for CPU, or a unit such as 1 or 1Mi for other resources';
};
export const RESOURCE_FIELD = typed('ResourceFieldSelector', {}, [], resourceField);
export const ENV_FIELD = fieldRef(FIELDS_OF_ENV);

/** A `resourceFieldRef` in a downward API volume, where `containerName` is required. */
const FILE_RESOURCE = typed('ResourceFieldSelector', {}, ['containerName', 'resource'], resourceField);

const ITEM = typed('KeyToPath', { path: projectedPath, mode: fileMode, user: FILE_OWNER }, ['key', 'path']);
const DOWNWARD = {
  each: typed(
    'DownwardAPIVolumeFile',
    {
      path: projectedPath,
      fieldRef: fieldRef(FIELDS_OF_FILES),
      resourceFieldRef: FILE_RESOURCE,
      mode: fileMode,
      user: FILE_OWNER,
    },
    ['path'],
    oneOf('fieldRef', 'resourceFieldRef'),
  ),
};
const FILE_DEFAULTS = { defaultMode: fileMode, defaultUser: FILE_OWNER };
/** Unlike a file, the directory of an emptyDir may have the sticky bit. */
const directoryMode: Allow = (value) =>
  value >= 0 && value <= 0o1777 ? undefined : 'a number from 0 to 1023, which is 01777 in octal';
const ITEMS = { items: { each: ITEM } };

/** We report an invalid apiGroup of a data source from this minor version on, since only some older ones reject it. */
const READS_GROUP = 34;
const SNAPSHOTS = 'snapshot.storage.k8s.io';
/** The first minor version that supports `volumeAttributesClassName` by default. */
export const ATTRIBUTES = 34;
export const className = filled('a DNS name in lower case', isDnsSubdomain);

type VolumeSource = Record<string, unknown> | undefined;

const group = (source: VolumeSource) => String(source?.apiGroup ?? '');
/**
 * Whether the API server keeps a `dataSource` without `dataSourceRef`. It silently drops all but PVCs and snapshots.
 */
const isKept = (source: VolumeSource) =>
  group(source) === ''
    ? source?.kind === 'PersistentVolumeClaim'
    : source?.kind === 'VolumeSnapshot' && group(source) === SNAPSHOTS;
const asSource = (value: unknown): VolumeSource =>
  value === null || typeof value !== 'object' ? undefined : map(value);

/**
 * Checks that `dataSource` and `dataSourceRef` are complete and name the same source.
 *
 * @param drops whether the API server first drops unsupported sources, such as one in another namespace
 */
export const sourcesOf =
  (drops: (minor: number) => boolean): AllowWhole =>
  (value, minor) => {
    const { dataSource, dataSourceRef } = map(value);
    const [old, written] = [asSource(dataSource), asSource(dataSourceRef)];
    const ref = drops(minor) && written?.namespace ? undefined : written;
    const kept = !drops(minor) || ref || isKept(old) ? old : undefined;
    if (kept && ref?.namespace) {
      return { path: ['dataSource'], expected: 'only dataSourceRef if it names a namespace' };
    }
    for (const [field, source] of [
      ['dataSource', kept],
      ['dataSourceRef', ref],
    ] as const) {
      if (!source) continue;
      if (!source.name || !source.kind) return { path: [field], expected: 'the kind and the name of the data source' };
      if (
        group(source) === ''
          ? source.kind !== 'PersistentVolumeClaim'
          : minor >= READS_GROUP && !isDnsSubdomain(group(source))
      ) {
        return {
          path: [field],
          expected: 'a DNS name as apiGroup, which every data source other than a PersistentVolumeClaim needs',
        };
      }
    }
    const differ = kept && ref && (kept.kind !== ref.kind || kept.name !== ref.name || group(kept) !== group(ref));
    return differ ? 'the same source in dataSource and dataSourceRef, or only one of them' : undefined;
  };

const CLAIM_FIELDS: Readonly<Record<string, ValueCheck>> = {
  selector: CHECKED_SELECTOR,
  volumeAttributesClassName: sinceMinor(ATTRIBUTES, text(className)),
};
/** The first minor version that validates volume claim templates, before any unsupported data source is dropped. */
const TEMPLATES_VALIDATED = 34;
const templateSources = sourcesOf((minor) => minor < TEMPLATES_VALIDATED);
const CLAIM_SPEC = typed('PersistentVolumeClaimSpec', CLAIM_FIELDS, [], (value, minor) =>
  value.dataSourceRef ? templateSources(value, minor) : undefined,
);
/** `PersistentVolumeClaim` below `volumeClaimTemplates`. */
export const CLAIM = typed('PersistentVolumeClaim', { metadata: CLAIM_METADATA, spec: CLAIM_SPEC });

const positiveStorageRequest: AllowWhole = (value) =>
  (parseQuantity(map(map(value).requests).storage) ?? 0) > 0 ? undefined : 'a size above zero in requests.storage';
const exclusiveAccessMode: Allow = (value) => {
  const modes = listOf(map(value).accessModes);
  return modes.length > 1 && modes.includes('ReadWriteOncePod')
    ? 'ReadWriteOncePod without other access modes'
    : undefined;
};
/** The metadata of an ephemeral volume's PVC may only have labels and annotations. The PVC is named after the pod. */
const nameless: Allow = (value) =>
  Object.entries(map(value)).every(
    ([key, each]) => ['labels', 'annotations'].includes(key) || [null, '', 0].includes(each),
  )
    ? undefined
    : 'only labels and annotations';
/** Checks for the spec of a standalone or ephemeral PVC, as opposed to a volume claim template. */
export const ALONE: Readonly<Record<string, ValueCheck>> = {
  ...CLAIM_FIELDS,
  volumeMode: exactWords('Filesystem', 'Block'),
  storageClassName: className,
  resources: typed('VolumeResourceRequirements', {}, [], positiveStorageRequest),
};
export const ALONE_NEEDS = ['accessModes', 'resources'];
export const MODE = exactWords('ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod');
const EPHEMERAL = typed(
  'PersistentVolumeClaimSpec',
  { ...ALONE, accessModes: { each: MODE, all: some } },
  ALONE_NEEDS,
  (value, minor) => sourcesOf(() => false)(value, minor) ?? exclusiveAccessMode(value, minor),
);

const HOST_TYPES = ['DirectoryOrCreate', 'Directory', 'FileOrCreate', 'File', 'Socket', 'CharDevice', 'BlockDevice'];

/** The first minor version that supports image volumes (feature gate ImageVolume). */
const IMAGES = 35;
const csiDriver = exact(
  'the name of a CSI driver: at most 63 characters, in the form of a DNS name',
  (value) => value.length <= 63 && isDnsSubdomain(value.toLowerCase()),
);

const SIGNED = typed(
  'ServiceAccountTokenProjection',
  { path: projectedPath, expirationSeconds: range(600, 2 ** 32), user: FILE_OWNER },
  ['path'],
);
const PROJECTED = typed('VolumeProjection', {
  serviceAccountToken: SIGNED,
  configMap: typed('ConfigMapProjection', ITEMS),
  secret: typed('SecretProjection', ITEMS),
  downwardAPI: typed('DownwardAPIProjection', { items: DOWNWARD }),
  clusterTrustBundle: TRUST_BUNDLE,
  podCertificate: POD_CERTIFICATE,
});
const TEMPLATE = typed(
  'PersistentVolumeClaimTemplate',
  { metadata: typed('ObjectMeta', { labels, annotations }, [], nameless), spec: EPHEMERAL },
  ['spec'],
);

export const VOLUME = typed(
  'Volume',
  {
    ...IN_TREE_SOURCES,
    configMap: typed('ConfigMapVolumeSource', { ...FILE_DEFAULTS, ...ITEMS }),
    secret: typed('SecretVolumeSource', { ...FILE_DEFAULTS, ...ITEMS }),
    emptyDir: typed('EmptyDirVolumeSource', {
      sizeLimit: nonNegativeQuantity,
      mode: fromMinor(EMPTY_DIR_MODES, directoryMode),
    }),
    downwardAPI: typed('DownwardAPIVolumeSource', { ...FILE_DEFAULTS, items: DOWNWARD }),
    hostPath: typed('HostPathVolumeSource', {
      path: (value) => (value.split('/').includes('..') ? 'a path without ".."' : undefined),
      type: words(...HOST_TYPES),
    }),
    nfs: typed('NFSVolumeSource', { path: absolutePath }),
    projected: typed('ProjectedVolumeSource', { ...FILE_DEFAULTS, sources: { each: PROJECTED } }),
    ephemeral: typed('EphemeralVolumeSource', { volumeClaimTemplate: TEMPLATE }, ['volumeClaimTemplate']),
    csi: typed('CSIVolumeSource', {
      driver: csiDriver,
      nodePublishSecretRef: typed('LocalObjectReference', { name: dnsSubdomain }, ['name']),
    }),
    image: sinceMinor(IMAGES, typed('ImageVolumeSource', { pullPolicy: words('Always', 'IfNotPresent', 'Never') })),
  },
  [],
  initiated,
);
