import type { AllowUnbuilt } from './allow-unbuilt';
import type { AppliedBy } from './applied-by';
import { NO_STATED_IMAGES, type StatedImages } from '../../../model/objects/images/stated-images';
import type { ShippedScripts } from '../../../model/secrets/searched-parts';
import type { Finding } from '../../../rules/finding';
import type { Severity, Target } from '../../../rules/rule';
import { type SeverityContext } from '../../../rules/runner/severity';
import { DEFAULT_TARGET } from '../../../rules/runner/target';
import type { ForeignRule } from '../custom-rules/foreign-rules';

/** A setting that hides the findings of a rule, optionally only for certain objects or files. */
export interface Suppression {
  readonly rule: string;
  readonly reason: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name?: string;
  /** A glob that the path of the finding's file must match. */
  readonly file?: string;
  /** The position of this suppression in the settings, for findings about the suppression itself. */
  readonly at: SettingPlace;
}

/** The position of a setting. If there is no file, `path` names a command-line option or a prop. */
export type SettingPlace = Pick<Finding, 'path' | 'file' | 'line' | 'column'>;

/** The settings of a run. */
export interface Settings {
  readonly target: Target;
  /** Disabled rules, each with the setting that disables it. They still report what the API server rejects. */
  readonly disabled: ReadonlyMap<string, SettingPlace>;
  /** Severities that override the default ones, by rule id. */
  readonly severities: ReadonlyMap<string, Severity>;
  readonly suppressions: readonly Suppression[];
  /**
   * Custom rules, which run in addition to the built-in ones.
   *
   * @default - only the built-in rules
   */
  readonly rules?: readonly ForeignRule[];
  /** What the user has stated about images. */
  readonly images: StatedImages;
  /** The scripts of the server classes, which need not be searched for secrets. */
  readonly shippedScripts?: ShippedScripts;
  /** The tool that applies the manifests, for `diff`. */
  readonly appliedBy?: AppliedBy;
  /** Whether that tool deletes a changed Job and creates it again, although no manifest shows that. */
  readonly recreatesJobs?: boolean;
  /** The reason for each accepted hazard of `diff`, by hazard id. */
  readonly acceptedHazards?: ReadonlyMap<string, string>;
  /** The kustomizations that do not fail `--require-build`. */
  readonly allowUnbuilt?: AllowUnbuilt;
  /** Whether reports show only names, fields, positions and our own sentences. */
  readonly hideValues?: boolean;
  /** Findings about the settings themselves. */
  readonly findings: readonly Finding[];
  /**
   * The paths of a file that suppression globs are matched against.
   *
   * @default - the file name as it appears in findings
   */
  readonly pathsOf?: (file: string) => readonly string[];
  /**
   * Where a file is, whatever the working directory and the spelling of its path.
   *
   * @default - the file name as it appears in findings
   */
  readonly locate?: (file: string) => { readonly absolute: string; readonly inProject: string };
}

export const DEFAULT_SETTINGS: Settings = {
  target: DEFAULT_TARGET,
  disabled: new Map(),
  severities: new Map(),
  suppressions: [],
  images: NO_STATED_IMAGES,
  findings: [],
};

/** What the steps that decide a severity need to know of the settings. */
export function severityContextOf({ target, severities, locate }: Settings): SeverityContext {
  return {
    closedWorld: target.closedWorld,
    configured: severities,
    projectPathOf: locate && ((file) => locate(file).inProject),
  };
}
