import type { VersionTest } from './version';
import type { SettingNames, Sourced } from '../fact';

/**
 * A test for a container: a pattern for its variables (as `NAME=value`), command line and mounted files, or
 * `'server class'` for a container that a server class rendered.
 */
export type Sign = RegExp | 'server class';

export interface Configured {
  readonly matches?: Sign;
  readonly unless?: Sign;
}

/** The manual's section on making a change. Conditions apply to the old and the new container. */
export interface ManualSection extends Configured {
  /** The path relative to docs/, such as `software/redis.md#change-the-password`. */
  readonly section: string;
}

/** A version change that fails on existing data. `matches` is tested on the old container, `unless` on the new one. */
export interface VersionLimit extends Sourced, Configured {
  readonly step: VersionTest;
  /** Set if the new version cannot open the data at all. The message then begins by saying so. */
  readonly cannotOpen?: true;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  readonly page?: ManualSection;
  /** Set if the outcome depends on something that manifests do not show, so `diff` reports that it cannot tell. */
  readonly uncertain?: true;
}

/** An image variant whose data is incompatible with the other variants. */
export interface Build extends Sourced {
  readonly image: RegExp;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  /** If set, a change is certain only if both images match this. An image that does not may still be the same variant. */
  readonly namedBy?: RegExp;
}

export interface SettingPatterns extends SettingNames {
  /** Captures the value from the command line or a file, if a name is not enough to find it. */
  readonly pattern?: RegExp;
  /** Matches the paths of mounted files whose whole content is the value. */
  readonly file?: RegExp;
}

/** A setting that cannot simply be changed. `matches` is tested on the old container, `unless` on the new one. */
export interface StoredSetting extends Sourced, SettingPatterns, Configured {
  /** The setting's name in messages. Without `settings`, hazard ids derive from it, so it must not change. */
  readonly what: string;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  readonly page?: ManualSection;
  /** The default, which may contain `$HOSTNAME` or `$(hostname -f)`. If absent, adding the setting is not evaluated. */
  readonly otherwise?: string;
  /** The default in Bitnami's image, if its start script sets a different one. */
  readonly inBitnami?: string;
  readonly secret?: true;
  /** Set if only the presence of the setting matters, not its value. It is then compared as `on` or `off`. */
  readonly presence?: true;
  /** Set if all members must agree on the value. A change then matters even without a volume, but not for one pod. */
  readonly betweenMembers?: true;
  /** Whether a change is harmful; by default, every change is. Boolean values are passed as `on` and `off`. */
  readonly isHarmful?: (from: string, to: string) => boolean;
  /** Set if the outcome depends on something that manifests do not show, so `diff` reports that it cannot tell. */
  readonly uncertain?: true;
}

/** Settings with which a server no longer starts from some version on. */
export interface RemovedSettings extends Sourced {
  readonly since: string;
  /** One entry for each setting. A `pattern` captures the name of the setting. */
  readonly names: readonly SettingPatterns[];
  /** Set if the official image's entry point rejects the settings, rather than the server itself. */
  readonly officialOnly?: true;
}

/** Programs that the official image has only in some versions. */
export interface MissingPrograms extends Sourced {
  /** The first version without the programs. */
  readonly since?: string;
  /** The first version with the programs, if they are missing from the earlier ones. */
  readonly before?: string;
  /** The program to call instead, by the name of the missing one. It is undefined if the image has no such program. */
  readonly programs: Readonly<Record<string, string | undefined>>;
  /** What else a probe needs if it calls the other program. */
  readonly inProbes?: string;
  /** Matches the official images for which this is not known. */
  readonly except?: RegExp;
  /** Set if Bitnami's image lacks the programs too. */
  readonly inBitnami?: true;
}

/**
 * A setting that makes a server drop data or stop saving it. Switching it on is a hazard. `unless` is tested on the new
 * container.
 */
export interface DestructiveSetting extends Sourced, Configured {
  /** Part of the ids of accepted hazards, so it must not change. */
  readonly id: string;
  /** What a message says about the change. */
  readonly what: string;
  /** What happens, and what to do instead. */
  readonly outcome: string;
  /** The names of the setting. If absent, `matches` determines whether the setting is enabled. */
  readonly names?: SettingPatterns;
  /** The values that enable the setting; by default, any value does. */
  readonly value?: RegExp;
  /** Set if the setting is harmful even if the pods have no persistent volume. */
  readonly withoutVolume?: true;
  /** Set if having the setting is a mistake, and not only switching it on. `destructive-setting` then reports it. */
  readonly atEveryStart?: OngoingRisk;
}

/** The harm of a destructive setting that stays in the manifests. */
export interface OngoingRisk {
  readonly harm: string;
  /** What to do, which must be safe for a server that already runs with the setting. */
  readonly fix: string;
  /** Set if the setting does not harm a cluster of one member. */
  readonly needsMembers?: true;
  /** The programs that do the harm with this option, even if they are not the container's main process. */
  readonly program?: RegExp;
  /** The setting that makes the server ignore its options and variables, and read only a file. */
  readonly onlyFileWith?: SettingNames;
}

/**
 * The setting that limits how much data a server holds, for a server that loads all its data into memory at each start.
 * Its value is a size in the format of Redis.
 */
export interface LoadedData extends Sourced, SettingPatterns {
  /** The setting's name in messages. It is part of the ids of accepted hazards, so it must not change. */
  readonly what: string;
  /** Configurations in which the server stores nothing that it could load. */
  readonly exceptions: readonly Configured[];
  /** What happens with a memory limit that is too low for the data, and what to do instead. */
  readonly outcome: string;
  readonly page?: ManualSection;
}

/** A pod that joins or leaves the server's cluster. */
export interface Joiner {
  readonly pod: string;
  readonly ordinal: number;
  /** The number of members after this one has joined or left. */
  readonly size: number;
  /** The `kubectl exec … --` prefix for the server container of the first pod, which is not removed. */
  readonly exec: string;
  /**
   * Reads a setting of this pod from the old or new manifests, whichever have the pod. If the value is missing, is
   * secret or needs shell quoting, no procedure is printed.
   */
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
  /** What happens if pods are removed without preparation, and what to do first. */
  readonly shrinks: string;
  /** The manual's section on scaling down, used if there are no `steps`. */
  readonly page?: ManualSection;
  /** What happens to new pods; absent if they join by themselves. */
  readonly grows?: string;
  /** Matches configuration that makes new pods join automatically. */
  readonly joins?: RegExp;
  /** Set if the members vote: the setting in which they name each other. */
  readonly voters?: SettingPatterns;
  /** The setting with the cluster's name, which shows which StatefulSets belong to the same quorum. */
  readonly name?: SettingPatterns;
  /** Alternative procedures. The first that matches both the old and the new manifests is printed. */
  readonly steps?: readonly MemberSteps[];
}

/** Extends `SoftwareFacts.data` with the details needed to tell whether two containers use the same directory. */
export interface Layout extends SettingNames {
  /** The exact default data directory in Bitnami's image. */
  readonly bitnami?: string;
  /** The keys that the rules read, if `keys` also match settings that name no directory. A leading dot means the top level. */
  readonly exactKeys?: readonly string[];
  /** Set if the data directory is only the default for parts that can each be placed elsewhere. */
  readonly onlyDefault?: true;
  /** For each setting that names a parent or child of the data directory, the relative path to it, such as `..`. */
  readonly offsets?: Readonly<Record<string, string>>;
  /** Whether the data directory defaults to the working directory. */
  readonly workingDir?: true;
  /** Settings that move a part of the data out of the data directory, such as a transaction log. */
  readonly parts?: readonly SettingNames[];
}

/** How a server handles existing data after its version, settings or number of members change. */
export interface Upgrades {
  /** Short names of other images that use the server's version numbers, such as `postgresql`. */
  readonly names?: readonly string[];
  /** Captures the version from image names that contain it, such as `postgresql-15`. */
  readonly versionedName?: RegExp;
  /** Captures the version from tags that do not begin with it. */
  readonly tag?: RegExp;
  /** The distribution whose version the tags have, if the facts here use those numbers instead of the server's. */
  readonly distribution?: string;
  /** Set if the second number of a version counts patches. */
  readonly noMinors?: true;
  /** Unsupported version changes. The first one that applies is reported. */
  readonly versions: readonly VersionLimit[];
  /** The downgrades that are known to work. For a server with data, any other one to an earlier minor version is a hazard. */
  readonly safeDowngrades?: ReadonlyArray<Sourced & { readonly step: VersionTest }>;
  /** Other servers whose data this one can open, by id. Without `step`, the versions alone do not decide that. */
  readonly opens?: Readonly<Record<string, Sourced & { readonly step?: VersionTest }>>;
  /** Image variants whose data is incompatible with the other variants. */
  readonly builds?: readonly Build[];
  readonly layout?: Layout;
  /** Whether the entry point switches from root to the image's own user. For sources, see `SoftwareFacts.users`. */
  readonly dropsRoot?: true;
  /** Set if the server's user must own the data directory, so that `fsGroup` is not enough. */
  readonly mustOwn?: Sourced;
  readonly stored?: readonly StoredSetting[];
  readonly removed?: readonly RemovedSettings[];
  readonly missingPrograms?: readonly MissingPrograms[];
  readonly destructive?: readonly DestructiveSetting[];
  readonly loadedData?: LoadedData;
  /** Configurations in which the data directory holds nothing worth keeping, as for a cache. */
  readonly disposable?: readonly Configured[];
  /** Configurations in which the data may also exist outside the pods of the StatefulSet. */
  readonly copiedElsewhere?: readonly Configured[];
  /** How the server handles added and removed members. The first matching entry applies. */
  readonly membership?: readonly Membership[];
}
