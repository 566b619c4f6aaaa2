import { type Certainty, type ContainerPath, type Landing, landingOf } from './landing';
import { commandLine } from '../objects/containers/container-inputs';
import { oncePerContainer } from '../objects/per-container';
import { type DataPlace, dataPlaces, mayBeMoved, seemsToStay, vendorDataPlaces } from '../objects/servers/data-place';
import type { ContainerView, SetView } from '../objects/set-view';
import { type MountView, isWithin, mountsBelow, normalPath } from '../objects/storage/mounts';

/** A directory in which a known image keeps its data. */
export class DataPath implements ContainerPath {
  readonly path: string;
  readonly landing: Landing;
  private knownCertainty?: Certainty;

  constructor(
    private readonly set: SetView,
    private readonly holder: ContainerView,
    readonly place: DataPlace,
    /** Whether the directory is that of another vendor's image of the server. */
    readonly isOfVendor: boolean,
  ) {
    this.path = place.directory;
    this.landing = landingOf(set, holder, this.path, place.volume === undefined ? [] : [place.volume]);
  }

  /** This reads all of the container's settings, so ask only once the landing has turned out to be wrong. */
  get certainty(): Certainty {
    return (this.knownCertainty ??= this.findCertainty());
  }

  /** The mounts that are inside the directory, and so hold only a part of it. */
  get innerMounts(): MountView[] {
    return mountsBelow(this.holder, this.path).filter(({ at }) => !isWithin(this.path, at!));
  }

  /** Whether an inner mount is at a subdirectory that is known to hold the data. */
  isDataPart({ at }: MountView): boolean {
    const [part] = normalPath(normalPath(at!).slice(normalPath(this.path).length))
      .slice(1)
      .split('/');
    return this.place.parts?.test(part) ?? false;
  }

  private findCertainty(): Certainty {
    const { set, holder, place } = this;
    if (place.origin !== undefined && !place.set) return runsOtherProgram(set, holder) ? 'doubtful' : 'likely';
    if (!seemsToStay(set, holder, place)) return 'doubtful';
    return place.inferred || mayBeMoved(set, holder, place) ? 'likely' : 'certain';
  }
}

/** Users state where their own command and files put the data, but a further container may run a tool of the image. */
function runsOtherProgram(set: SetView, holder: ContainerView): boolean {
  const hasOwnCommand = commandLine(holder).length > 0;
  const first = set.containers.find(({ container }) => container.image === holder.container.image);
  return hasOwnCommand && holder !== first;
}

/** The data directories of a container, as far as the facts about its image and its settings show them. */
export const dataPaths = oncePerContainer((set, holder): readonly DataPath[] => [
  ...dataPlaces(set, holder).map((place) => new DataPath(set, holder, place, false)),
  ...vendorDataPlaces(set, holder).map((place) => new DataPath(set, holder, place, true)),
]);
