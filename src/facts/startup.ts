import type { Condition, Setting, Sourced, Tagged } from './fact';
import type { MemberList, Requirement, StoredAddresses } from './requirements';

export type { Setting };

/** A setting that sizes part of the server's memory. All parts together must fit in the container's limit. */
export interface MemorySetting extends Setting, Condition, Sourced {
  /** The unit of a number that has none; by default bytes. */
  readonly unit?: string;
  /** Whether values such as `25%` and `.25` mean a fraction of the memory limit. */
  readonly relative?: boolean;
  /** The fraction of the configured amount that the server uses, if not all of it. */
  readonly part?: number;
  /** Whether the setting is the JVM heap size, which `-Xmx` also sets. */
  readonly heap?: boolean;
  /** The image's default value, which does not depend on the container's memory limit. */
  readonly imageDefault?: string;
}

/** The ways to enable TLS on a listener, other than `https://` in its address. */
export interface ListenerTls {
  /** A setting that enables TLS, unless its value is `false`, `http` or similar. */
  readonly on?: Setting;
  /** A setting that disables TLS for the address in the same configuration block. */
  readonly off?: Setting;
  /** A certificate file that enables TLS when it is mounted. */
  readonly certificate?: FileSetting;
  /** The condition under which the image enables TLS by default. */
  readonly when?: Condition;
  /** Configuration text that disables TLS regardless of other settings. */
  readonly unless?: RegExp;
}

/** A port of the server. Its `settings` and `keys` give the addresses that it is bound to. */
export interface Listener extends Setting, Sourced {
  /** The default port; absent if the listener is disabled by default. */
  readonly port?: number;
  readonly portSetting?: Setting;
  /** A bind address setting for this port alone, which overrides the server-wide address. */
  readonly ofPort?: Setting;
  /** A file of the image that opens the port whatever other files say, unless a mount hides it. */
  readonly openedBy?: string;
  /** Other settings that take precedence over the address. */
  readonly overriddenBy?: Setting;
  /** The cases in which the listener binds to loopback by default. */
  readonly loopback?: LoopbackDefault | readonly LoopbackDefault[];
  /** How TLS is enabled. Set only for HTTP ports. */
  readonly tls?: ListenerTls | 'always';
}

export interface LoopbackDefault extends Condition {
  readonly tag?: RegExp;
  /** The default applies only if `command` bypasses the entry point, which would have opened the port. */
  readonly withoutEntryPoint?: boolean;
  /** The default applies only if a mount hides this file of the image, which would have opened the port. */
  readonly withoutFile?: string;
  /** The default applies only if this setting is present. */
  readonly given?: Setting;
  readonly fix: string;
}

/** A default path, and the setting that overrides it. */
export interface FileSetting extends Setting {
  readonly path?: string;
  /** The name of the file, if `path` and the setting give its directory. */
  readonly file?: string;
}

/** A file or directory that the container writes at startup. */
export interface WrittenPath extends FileSetting, Condition, Tagged {
  /** A description of the content for messages, such as "temporary files". */
  readonly content: string;
  /** Captures the path from the server's command line. */
  readonly argument?: RegExp;
  /** Whether the entry point, rather than the server, writes to the path. */
  readonly byEntryPoint?: boolean;
  /** Whether the file is written only if it is not already mounted. */
  readonly ifMissing?: boolean;
  /** Whether the image has files in this directory that an empty volume would hide. */
  readonly populated?: boolean;
  /** The directory to suggest for a volume, if the server also writes to sibling paths. */
  readonly mountAt?: string;
}

/** Directories that the entry point chowns to the server's user when it runs as root. It exits if that fails. */
export interface Chown extends Condition, Tagged {
  readonly directories: readonly string[];
  readonly recursive: boolean;
}

/** A file whose mode the server checks. */
export interface KeyFile extends FileSetting, Condition, Sourced {
  /** The mode bits that the server rejects on a file owned by root, as those of Secrets and ConfigMaps are by default. */
  readonly refusedBits: number;
  /** The same for a file that belongs to the server's user, if they differ. */
  readonly refusedBitsOfOwner?: number;
  /** Whether the entry point changes from root to the server's user before the file is read. */
  readonly dropsRoot?: boolean;
  /** A suggested fix that avoids the need for the file. */
  readonly fix?: string;
}

/** A request that the server sends to the Kubernetes API to discover pods. */
export interface ApiRequest extends Condition, Tagged {
  readonly verb: string;
  /** A resource of the core group. */
  readonly resource: string;
  /** Whether the request is always for the pod's own namespace. */
  readonly ownNamespace?: boolean;
  /** What happens if the request is denied. */
  readonly outcome: string;
}

/** A setting with a number of members. */
export interface MemberCount extends Setting, Condition, Sourced {
  /** If the number is only part of the value: a pattern that captures it, and its name in messages. */
  readonly within?: { readonly pattern: RegExp; readonly called: string };
  /** The image's default for the setting. */
  readonly imageDefault?: number;
  /** Computes the required number of members, if that differs from the setting's value. */
  readonly needs?: (value: number) => number;
  /** What happens if there are too few members. */
  readonly outcome: string;
}

/** The startup facts that differ in Bitnami's image. */
export interface BitnamiStartup extends Sourced {
  readonly reads?: Pick<Startup, 'configPaths' | 'optionVariables'>;
  /** Directories that its entry point or the server write to at each start. */
  readonly writes?: readonly string[];
}

/** What a server needs in order to start and be reachable. Conditions are matched against the whole StatefulSet. */
export interface Startup {
  /** Executables that run the server, in addition to `SoftwareFacts.programs`. */
  readonly programs?: readonly string[];
  /** The configuration files and directories that the server reads by default. */
  readonly configPaths?: readonly string[];
  /** Variables and options that hold a whole configuration file. */
  readonly configVariables?: readonly string[];
  /** Variables whose words the entry point appends to the command line. */
  readonly optionVariables?: readonly string[];
  /** Variables that only the image's entry point reads. */
  readonly entryPointVariables?: RegExp;
  readonly bitnami?: BitnamiStartup;
  readonly memory?: readonly MemorySetting[];
  /** The setting that limits the number of clients of a SQL server, each of which needs memory. */
  readonly maxConnections?: Setting;
  /** The server's listeners, starting with the one for clients. */
  readonly listeners?: readonly Listener[];
  readonly writes?: readonly WrittenPath[];
  readonly chown?: Chown;
  readonly keyFiles?: readonly KeyFile[];
  readonly apiRequests?: readonly ApiRequest[];
  readonly memberCounts?: readonly MemberCount[];
  /** The setting that lists the hosts to join. A host outside the manifests may add more members. */
  readonly joins?: Setting;
  /** Set if even a single pod looks up those hosts before it becomes ready. With `exitsIf`, it exits if it finds none. */
  readonly joinsBeforeReady?: { readonly exitsIf: Setting; readonly source: string };
  /** The setting with the suffix that the server appends to a pod's name to form its host name. */
  readonly hostSuffix?: Setting;
  readonly requires?: readonly Requirement[];
  readonly memberList?: MemberList;
  readonly storedAddresses?: StoredAddresses;
  /** Other official images, without their registry, that have the same entry point and defaults as the main one. */
  readonly sameEntryPoint?: readonly string[];
}
