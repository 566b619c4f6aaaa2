import type { Condition, Setting, Sourced, Tagged } from './fact';
import type { MemberList, Requirement, StoredAddresses } from './requirements';

export type { Setting };

/** A part of the server's memory. All parts together must fit the container's limit. */
export interface MemorySetting extends Setting, Condition, Sourced {
  /** The unit of a number that has none; by default bytes. */
  readonly unit?: string;
  /** Whether `25%` and `.25` are parts of the limit. */
  readonly relative?: boolean;
  /** The part of the value that the server lets itself take, if not all. */
  readonly part?: number;
  /** Whether it is the heap of a JVM, which `-Xmx` sets too. */
  readonly heap?: boolean;
  /** What the image takes if nothing is set, whatever the limit is. */
  readonly imageDefault?: string;
}

/** What makes a listener speak TLS, besides an `https://` in its address. */
export interface ListenerTls {
  /** Any value but `false`, `http` and the like turns it on. */
  readonly on?: Setting;
  /** Turns it off for the address in the same block. */
  readonly off?: Setting;
  /** A mounted file that turns it on. */
  readonly certificate?: FileSetting;
  /** When it is on without any of these. */
  readonly when?: Condition;
  /** Text that turns it off whatever else is set. */
  readonly unless?: RegExp;
}

/** A port of the server. Its `settings` and `keys` give the addresses that it is bound to. */
export interface Listener extends Setting, Sourced {
  /** The default; absent if it is closed by default. */
  readonly port?: number;
  readonly portSetting?: Setting;
  /** An address for this port alone, which replaces the common one. */
  readonly ofPort?: Setting;
  /** A file of the image that opens the port whatever other files say, unless a mount hides it. */
  readonly openedBy?: string;
  /** Other settings that take precedence over the address. */
  readonly overriddenBy?: Setting;
  /** When it is bound to loopback although no address is set. */
  readonly loopback?: LoopbackDefault | readonly LoopbackDefault[];
  /** Only for ports that speak HTTP. */
  readonly tls?: ListenerTls | 'always';
}

export interface LoopbackDefault extends Condition {
  readonly tag?: RegExp;
  /** Only if `command` skips the entry point, which would have opened the port. */
  readonly withoutEntryPoint?: boolean;
  /** Only if a mount hides this file of the image, which would have opened the port. */
  readonly withoutFile?: string;
  /** Only if the server gets this setting. */
  readonly given?: Setting;
  readonly fix: string;
}

/** A path, and the setting that moves it. */
export interface FileSetting extends Setting {
  readonly path?: string;
  /** The name of the file, if `path` and the setting give its directory. */
  readonly file?: string;
}

/** A file or directory that is written at the start. */
export interface WrittenPath extends FileSetting, Condition, Tagged {
  /** What is written there. */
  readonly content: string;
  /** Captures the path from the server's command line. */
  readonly argument?: RegExp;
  /** Whether the entry point writes it, and not the server. */
  readonly byEntryPoint?: boolean;
  /** Whether it is only written if no such file is mounted. */
  readonly ifMissing?: boolean;
  /** Whether its directory has files that an empty volume would hide. */
  readonly populated?: boolean;
  /** Where a volume belongs, if its neighbours are written too. */
  readonly mountAt?: string;
}

/** Directories that the entry point gives to the server's user when it runs as root. It exits if that fails. */
export interface Chown extends Condition, Tagged {
  readonly directories: readonly string[];
  readonly recursive: boolean;
}

/** A file whose mode the server checks. */
export interface KeyFile extends FileSetting, Condition, Sourced {
  /** The bits that it refuses on a file of root, who owns all files of Secrets and ConfigMaps. */
  readonly refusedBits: number;
  /** Whether the entry point changes from root to the server's user before the file is read. */
  readonly dropsRoot?: boolean;
  /** A way that needs no file. */
  readonly fix?: string;
}

/** A request to the Kubernetes API by which pods are found. */
export interface ApiRequest extends Condition, Tagged {
  readonly verb: string;
  /** A resource of the core group. */
  readonly resource: string;
  /** Whether it always asks about the pod's own namespace. */
  readonly ownNamespace?: boolean;
  /** What happens if it is refused. */
  readonly outcome: string;
}

/** A setting with a number of members. */
export interface MemberCount extends Setting, Condition, Sourced {
  /** Where the number is a part of the value: a pattern that captures it, and what it is called. */
  readonly within?: { readonly pattern: RegExp; readonly called: string };
  /** What the image takes if nothing is set. */
  readonly imageDefault?: number;
  /** How many members a value needs, if not that number. */
  readonly needs?: (value: number) => number;
  /** What happens with fewer. */
  readonly outcome: string;
}

/** What differs in Bitnami's image. */
export interface BitnamiStartup extends Sourced {
  readonly reads?: Pick<Startup, 'configPaths' | 'optionVariables'>;
  /** Directories that its entry point or the server write to at each start. */
  readonly writes?: readonly string[];
}

/** What a server needs in order to start and to be reached. Conditions are matched against the texts of the whole set. */
export interface Startup {
  /** Programs that run it, besides the `programs` of the software. */
  readonly programs?: readonly string[];
  /** Files and directories that it reads settings from without being told to. */
  readonly configPaths?: readonly string[];
  /** Variables and options that hold a whole configuration file. */
  readonly configVariables?: readonly string[];
  /** Variables whose words the entry point appends to the command line. */
  readonly optionVariables?: readonly string[];
  /** Variables that do nothing without the entry point. */
  readonly entryPointVariables?: RegExp;
  readonly bitnami?: BitnamiStartup;
  readonly memory?: readonly MemorySetting[];
  /** The first is the one for clients. */
  readonly listeners?: readonly Listener[];
  readonly writes?: readonly WrittenPath[];
  readonly chown?: Chown;
  readonly keyFiles?: readonly KeyFile[];
  readonly apiRequests?: readonly ApiRequest[];
  readonly memberCounts?: readonly MemberCount[];
  /** The hosts that it joins. One that is not in the manifests may bring further members. */
  readonly joins?: Setting;
  /** What it appends to the name of a pod to get its host. */
  readonly hostSuffix?: Setting;
  readonly requires?: readonly Requirement[];
  readonly memberList?: MemberList;
  readonly storedAddresses?: StoredAddresses;
  /** Other images of the project, without their registry, that have the entry point and defaults of the usual one. */
  readonly sameEntryPoint?: readonly string[];
}
