import { type DataPath, dataPaths } from './data-paths';
import { isEphemeral, missesVolumes } from './landing';
import { mustKeepData, runningContainers, runsServer } from './server-role';
import { volatileData } from './volatile-data';
import { writtenPaths } from './written-paths';
import type { SoftwareFacts } from '../../facts/software';
import { oncePerContainer } from '../objects/per-container';
import { softwareWithData } from '../objects/servers/data-place';
import type { ContainerView, SetView } from '../objects/set-view';
import { type MountView, devicesOf, mountsOf, normalPath, usedVolumes } from '../objects/storage/mounts';
import { type VolumeView, kindOfVolume, volumesOf } from '../objects/storage/volumes';

/** A container mounts a PVC, but not where its data is. */
export interface MisplacedClaim {
  /**
   * - `hidden`: the PVC is above a VOLUME of the image.
   * - `former`: the PVC is where older versions kept their data.
   * - `below`: the PVC holds only a subdirectory.
   * - `elsewhere`: the PVC is at an unrelated path.
   */
  readonly kind: 'hidden' | 'former' | 'below' | 'elsewhere';
  readonly data: DataPath;
  readonly mount: MountView;
  /** Another data directory that is on this mount, and would be lost if the mount were moved. */
  readonly held?: DataPath;
}

/** A container that has data to keep mounts no PVC. */
export interface MissingClaim {
  /**
   * - `no claim`: the pods have no PVC at all.
   * - `unused template`: no container mounts one of the claim templates.
   * - `not mounted`: the pods have a PVC, which this container does not mount.
   */
  readonly kind: 'no claim' | 'unused template' | 'not mounted';
  readonly software: SoftwareFacts;
  /** Undefined if the manifests do not show the directory. The data is lost wherever it is. */
  readonly data?: DataPath;
  /** A PVC that no running container mounts, and so may be meant for this one. */
  readonly spare?: VolumeView;
}

/** The data directories of a container that miss the PVCs which it mounts. */
export const misplacedClaims = oncePerContainer((set, holder): readonly MisplacedClaim[] => {
  const paths = dataPaths(set, holder);
  const offClaims = paths.filter(({ landing }) => landing.kind !== 'PVC');
  if (offClaims.length === 0) return [];
  const claims = mountsOf(holder).filter(({ name, at }) => at?.startsWith('/') && kindOfVolume(set, name) === 'PVC');
  if (claims.length === 0) return [];
  // If one VOLUME of an image is on a PVC, the others probably hold nothing that has to last.
  const isSpareVolume = ({ kind, data }: MisplacedClaim) =>
    kind === 'elsewhere' && data.place.origin === 'volume' && offClaims.length < paths.length;
  return offClaims
    .flatMap((data) => misplacement(set, data, claims) ?? [])
    .filter((misplaced) => !isSpareVolume(misplaced))
    .filter(({ data }) => data.certainty !== 'doubtful')
    .map((misplaced) => ({ ...misplaced, held: paths.find((each) => isHeldBy(misplaced.mount, each)) }));
});

function isHeldBy(mount: MountView, data: DataPath): boolean {
  const holdsPart = data.innerMounts.includes(mount) && data.isDataPart(mount);
  return holdsPart || (data.landing.kind === 'PVC' && data.landing.mount === mount);
}

function misplacement(set: SetView, data: DataPath, claims: readonly MountView[]): MisplacedClaim | undefined {
  const { landing, place } = data;
  const [firstClaim] = claims;
  const inner = data.innerMounts.filter((mount) => claims.includes(mount));
  if (inner.some((mount) => data.isDataPart(mount))) return undefined;
  if (landing.mount && !claims.includes(landing.mount)) {
    const isLost = isEphemeral(landing) && inner.length > 0 && mustKeepData(set, firstClaim.holder, place.software);
    return isLost && !hasVolatileData(set, firstClaim.holder) ? { kind: 'below', data, mount: inner[0] } : undefined;
  }
  if (inner.length > 0 && place.parts) return { kind: 'below', data, mount: inner[0] };
  if (landing.mount) return { kind: 'hidden', data, mount: landing.mount };
  const former = claims.find(({ at }) => !place.set && normalPath(at!) === place.former);
  if (former) return { kind: 'former', data, mount: former };
  return { kind: inner.includes(firstClaim) ? 'below' : 'elsewhere', data, mount: firstClaim };
}

/** The data that a container loses because it mounts no PVC, unless `volatileData()` has it. */
export const missingClaim = oncePerContainer((set, holder): MissingClaim | undefined => {
  const used = [...mountsOf(holder), ...devicesOf(holder)].map(({ name }) => volumesOf(set).get(name));
  // A mount of a volume that does not exist is probably a misspelt mount of the PVC.
  if (used.some((volume) => volume === undefined || volume.kind === 'PVC')) return undefined;
  const software = softwareWithData(set, holder);
  if (software === undefined || hasVolatileData(set, holder)) return undefined;

  const paths = dataPaths(set, holder);
  const data = paths.find((each) => isUnprotected(set, each) && each.certainty !== 'doubtful');
  const mayBeKept = used.some((volume) => volume!.outlivesPod || volume!.kind === 'other');
  if (data === undefined && mayBeKept) return undefined;

  const claims = [...volumesOf(set).values()].filter(({ kind }) => kind === 'PVC');
  const spare = spareAmong(set, claims);
  // A PVC that nothing else uses shows that even the data of a cache is meant to last.
  const isMeantToLast = spare !== undefined && holder === set.containers[0] && runsServer(set, holder, software);
  if (!isMeantToLast && !mustKeepData(set, holder, software)) return undefined;
  const kind = kindOfMissing(set, claims);
  // A server that cannot write its data at all has none to lose, and gets a finding about that instead.
  const cannotWrite = writtenPaths(set, holder).some((write) => write.data && write.landing.readOnly);
  return cannotWrite && kind !== 'unused template' ? undefined : { kind, software, data, spare };
});

function spareAmong(set: SetView, claims: readonly VolumeView[]): VolumeView | undefined {
  const entries = runningContainers(set).flatMap((holder) => [...mountsOf(holder), ...devicesOf(holder)]);
  return claims.find((claim) => !entries.some(({ name }) => name === claim.name));
}

function kindOfMissing(set: SetView, claims: readonly VolumeView[]): MissingClaim['kind'] {
  if (claims.length === 0) return 'no claim';
  const used = usedVolumes(set);
  return claims.some(({ name, isTemplate }) => isTemplate && !used.has(name)) ? 'unused template' : 'not mounted';
}

/** Whether no part of a directory is on a volume that outlives the pod. */
function isUnprotected(set: SetView, data: DataPath): boolean {
  const hasKeptPart = data.innerMounts.some(({ name }) => volumesOf(set).get(name)?.outlivesPod);
  return !hasKeptPart && (missesVolumes(data.landing) || isEphemeral(data.landing));
}

function hasVolatileData(set: SetView, holder: ContainerView): boolean {
  return volatileData(set).some(({ mount }) => mount.holder === holder);
}
