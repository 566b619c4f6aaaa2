import type { Condition, SettingNames, Sourced, Tagged } from './fact';
import type { Startup } from './startup';
import type { Upgrades } from './upgrades/upgrades';

export type { Condition, SettingNames, Sourced, Tagged };

/** The user that an image starts as, which the kubelet checks under `runAsNonRoot`. */
export interface ImageUser {
  /** Its id or name. Under `runAsNonRoot` the kubelet refuses root and any name. */
  readonly start: number | string;
  /** A `runAsUser` that the server works with; absent if none is known. */
  readonly runAs?: number;
  /** Variables that must also be `true`, so that the entry point skips the steps that need root. */
  readonly variables?: readonly string[];
}

export interface TaggedUser extends ImageUser, Tagged {}

/** Where an image keeps what must outlive its container. */
export interface DataDirectory extends Tagged, SettingNames, Condition {
  /** Names the special case that its condition describes; it then replaces the general directory. */
  readonly special?: string;
  /** The default; absent if a setting decides it. */
  readonly directory?: string;
  /** The VOLUME of the image that holds it: a claim mounted above is hidden by it. */
  readonly volume?: string;
  /** Whether the data is in subdirectories, so that a claim mounted below it may be enough. */
  readonly nested?: boolean;
  /** Where older versions had it: the image does not start with a volume there. */
  readonly former?: string;
  /** Set if the server refuses a non-empty directory, such as the root of a fresh ext4 volume with its `lost+found`. */
  readonly refuses?: {
    /** Who refuses it and how. */
    readonly says: string;
    /** What a directory below it is usually called. */
    readonly below: string;
  };
}

/** What a probe asks: a path with its query, a command, or a port that has to be open. */
export interface ProbeTarget {
  readonly http?: RegExp;
  readonly command?: RegExp;
  readonly port?: number;
}

/** Who decides what is written: a majority of the members, the primary that the others copy, those that hold the key, or each for itself. */
export type Decides = 'majority' | 'primary' | 'shards' | 'nobody';

/** Members that need each other before any of them serves. */
export interface Together extends Sourced {
  /** Checks that fail until the others are there. */
  readonly checks: readonly ProbeTarget[];
  /** Paths that a member answers without the others. */
  readonly alone?: RegExp;
  /** One of them must hold, and the first counts. With `restartOnly` the first start may succeed one by one, and a restart of all does not. */
  readonly when: ReadonlyArray<Condition & { readonly restartOnly?: boolean }>;
  /** Whether the project itself starts all members at once, regardless of the probe. */
  readonly parallel?: boolean;
}

/** When all pods of a set vote, so that it stops serving without a majority of them. */
export interface Voters {
  /** One of them must hold. */
  readonly when: readonly Condition[];
  /** Whether sets of it that do not vote are common. */
  readonly optional?: boolean;
  /** Whether every write goes to all of them, so that they should be few, and odd in number. */
  readonly few?: boolean;
  /** For sets in which only some pods vote: what shows that, and the setting that lists those pods. */
  readonly some?: Condition & { readonly list: RegExp };
}

/** Roles, of which some keep nothing on disk. */
export interface Roles {
  /** Mount paths of the file that may set them. */
  readonly file?: RegExp;
  /** The names of sets and containers without data, where no setting shows the role. */
  readonly named?: RegExp;
  /** Alternatives: variables and their values that together leave a member without data. */
  readonly diskless: ReadonlyArray<Readonly<Record<string, RegExp>>>;
}

/** Bitnami's image of a server. It has its own user, directories and entry point; other facts are the server's unless they are replaced here. */
export interface Bitnami extends Pick<SoftwareFacts, 'data' | 'own'> {
  /** Its names, where they are not just the id of the server. */
  readonly names?: readonly string[];
}

/** A setting that must differ between members. */
export interface OwnSetting extends Sourced, SettingNames, Condition {
  /** What happens to members that share it. */
  readonly shared: string;
  /** How each gets its own. */
  readonly cure: string;
  /** Whether it is a list of addresses with commas between them, each of which must be the member's own. */
  readonly addresses?: boolean;
  /** Whether the server itself replaces `${NAME}` in it. */
  readonly expands?: boolean;
  /** Its default, if that is the same for all members. */
  readonly otherwise?: string;
  /** Values by which the server chooses one itself. */
  readonly free?: RegExp;
  /** What breaks if it is derived from the pod's IP, for servers that keep the old value. */
  readonly changes?: string;
  /** The list of members that must contain it, and the character that follows it in each entry. */
  readonly keyIn?: { readonly list: RegExp; readonly separator: string };
  /** Whether the members still run if they share it. */
  readonly bearable?: boolean;
}

/** Service link variables that the image misreads as its settings. */
export interface Misread extends Tagged {
  readonly variables: RegExp;
  /** Only where the container has this variable. */
  readonly beside?: string;
  /** What breaks. */
  readonly outcome: string;
  /** Whether the server still works, and only something secondary fails. */
  readonly bearable?: boolean;
}

/** A command that checks only the local process, so it does not fail when other members are down. */
export interface OwnCheck {
  readonly command: RegExp;
  /** Whether it succeeds while the server still reads or repairs its data. */
  readonly atOnce: boolean;
}

/** How long a server reads, repairs or makes its data before it answers. */
export interface Recovery extends Sourced {
  /** Seconds that it has been seen to need, or that its project gives it. */
  readonly seconds: number;
  /** Checks that fail meanwhile. */
  readonly checks: readonly ProbeTarget[];
}

/** The bootstrap list of a cluster, as bare pod names. The first start waits for a majority of them; later it is ignored. */
export interface Founders extends Sourced {
  /** The last part of the setting's dotted name. */
  readonly called: RegExp;
  /** The setting with the name of a member, which is that of its pod by default. */
  readonly memberName: string;
}

/** What the class of `src/servers` that runs a server has in common with `diff`, `init` and the documentation. */
export interface ServerClass {
  /** As the package exports it. */
  readonly name: string;
  /** The name of the server's container. */
  readonly container: string;
  /** The official image without its tag. */
  readonly repository: string;
  /** What stands before the version in a tag, such as `v`. */
  readonly tagPrefix?: string;
  /** The variant of the image, such as `alpine`, unless the user's version names one. */
  readonly variant?: string;
  /** The release lines that the class has been tested with (`7.4`, `8`), oldest first, and a whole version. */
  readonly versions: {
    readonly lines: readonly string[];
    readonly example: string;
    /** Releases of the other lines, for a message to suggest. */
    readonly others?: readonly string[];
    /** How many numbers the tags of the official image have, unless it has tags of every length. */
    readonly tagLengths?: readonly number[];
    /** The distribution that a version should name, such as `-trixie`, if the data depends on it. */
    readonly suffix?: string;
  };
  /** Set if it can copy a running server. */
  readonly copies?: boolean;
  /** Set if its props require no `credentials`. */
  readonly credentialsOptional?: boolean;
  /** For a class that runs several servers: the variable, as `NAME=value`, that selects this one. */
  readonly selectedBy?: string;
  /** For a class in which only some members vote: the setting that lists them. */
  readonly voters?: RegExp;
  /** How `diff` recognizes the sets of releases that wrote no annotations. The first that fits applies. */
  readonly unannotated?: readonly UnannotatedSet[];
}

/** What shows the class in a container that has its name and starts with its script. */
export interface UnannotatedSet {
  /** Variables that it has, as `NAME` or `NAME=value`. */
  readonly variables: readonly string[];
  /** The release line that it runs, if that is exact enough for the rules about versions. */
  readonly line?: string;
}

/** The facts about a server and its official image. Unknown facts are left out. */
export interface SoftwareFacts {
  readonly id: string;
  /** What people call it. */
  readonly title: string;
  /** As they are written in a manifest, without tag and without `docker.io/library`. */
  readonly images: readonly string[];
  /** Names of images that others build on it, which keep its data where it does. */
  readonly builtOn?: readonly string[];
  /** Names of other images that are not called like the server. Its settings mean the same in them, while paths and defaults differ. */
  readonly otherBuilds?: readonly string[];
  readonly bitnami?: Bitnami;
  /** Recognizes it in the names of other images, in commands and in ports. */
  readonly words: RegExp;
  /** Programs that start it with the defaults of its image. */
  readonly programs?: readonly string[];
  /** Its clients that exit with an error when the host does not answer. */
  readonly clients?: readonly string[];
  readonly ports?: Readonly<Record<string, number>>;
  readonly users: readonly TaggedUser[];
  readonly data?: readonly DataDirectory[];
  /** A second directory that must also persist, such as that of its transaction log. */
  readonly changes?: readonly DataDirectory[];
  /** Its usual data directories in any image; absent if the data is often meant to be disposable. */
  readonly directories?: readonly string[];
  /** Where members talk to each other. */
  readonly peerPorts?: readonly number[];
  readonly decides?: Decides;
  readonly voters?: Voters;
  readonly roles?: Roles;
  readonly together?: Together;
  /** The name of the setting with the hosts or the Service where a member discovers the others. */
  readonly seeds?: RegExp;
  /** The name of a list of all members, or the text before it. */
  readonly lists?: RegExp;
  readonly founders?: Founders;
  readonly startup?: Startup;
  readonly own?: readonly OwnSetting[];
  readonly misreads?: readonly Misread[];
  readonly ownChecks?: readonly OwnCheck[];
  readonly recovery?: Recovery;
  /** Directives by which a member copies everything from another one. */
  readonly copies?: RegExp;
  /** Set if it answers as soon as its process runs, with nothing to load or join. It then needs no readiness probe. */
  readonly atOnce?: Sourced;
  /** Whether it depends heavily on memory: caches, indices, heaps. */
  readonly memoryIntensive?: boolean;
  /** Seconds that it is given to stop, where its project says so. */
  readonly stop?: Sourced & { readonly seconds: number };
  /** What it allows on existing data. It is a function, so that only `diff` spends time on building these rules. */
  readonly upgrades: () => Upgrades;
  readonly serverClass?: ServerClass;
}

/**
 * A server that has a class. The class renders its user, ports, data directory and time to stop into pods, and these must stay the same after
 * a release. If a correction here fails a test of test/servers, the class has to keep the old value as a constant of its own.
 */
export interface SoftwareWithClass<Port extends string = string> extends SoftwareFacts {
  readonly ports: Readonly<Record<Port, number>>;
  readonly serverClass: ServerClass;
}
