/** A fact with the source files or test runs that support it. */
export interface Sourced {
  readonly source: string;
}

/** A fact that applies to the image tags matching `tag`, or to any tag if it is absent. The first match applies. */
export interface Tagged extends Sourced {
  readonly tag?: RegExp;
}

/** The names under which a server accepts one setting. */
export interface SettingNames {
  /** Environment variables and command-line options. Options begin with a dash. */
  readonly settings?: readonly string[];
  /** Keys in the server's configuration files. Empty if no file can hold the setting; absent if that is unknown. */
  readonly keys?: readonly string[];
  /** Captures the value from the command line, if it is a positional argument. */
  readonly argument?: RegExp;
}

/** A setting whose `keys` are full dotted paths (`net.bindIp`) or XML element names. A final `*` matches any name. */
export interface Setting extends Omit<SettingNames, 'argument'> {
  /** Turns an option or key into its listed name, if the server accepts more spellings than can be listed. */
  readonly usualName?: (written: string) => string;
}

/** When a fact applies. The patterns match a StatefulSet's variables (as `NAME=value`), commands and ConfigMaps. */
export interface Condition {
  readonly matches?: RegExp;
  readonly unless?: RegExp;
  /** Requires that several of the StatefulSet's pods are named: anywhere (`true`), or in the matching setting. */
  readonly listed?: true | RegExp;
}
