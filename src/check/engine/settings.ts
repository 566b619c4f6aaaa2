import type { AppliedBy } from './applied-by';
import type { ForeignRule } from './foreign-rules';
import type { Finding } from '../../rules/finding';
import type { Severity, Target } from '../../rules/rule';
import { DEFAULT_TARGET } from '../../rules/runner/target';

/** A finding that is known and accepted, by its rule and what narrows it down. */
export interface Suppression {
  readonly rule: string;
  readonly reason: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name?: string;
  /** Glob over the path of the file. */
  readonly file?: string;
  /** Where it is written, for findings about it. */
  readonly at: SettingPlace;
}

/** Where a setting is written; without a file, an argument or a prop of that name. */
export type SettingPlace = Pick<Finding, 'path' | 'file' | 'line' | 'column'>;

/** The settings of a run. */
export interface Settings {
  readonly target: Target;
  /** Disabled rules, each with the setting that disables it. They still report what the API server rejects. */
  readonly disabled: ReadonlyMap<string, SettingPlace>;
  /** Severities by rule, in place of its own. */
  readonly severities: ReadonlyMap<string, Severity>;
  readonly suppressions: readonly Suppression[];
  /**
   * Custom rules, run in addition to ours.
   *
   * @default - ours alone
   */
  readonly rules?: readonly ForeignRule[];
  /** The tool that applies the manifests, for `diff`. */
  readonly appliedBy?: AppliedBy;
  /** Reasons by the id of a hazard of `diff`. */
  readonly acceptedHazards?: ReadonlyMap<string, string>;
  /** What is wrong about the settings themselves. */
  readonly findings: readonly Finding[];
  /**
   * The paths of a file that suppression globs are matched against.
   *
   * @default - the name that findings have
   */
  readonly pathsOf?: (file: string) => readonly string[];
}

export const DEFAULT_SETTINGS: Settings = {
  target: DEFAULT_TARGET,
  disabled: new Map(),
  severities: new Map(),
  suppressions: [],
  findings: [],
};
