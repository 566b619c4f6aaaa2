import { BY_RECREATING } from '../safe-fixes';
import { CLAIM, among, claimAt, constraintRule, isFilled } from './rows';
import { isDnsLabel, isDnsSubdomain } from '../../model/identity/dns-names';
import { oncePerInput } from '../../model/objects/per-container';
import { type Json, isSet, map, shown, text } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';
import { explained, causing } from '../../text/message';
import type { Fault, FieldContext } from '../fields/constraint';
import { since } from '../rule';

/** The values of `accessModes`. */
const ACCESS_MODES: readonly string[] = ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'];

/** The abbreviations of access modes that kubectl prints, and that users copy into manifests. */
const SHORT_MODES: Readonly<Record<string, string>> = {
  RWO: 'ReadWriteOnce',
  ROX: 'ReadOnlyMany',
  RWX: 'ReadWriteMany',
  RWOP: 'ReadWriteOncePod',
};

const MODES = `${CLAIM}.spec.accessModes`;
const NO_CLAIMS = 'its PVCs are rejected and no pod starts';

export const vctNameLabel = constraintRule({
  id: 'vct-name-label',
  title: 'the name of a volume claim template is a DNS label of at most 63 characters',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L120',
  rejected: since(34),
  effect: 'it is also the name of a volume in every pod, so neither the PVC nor the pod can be created',
  rows: [
    {
      field: `${CLAIM}.metadata.name`,
      required: 'always',
      accepts: isDnsLabel,
      message: (name) =>
        name === undefined
          ? 'a volume claim template has no name'
          : `volume claim template name ${shown(name)} is not a DNS label`,
      fix: 'use at most 63 lower-case letters, digits and "-", and do so before the first apply, because it cannot be renamed later',
    },
  ],
});

export const vctAccessModes = constraintRule({
  id: 'vct-access-modes',
  title: 'a volume claim template lists at least one access mode',
  source: 'kubernetes v1.36.3 pkg/apis/apps/validation/validation.go L117; kubernetes#132211',
  rejected: since(34),
  effect: 'its PVCs are rejected, no pod starts, and an update cannot repair a volume claim template',
  rows: [
    {
      field: MODES,
      required: 'always',
      accepts: isFilled,
      message: (modes, at) =>
        `volume claim template ${claimAt(at)} has ${modes === undefined ? 'no' : `${shown(modes)} for`} access modes`,
      fix: 'write accessModes: [ReadWriteOnce]',
      correction: { set: { accessModes: '[ReadWriteOnce]' } },
    },
  ],
});

export const vctAccessModeValue = constraintRule({
  id: 'vct-access-mode-value',
  title: `the access modes of a volume claim template are among ${ACCESS_MODES.join(', ')}`,
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L2479, run on 1.28.15 and 1.36.3',
  rejected: since(34),
  rows: [
    {
      field: `${MODES}[]`,
      ...among(...ACCESS_MODES),
      message: (mode, at) =>
        explained(
          `${shown(mode)} is not an access mode`,
          `the PVCs of template ${claimAt(at)} are rejected and no pod starts`,
        ),
      fix: (mode) =>
        `write ${Object.hasOwn(SHORT_MODES, mode) ? SHORT_MODES[mode] : `one of ${ACCESS_MODES.join(', ')}`}`,
      correction: (mode) => (Object.hasOwn(SHORT_MODES, mode) ? { word: mode, by: SHORT_MODES[mode] } : undefined),
    },
  ],
});

export const vctRwopExclusive = constraintRule({
  id: 'vct-rwop-exclusive',
  title: 'ReadWriteOncePod is not combined with other access modes',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L2479',
  rejected: since(34),
  effect: `ReadWriteOncePod cannot be combined with other modes, so ${NO_CLAIMS}`,
  rows: [
    {
      field: MODES,
      accepts: (modes: string[]) =>
        !modes.includes('ReadWriteOncePod') ||
        !modes.some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode)),
      message: (modes, at) => `volume claim template ${claimAt(at)} has access modes ${shown(modes)}`,
      fix: 'write accessModes: [ReadWriteOncePod], or leave ReadWriteOncePod out',
      correction: { set: { accessModes: '[ReadWriteOncePod]' } },
    },
  ],
});

export const vctVolumeMode = constraintRule({
  id: 'vct-volume-mode',
  title: 'the volumeMode of a volume claim template is Filesystem or Block',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec: supportedVolumeModes)',
  rejected: since(34),
  effect: NO_CLAIMS,
  rows: [
    {
      field: `${CLAIM}.spec.volumeMode`,
      ...among('Filesystem', 'Block'),
      message: (mode, at) => `volumeMode of volume claim template ${claimAt(at)} is ${shown(mode)}`,
      fix: 'write Filesystem or Block, or leave it out, which means Filesystem',
    },
  ],
});

const staticVolumesIn = oncePerInput((all) => {
  const volumes = all.ofKind('PersistentVolume');
  return {
    hasOneWithoutClass: volumes.some(({ spec }) => !spec?.storageClassName),
    reservedClaims: new Set(volumes.map(({ spec }) => spec?.claimRef?.name)),
  };
});

/** Whether `storageClassName: ""` looks intended: the PVC selects its volume, or a PersistentVolume has no class or is reserved for it. */
function hasStaticVolumes({ parent, set }: FieldContext): boolean {
  const index = set!.claims.findIndex((claim) => claim?.spec === parent);
  const firstClaim = set!.claimName(set!.claimNameAt(index), set!.start);
  const { hasOneWithoutClass, reservedClaims } = staticVolumesIn(set!.all);
  return Boolean(parent.selector || parent.volumeName) || hasOneWithoutClass || reservedClaims.has(firstClaim);
}

export const vctStorageClassName = constraintRule({
  id: 'vct-storage-class-name',
  title:
    'the storageClassName of a volume claim template is a DNS subdomain, and is "" only if you create the volumes yourself',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec)',
  rejected: since(34),
  rows: [
    {
      field: `${CLAIM}.spec.storageClassName`,
      accepts: (name) => name === '' || isDnsSubdomain(name),
      message: (name) =>
        `storageClassName ${shown(name)} is not a DNS subdomain, so no StorageClass can have this name`,
      effect: 'the PVCs are rejected and no pod starts',
      fix: 'write a name that kubectl get storageclass prints, which has only lower-case letters, digits, "-" and "."',
    },
    {
      field: `${CLAIM}.spec.storageClassName`,
      accepts: (name, at) => name !== '' || hasStaticVolumes(at),
      severity: 'warning',
      rejected: false,
      message: (_, at) =>
        causing(
          `volume claim template ${claimAt(at)} has storageClassName "", which turns dynamic provisioning off`,
          'its PVCs stay Pending until you create a PersistentVolume for each',
        ),
      fix: `leave storageClassName out to use the default StorageClass, or name a StorageClass; ${BY_RECREATING}`,
    },
  ],
});

const KIBI = 1024;
/** Below this size mkfs.ext4 has no room for an empty file system. */
const SMALLEST = 96 * KIBI;
/** A smaller request almost certainly has the wrong unit. */
const PLAUSIBLE = KIBI * KIBI;

function storageFaults(requests: unknown, at: FieldContext): Fault[] {
  const { storage } = map(requests);
  const amount = parseQuantity(storage);
  if (amount !== undefined && amount >= PLAUSIBLE) return [];
  const path = ['storage'];
  const message = `volume claim template ${claimAt(at)} requests ${isSet(storage) ? shown(storage) : 'no storage'}`;
  if (amount === undefined || amount <= 0) {
    const effect =
      isSet(storage) && amount === undefined
        ? 'that is not a quantity, so the StatefulSet cannot be applied'
        : NO_CLAIMS;
    return [{ path, message, effect, fix: 'give a quantity with a binary suffix, for example storage: 10Gi' }];
  }
  const size = amount < KIBI ? `${Math.ceil(amount)} byte${amount > 1 ? 's' : ''}` : `${Math.floor(amount / KIBI)} KiB`;
  return [
    {
      path,
      severity: amount < SMALLEST ? 'error' : 'warning',
      rejected: false,
      message: causing(
        `${message}, which is ${size}`,
        amount < SMALLEST ? 'that is too small for a file system' : 'that leaves almost no room for data',
      ),
      fix: 'check the unit: Mi is mebibytes, Gi is gibibytes, Ki is about a thousandth of Mi, and m is a thousandth of a byte',
    },
  ];
}

export const vctStorageRequest = constraintRule({
  id: 'vct-storage-request',
  title: 'a volume claim template requests enough storage to hold a file system',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L2483; apimachinery pkg/api/resource/quantity.go (decoding); ' +
    'run of mkfs.ext4 1.47.0: none of 96 KiB or less',
  rejected: since(34),
  rows: [{ field: `${CLAIM}.spec.resources.requests`, required: 'always', anyType: true, faults: storageFaults }],
});

const PVC = 'PersistentVolumeClaim';
const SNAPSHOTS = 'snapshot.storage.k8s.io';

function dataSourceFaults(source: Json, at: FieldContext): Fault[] {
  const { kind, name } = source;
  const group = text(source.apiGroup) ?? '';
  const known = (kind === PVC && group === '') || (kind === 'VolumeSnapshot' && group === SNAPSHOTS);
  if (known && name) return [];
  const subject = `volume claim template ${claimAt(at)} has the dataSource ${shown(source)}`;
  const rejected = (!name || !kind || (group === '' ? kind !== PVC : !isDnsSubdomain(group))) && since(34);
  if (known) {
    return [
      {
        path: ['name'],
        rejected,
        message: `${subject} without a name`,
        effect: 'no PVC can be created',
        fix: 'name the object to copy',
      },
    ];
  }
  return [
    {
      rejected,
      message: `${subject}, which is neither a PersistentVolumeClaim nor a VolumeSnapshot`,
      effect: 'it is silently dropped, and the pod starts with an empty volume',
      fix:
        kind === 'VolumeSnapshot'
          ? `write apiGroup: ${SNAPSHOTS}`
          : `write kind: ${PVC}, or VolumeSnapshot with apiGroup: ${SNAPSHOTS}, or use dataSourceRef`,
      correction: { set: kind === 'VolumeSnapshot' ? { apiGroup: SNAPSHOTS } : { kind: PVC } },
    },
  ];
}

export const vctDataSource = constraintRule({
  id: 'vct-data-source',
  title:
    'the dataSource of a volume claim template names a PVC or a VolumeSnapshot, and other sources use dataSourceRef',
  source:
    'kubernetes v1.28.15 pkg/api/persistentvolumeclaim/util.go L72 (EnforceDataSourceBackwardsCompatibility), ' +
    'pkg/apis/core/validation/validation.go L2088 (validateDataSource); run of v1.28.15: accepted and dropped',
  rows: [
    { field: `${CLAIM}.spec.dataSource`, when: ({ parent }) => !isSet(parent.dataSourceRef), faults: dataSourceFaults },
  ],
});
