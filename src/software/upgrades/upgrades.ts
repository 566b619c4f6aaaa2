import type { VersionTest } from './version';
import type { SettingNames, Sourced } from '../fact';

/**
 * What a container must or must not show: a pattern over its variables (as `NAME=value`), its command line and its mounted files, or that it is
 * the server of one of our classes.
 */
export type Sign = RegExp | 'server class';

export interface Configured {
  readonly matches?: Sign;
  readonly unless?: Sign;
}

/** A section of our pages with the steps for a change to a server class. Its conditions are tested on both containers. */
export interface ManualSection extends Configured {
  readonly matches: Sign;
  /** Below docs. */
  readonly section: string;
}

/** A step between versions that does not work on the same data. `matches` is tested on the old container, `unless` on the new one. */
export interface VersionLimit extends Sourced, Configured {
  readonly step: VersionTest;
  /** Set if the new version cannot open the data at all. The message then begins by saying so. */
  readonly cannotOpen?: true;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  readonly page?: ManualSection;
  /** Set if it depends on something that manifests do not show. It is then reported as not judged. */
  readonly uncertain?: true;
}

export interface SettingPatterns extends SettingNames {
  /** Captures it from the command line or a file, where a name is not enough. */
  readonly pattern?: RegExp;
  /** Paths of mounted files whose content it is. */
  readonly file?: RegExp;
}

/** A setting that cannot simply be changed. `matches` is tested on the old container, `unless` on the new one. */
export interface StoredSetting extends Sourced, SettingPatterns, Configured {
  /** What a message calls it. Without `settings`, hazard ids are made from it, so its wording must not change. */
  readonly what: string;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  readonly page?: ManualSection;
  /** Its default, which may contain `$HOSTNAME` and `$(hostname -f)`. Without one, adding the setting is not judged. */
  readonly otherwise?: string;
  /** The default that the start script of Bitnami's image gives it instead. */
  readonly inBitnami?: string;
  readonly secret?: true;
  /** Set if it only matters whether it is there, whatever its value. It is then a switch. */
  readonly presence?: true;
  /** Set if members must agree on it: it then matters without a volume too, and not for a single server. */
  readonly betweenMembers?: true;
  /** Which changes hurt, if not all. Switches are given as `on` and `off`. */
  readonly hurts?: (from: string, to: string) => boolean;
  /** Set if it depends on something that manifests do not show. It is then reported as not judged. */
  readonly uncertain?: true;
}

/** Settings with which a server no longer starts from some version on. */
export interface RemovedSettings extends Sourced {
  readonly since: string;
  /** One entry for each setting. A `pattern` captures the name of the setting. */
  readonly names: readonly SettingPatterns[];
  /** Set if it is the entry point of the official image that refuses them. */
  readonly officialOnly?: true;
}

/** A setting that makes a server drop data or stop saving it. Switching it on is a hazard. `unless` is tested on the new container. */
export interface DestructiveSetting extends Sourced, Configured {
  /** It goes into the ids of accepted hazards, so it must not change. */
  readonly id: string;
  /** What a message says about the change. */
  readonly what: string;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  /** The setting. Without it, `matches` shows whether it is on. */
  readonly names?: SettingPatterns;
  /** The values with which it is on, if not all. */
  readonly value?: RegExp;
  /** Set if it also hurts where the pods have no persistent volume. */
  readonly withoutVolume?: true;
}

/** The pod that joins or leaves. */
export interface Joiner {
  readonly pod: string;
  readonly ordinal: number;
  /** The number of members after this one has joined or left. */
  readonly size: number;
  /** `kubectl exec … --` into the server's container of the first pod, which stays. */
  readonly exec: string;
  /** A setting of this pod in the rendering that has it. If it is missing, secret or needs quotes in a shell, no procedure is printed. */
  readonly setting: (names: SettingPatterns) => string;
}

/** A shell command, and a check whose last line shows that it worked. */
export interface ServerStep {
  readonly what: string;
  readonly command: string;
  readonly check: string;
  readonly prints: string;
}

/** The server's own commands to change its members, one at a time. `source` names the test that runs them. */
export interface MemberSteps extends Sourced, Configured {
  /** Run before the pod is removed. */
  readonly leave: (member: Joiner) => readonly ServerStep[];
  /** Run once the pod has gone. */
  readonly left?: (member: Joiner) => readonly ServerStep[];
  /** Run before the pod is created. */
  readonly announce?: (member: Joiner) => readonly ServerStep[];
  /** Options or variables that the new pod must start with. Without them it starts from the old template. */
  readonly startWith?: (member: Joiner) => ReadonlyArray<readonly [SettingPatterns, string]>;
  /** Run once the pod exists. */
  readonly join?: (member: Joiner) => readonly ServerStep[];
}

/** A server that keeps a list of its members, or divides its data among them. */
export interface Membership extends Sourced, Configured {
  /** What happens if pods just go, and what to do first. */
  readonly shrinks: string;
  /** For shrinking, if there are no `steps`. */
  readonly page?: ManualSection;
  /** What happens to new pods; absent if they join by themselves. */
  readonly grows?: string;
  /** Shows that this set has something that makes them join. */
  readonly joins?: RegExp;
  /** Set if the members vote: the setting in which they name each other. */
  readonly voters?: SettingPatterns;
  /** The setting with the name of the cluster, which tells the sets of one quorum from those of another. */
  readonly name?: SettingPatterns;
  /** The first that fits both renderings is printed. */
  readonly steps?: readonly MemberSteps[];
}

/** Adds to `Software.data` what is needed to tell whether two containers mean the same directory. */
export interface Layout extends SettingNames {
  /** The exact default in Bitnami's image. */
  readonly bitnami?: string;
  /** For settings that name a directory above or below the usual one: the way from there to it. */
  readonly offsets?: Readonly<Record<string, string>>;
  /** Whether the default is the working directory. */
  readonly workingDir?: true;
  /** Settings that move a part of the data out of the data directory, such as a transaction log. */
  readonly parts?: readonly SettingNames[];
}

/** What a server makes of the data that an earlier container has left. */
export interface Upgrades {
  /** Last parts of the names of other images with its version numbers. */
  readonly names?: readonly string[];
  /** Names of images that hold its version, which this captures. */
  readonly versionedName?: RegExp;
  /** Captures the version from tags that do not begin with it. */
  readonly tag?: RegExp;
  /** Set if the second number of a version counts patches. */
  readonly noMinors?: true;
  /** The first that applies is reported. */
  readonly versions: readonly VersionLimit[];
  /** Other servers whose data it opens, by id. Without `step` it depends on more than their versions. */
  readonly opens?: Readonly<Record<string, Sourced & { readonly step?: VersionTest }>>;
  /** Builds whose data does not suit the other builds, by a pattern over the image. */
  readonly builds?: ReadonlyArray<
    Sourced & { readonly image: RegExp; readonly outcome: string; readonly uncertain?: true }
  >;
  readonly layout?: Layout;
  /** Whether the entry point, started as root, runs the server as the image's own user. The sources are those of `Software.users`. */
  readonly dropsRoot?: true;
  /** Set if it must own its directory, so that `fsGroup` is not enough. */
  readonly mustOwn?: Sourced;
  readonly stored?: readonly StoredSetting[];
  readonly removed?: readonly RemovedSettings[];
  readonly destructive?: readonly DestructiveSetting[];
  /** Any of these shows that its data directory holds nothing worth keeping, as for a cache. */
  readonly disposable?: readonly Configured[];
  /** Any of these shows that its data directory may not hold the only copy, even with a single pod. */
  readonly copiedElsewhere?: readonly Configured[];
  /** The first that fits applies. */
  readonly membership?: readonly Membership[];
}
