/** A fact with the files and runs that prove it. */
export interface Sourced {
  readonly source: string;
}

/** A fact for the image tags that match the pattern, or without one for all others. The first match applies. */
export interface Tagged extends Sourced {
  readonly tag?: RegExp;
}

/** The ways to give a server one setting. */
export interface SettingNames {
  /** Variables and options; an option begins with a dash. */
  readonly settings?: readonly string[];
  /** Keys in its configuration files. Empty where no file can set it, absent where that is not known. */
  readonly keys?: readonly string[];
  /** Captures it from the command line, where it has no name. */
  readonly argument?: RegExp;
}

/** A setting. Its `keys` are whole dotted paths, such as `net.bindIp`; in XML, the name of the element. A last part `*` is any name. */
export type Setting = Omit<SettingNames, 'argument'>;

/** When a fact applies: patterns over the variables, commands and ConfigMaps of a set. Variables are matched as `NAME=value`. */
export interface Condition {
  readonly matches?: RegExp;
  readonly unless?: RegExp;
  /** Several pods of the set are named: anywhere, or in the value of this setting. */
  readonly listed?: true | RegExp;
}
