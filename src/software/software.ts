/** The user that an image starts as, which the kubelet asks about before it starts a container that must not run as root. */
export interface ImageUser {
  /** Its number, or its name: of a name, and of root, the kubelet does not take that it is another user than root. */
  readonly start: number | string;
  /** A number that the server runs as when the pod says so; absent where none is known. */
  readonly runAs?: number;
  /** Variables that must be `true` beside it, so that the entry point leaves out what only root can do. */
  readonly variables?: readonly string[];
}

/** A fact with the files and runs that tell it. */
export interface Sourced {
  readonly source: string;
}

/** What holds for the tags that the pattern fits; without one for all others. The first that fits holds. */
export interface Tagged extends Sourced {
  readonly tag?: RegExp;
}

export interface TaggedUser extends ImageUser, Tagged {}

/** The ways to give a server one setting. */
export interface SettingNames {
  /** Variables and options; an option begins with a dash. */
  readonly settings?: readonly string[];
  /** Keys in its configuration files. Empty where no file can set it, absent where that is not known. */
  readonly keys?: readonly string[];
  /** Captures it from the command line, where it has no name. */
  readonly argument?: RegExp;
}

/** What the variables, commands and ConfigMaps of a set show when a fact applies. Variables are matched as `NAME=value`. */
export interface Condition {
  readonly matches?: RegExp;
  readonly unless?: RegExp;
  /** Several pods of the set are named: anywhere, or in the value of this setting. */
  readonly listed?: true | RegExp;
}

/** Where an image keeps what must outlive its container. */
export interface DataDirectory extends Tagged, SettingNames, Condition {
  /** Names the special case that its condition describes; it then replaces the general directory. */
  readonly special?: string;
  /** Where it is when nothing says otherwise; absent where a setting decides it. */
  readonly directory?: string;
  /** The VOLUME of the image that holds it: a claim mounted above is hidden by it. */
  readonly volume?: string;
  /** Whether the data is in subdirectories, so that a claim mounted below it may be enough. */
  readonly nested?: boolean;
  /** Where older versions had it: the image does not start with a volume there. */
  readonly former?: string;
  /** Where the server does not start in a directory that is not empty, as the root of a fresh ext4 volume with its `lost+found`. */
  readonly refuses?: {
    /** Who refuses it and how. */
    readonly says: string;
    /** What a directory below it is usually called. */
    readonly below: string;
  };
}

/** What a probe asks: a path with its query, a command, or a port that has to be open. */
export interface Check {
  readonly http?: RegExp;
  readonly command?: RegExp;
  readonly port?: number;
}

/** Who decides what is written: a majority of the members, the primary that the others copy, those that hold the key, or each for itself. */
export type Decides = 'majority' | 'primary' | 'shards' | 'nobody';

/** Members that need each other before any of them serves. */
export interface Together extends Sourced {
  /** Checks that fail until the others are there. */
  readonly checks: readonly Check[];
  /** Paths that a member answers without the others. */
  readonly alone?: RegExp;
  /** One of them must hold, and the first counts. With `restartOnly` the first start may succeed one by one, and a restart of all does not. */
  readonly when: ReadonlyArray<Condition & { readonly restartOnly?: boolean }>;
  /** Whether the project itself starts its members all at once, whatever is asked. */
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
  readonly file: RegExp;
  /** Alternatives: variables and their values that together leave a member without data. */
  readonly diskless: ReadonlyArray<Readonly<Record<string, RegExp>>>;
}

/** Bitnami's image of a server. It has its own user, directories and entry point; other facts are the server's unless they are replaced here. */
export interface Bitnami extends Pick<Software, 'data' | 'own'> {
  /** Its names, where they are not just the id of the server. */
  readonly names?: readonly string[];
}

/** A setting that each member must have for itself. */
export interface OwnSetting extends Sourced, SettingNames, Condition {
  /** What happens to members that share it. */
  readonly shared: string;
  /** How each gets its own. */
  readonly cure: string;
  /** Whether it is a list of addresses with commas between them, each of which must be the member's own. */
  readonly addresses?: boolean;
  /** Whether the server itself replaces `${NAME}` in it. */
  readonly expands?: boolean;
  /** What it is where nothing is written, if that is the same for all. */
  readonly otherwise?: string;
  /** Values by which the server chooses one itself. */
  readonly free?: RegExp;
  /** What comes of one that is made of the address of the pod, where the server holds on to the old one. */
  readonly changes?: string;
  /** The list of members that must contain it, and the character that follows it in each entry. */
  readonly keyIn?: { readonly list: RegExp; readonly separator: string };
  /** Whether the members run all the same. */
  readonly bearable?: boolean;
}

/** Variables that Kubernetes makes of the Services of a namespace and that the image takes for its own. */
export interface Misread extends Tagged {
  readonly variables: RegExp;
  /** Only where the container has this variable. */
  readonly beside?: string;
  /** What comes of it. */
  readonly outcome: string;
  /** Whether the server works all the same, and only something beside it fails. */
  readonly bearable?: boolean;
}

/** A command that asks the process itself: it does not fail for want of other members. */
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
  readonly checks: readonly Check[];
}

/** A list of the members that found the cluster, by the bare names of their pods: the first start waits for most of them, and later it counts no more. */
export interface Founders extends Sourced {
  /** The setting without what stands before its last dot. */
  readonly called: RegExp;
  /** The setting with the name of a member, which is that of its pod by default. */
  readonly memberName: string;
}

/** What is known of a server that people run from the image of its project. What is not known is left out. */
export interface Software {
  readonly id: string;
  /** What people call it. */
  readonly title: string;
  /** As they are written in a manifest, without tag and without `docker.io/library`. */
  readonly images: readonly string[];
  /** Names of images that others build on it, which keep its data where it does. */
  readonly builtOn?: readonly string[];
  readonly bitnami?: Bitnami;
  /** What tells it in the names of other images, in programs, and among ports. */
  readonly words: RegExp;
  /** Programs that start it with the defaults of its image. */
  readonly programs?: readonly string[];
  /** Its clients that exit with an error when the host does not answer. */
  readonly clients?: readonly string[];
  readonly ports?: Readonly<Record<string, number>>;
  readonly users: readonly TaggedUser[];
  readonly data?: readonly DataDirectory[];
  /** A second directory that it needs as much, such as that of its log of changes. */
  readonly changes?: readonly DataDirectory[];
  /** Where it is usual to keep its data, in whosever image; absent where the data is often meant to go. */
  readonly directories?: readonly string[];
  /** Where members talk to each other. */
  readonly peerPorts?: readonly number[];
  readonly decides?: Decides;
  readonly voters?: Voters;
  readonly roles?: Roles;
  readonly together?: Together;
  /** What the setting is called with the hosts or the Service where a member looks for the others. */
  readonly seeds?: RegExp;
  /** What a list of all its members is called, or stands behind. */
  readonly lists?: RegExp;
  readonly founders?: Founders;
  readonly own?: readonly OwnSetting[];
  readonly misreads?: readonly Misread[];
  readonly ownChecks?: readonly OwnCheck[];
  readonly recovery?: Recovery;
  /** Directives by which a member copies everything from another one. */
  readonly copies?: RegExp;
  /** Said where it answers as soon as its process runs, since it reads and joins nothing before: a pod without a probe is no less ready. */
  readonly atOnce?: Sourced;
  /** Whether its memory is most of what it is: caches, indices, heaps. */
  readonly hungry?: boolean;
  /** Seconds that it is given to stop, where its project says so. */
  readonly stop?: Sourced & { readonly seconds: number };
}
