import { readAllowUnbuilt } from './allow-unbuilt';
import { APPLIED_BY_CHOICES, type AppliedBy, isAppliedBy } from './applied-by';
import { DEFAULT_SETTINGS, SettingPlace, Settings, Suppression } from './settings';
import { PLATFORM_CHOICES, type Platform, isPlatform } from '../../../model/objects/completion/platform';
import { type StatedImages, readImages } from '../../../model/objects/images/stated-images';
import { type FieldPath, type Json, formatPath } from '../../../model/values/json';
import { asWritten } from '../../../model/yaml/as-written';
import { Unreadable } from '../../../model/yaml/input-problem';
import { Locator } from '../../../model/yaml/locate';
import { readDocument } from '../../../model/yaml/read-document';
import type { Finding } from '../../../rules/finding';
import { SEVERITIES, type Severity } from '../../../rules/rule';
import { parseDomain, parseMinor, versionsOf } from '../../../rules/runner/target';
import { partsOf } from '../../../text/message';
import { nearest } from '../../../text/nearest';
import { oneLine } from '../../../text/printable';
import { ForeignRule, LoadModule, foreignRules } from '../custom-rules/foreign-rules';
import { NO_REASON, NO_RULE } from '../findings/acknowledgements';
import { settingsFinding } from '../findings/suppressions';
import { Lines } from '../input/source';
import { ruleIds } from '../rule-ids';

const FIELDS = [
  'kubernetesVersion',
  'clusterDomain',
  'closedWorld',
  'platform',
  'disable',
  'severities',
  'suppressions',
  'rules',
  'images',
  'acceptedHazards',
  'appliedBy',
  'recreatesJobs',
  'hideValues',
  'allowUnbuilt',
];
const NARROWING = ['kind', 'namespace', 'name', 'file'] as const;

/** An invalid settings file. The message lists every problem with its position. */
export class ConfigError extends Error {}

/**
 * Parses a settings file. A suppression that merely has no effect becomes a finding, not an exception.
 *
 * @param load loads the modules that `rules` lists; if omitted, they are ignored
 * @throws ConfigError if a field is unknown or has the wrong type
 */
export function readConfig(file: string, text: string, load?: LoadModule): Settings {
  return new ConfigReader(file, text, load).read();
}

/**
 * The section `images` of a settings file, as it is written there. The other settings are not checked.
 *
 * @throws ConfigError if the section has a mistake
 */
export function readImagesSection(file: string, text: string): Json {
  return new ConfigReader(file, text).readImagesSection();
}

class ConfigReader {
  private readonly problems: string[] = [];
  private readonly findings: Finding[] = [];
  private readonly lines: Lines;
  private locator?: Locator;
  private rules?: readonly ForeignRule[];

  constructor(
    private readonly file: string,
    private readonly text: string,
    private readonly load?: LoadModule,
  ) {
    this.lines = new Lines(text);
  }

  read(): Settings {
    const config = this.parsed();
    const settings = { ...DEFAULT_SETTINGS, ...this.settings(config) };
    if (this.problems.length > 0) throw new ConfigError(this.problems.join('\n'));
    return { ...settings, findings: this.findings };
  }

  readImagesSection(): Json {
    const { images } = this.parsed();
    this.images(images);
    // If the file is not valid YAML, only its text shows whether it has the section.
    const hasSection = images !== undefined || /^images:/m.test(this.text);
    if (hasSection && this.problems.length > 0) throw new ConfigError(this.problems.join('\n'));
    return images;
  }

  private parsed(): Json {
    try {
      const { value = {}, unread, duplicates } = readDocument(this.text, { isLenient: true });
      this.locator = new Locator(this.text);
      if (unread !== undefined) {
        this.problemAt(
          unread,
          'a second YAML document begins here, but only one is read; put all settings in one document, without --- between them',
        );
      }
      for (const { key, offset } of duplicates) {
        this.problemAt(offset, `${JSON.stringify(key)} appears twice, but only one is read; remove one of them`);
      }
      if (value === null) return {};
      if (typeof value === 'object' && !Array.isArray(value)) return value;
      this.problem([], 'expected a mapping of settings', `write any of ${FIELDS.join(', ')}`);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      this.problemAt(error.problem.offset ?? 0, partsOf(error.problem.message).what);
    }
    return {};
  }

  private settings(config: Json): Partial<Settings> {
    for (const key of Object.keys(config)) {
      if (!FIELDS.includes(key)) {
        this.problem(
          [key],
          `there is no setting ${JSON.stringify(key)}${nearest(key, FIELDS)}`,
          `write one of ${FIELDS.join(', ')}`,
        );
      }
    }
    const { clusterDomain, closedWorld, hideValues, recreatesJobs } = config;
    const kubernetesVersion = asWritten(this.text, ['kubernetesVersion'], config.kubernetesVersion);
    const minor = kubernetesVersion === undefined ? undefined : parseMinor(kubernetesVersion);
    if (kubernetesVersion !== undefined && minor === undefined) {
      this.problem(
        ['kubernetesVersion'],
        `${JSON.stringify(kubernetesVersion)} is not a Kubernetes version of 1.27 or later`,
        "write a version such as '1.31'",
      );
    }
    for (const [name, value] of Object.entries({ closedWorld, hideValues, recreatesJobs })) {
      if (value !== undefined && typeof value !== 'boolean') {
        this.problem([name], `${JSON.stringify(value)} is neither true nor false`, 'write true or false');
      }
    }
    const domain = typeof clusterDomain === 'string' ? parseDomain(clusterDomain) : undefined;
    if (clusterDomain !== undefined && domain === undefined) {
      const what =
        typeof clusterDomain === 'string'
          ? 'is not a valid domain, so no name under it can resolve'
          : 'is not a string';
      this.problem(
        ['clusterDomain'],
        `${JSON.stringify(clusterDomain)} ${what}`,
        'write the cluster domain of the kubelet, for example cluster.local',
      );
    }
    const { target } = DEFAULT_SETTINGS;
    // Load the custom rules first, because the other settings may refer to their ids.
    this.rules = this.ownRules(config.rules);
    return {
      rules: this.rules,
      target: {
        ...versionsOf(minor),
        clusterDomain: domain ?? target.clusterDomain,
        closedWorld: closedWorld === true,
        platform: this.platform(config.platform),
      },
      disabled: this.disabled(config.disable),
      severities: this.severities(config.severities),
      suppressions: this.suppressions(config.suppressions),
      images: this.images(config.images),
      acceptedHazards: this.acceptedHazards(config.acceptedHazards),
      appliedBy: this.appliedBy(config.appliedBy),
      recreatesJobs,
      hideValues,
      allowUnbuilt: readAllowUnbuilt(config.allowUnbuilt, (path, message, fix) =>
        this.problem(['allowUnbuilt', ...path], message, fix),
      ),
    };
  }

  private images(setting: Json): StatedImages {
    const { images, problems } = readImages(setting);
    for (const { path, message, fix } of problems) this.problem(['images', ...path], message, fix);
    return images;
  }

  private platform(setting: Json): Platform | undefined {
    if (isPlatform(setting)) return setting;
    if (setting !== undefined && setting !== null) {
      this.problem(['platform'], `${JSON.stringify(setting)} is not a known platform`, PLATFORM_CHOICES);
    }
    return undefined;
  }

  private appliedBy(setting: Json): AppliedBy | undefined {
    if (isAppliedBy(setting)) return setting;
    if (setting !== undefined && setting !== null) {
      this.problem(['appliedBy'], `${JSON.stringify(setting)} is not a known tool`, APPLIED_BY_CHOICES);
    }
    return undefined;
  }

  private acceptedHazards(setting: Json): Map<string, string> | undefined {
    if (setting === undefined || setting === null) return undefined;
    if (typeof setting !== 'object' || Array.isArray(setting)) {
      this.problem(
        ['acceptedHazards'],
        'expected a mapping of hazard ids to reasons',
        'copy the line that diff prints, without a leading dash',
      );
      return undefined;
    }
    const reasons = new Map<string, string>();
    for (const [id, reason] of Object.entries(setting)) {
      if (typeof reason === 'string' && reason.trim() !== '') reasons.set(id, reason.trim());
      else this.problem(['acceptedHazards', id], 'this hazard has no reason', 'write why the change may be applied');
    }
    return reasons;
  }

  private ownRules(setting: Json): readonly ForeignRule[] | undefined {
    if (setting === undefined || setting === null) return undefined;
    if (!Array.isArray(setting) || setting.some((file) => typeof file !== 'string' || file === '')) {
      this.problem(['rules'], 'expected a list of files', 'write one path per line, each after a dash');
      return undefined;
    }
    if (this.load === undefined) return undefined;
    const { rules, problems } = foreignRules(setting, this.load);
    for (const { index, message } of problems) this.problem(['rules', index], message);
    return rules;
  }

  private disabled(setting: Json): Map<string, SettingPlace> {
    if (setting === undefined || setting === null) return new Map();
    if (!Array.isArray(setting) || setting.some((id) => typeof id !== 'string')) {
      this.problem(['disable'], 'expected a list of rule ids', 'write one id per line, each after a dash');
      return new Map();
    }
    setting.forEach((id, i) => {
      this.requireRule(id, ['disable', i]);
      if (setting.indexOf(id) < i) {
        this.problem(
          ['disable', i],
          `${JSON.stringify(id)} is already in the list`,
          'remove one of the two, or correct the id',
        );
      }
    });
    return new Map(setting.map((id, i) => [id, this.at(['disable', i])]));
  }

  private severities(setting: Json): Map<string, Severity> {
    if (setting === undefined || setting === null) return new Map();
    if (typeof setting !== 'object' || Array.isArray(setting)) {
      this.problem(['severities'], 'expected a mapping of rule ids to severities', 'write "rule-id: warning"');
      return new Map();
    }
    for (const [id, severity] of Object.entries(setting)) {
      this.requireRule(id, ['severities', id]);
      if (!SEVERITIES.includes(severity as Severity)) {
        // YAML reads `off` as false.
        const toDisable = severity === false || severity === 'off' ? ', or list the rule under disable' : '';
        this.problem(
          ['severities', id],
          `${JSON.stringify(severity)} is not a severity`,
          `write one of ${SEVERITIES.join(', ')}${toDisable}`,
        );
      }
    }
    return new Map(Object.entries(setting) as Array<[string, Severity]>);
  }

  private suppressions(setting: Json): Suppression[] {
    if (setting === undefined || setting === null) return [];
    if (Array.isArray(setting)) return setting.flatMap((one, i) => this.suppression(one, ['suppressions', i]) ?? []);
    this.problem(['suppressions'], 'expected a list', 'write "- rule: …" and "reason: …" below it');
    return [];
  }

  private suppression(setting: Json, path: FieldPath): Suppression | undefined {
    const { rule, reason, ...narrowing } = setting !== null && typeof setting === 'object' ? setting : ({} as Json);
    const odd = Object.entries(narrowing).filter(
      ([key, value]) => !NARROWING.some((known) => known === key) || typeof value !== 'string',
    );
    for (const [key] of odd) {
      this.problem(
        [...path, key],
        `${JSON.stringify(key)} is not a known filter, or its value is not a string`,
        `write rule, reason, and any of ${NARROWING.join(', ')}`,
      );
    }
    if (typeof rule !== 'string') {
      this.problem(path, 'this suppression names no rule', 'write "rule: <id>" with the id that the finding shows');
      return undefined;
    }
    if (!this.requireRule(rule, [...path, 'rule'])) return undefined;
    if (typeof reason !== 'string' || reason.trim() === '') {
      this.findings.push(
        settingsFinding(
          this.at([...path, 'reason']),
          `${JSON.stringify(rule)}: ${NO_REASON}`,
          'write reason: why it is acceptable here',
        ),
      );
      return undefined;
    }
    return { rule, reason, ...narrowing, at: this.at(path) };
  }

  /** Whether a rule exists. An unknown id is reported as a finding rather than thrown, because the run can continue. */
  private requireRule(id: string, path: FieldPath): boolean {
    const known = ruleIds(this.rules);
    if (known.has(id)) return true;
    this.findings.push(
      settingsFinding(
        this.at(path),
        `${JSON.stringify(id)}: ${NO_RULE}, so the setting has no effect`,
        `write the id exactly as the finding shows it${nearest(id, known)}`,
      ),
    );
    return false;
  }

  private at(path: FieldPath): SettingPlace {
    return { path: formatPath(path), file: this.file, ...this.lines.at(this.locator!.offset(path)) };
  }

  private problem(path: FieldPath, message: string, fix?: string): void {
    this.problemAt(
      this.locator?.offset(path) ?? 0,
      `${path.length > 0 ? `${formatPath(path)}: ` : ''}${message}${fix === undefined ? '' : `; ${fix}`}`,
    );
  }

  private problemAt(offset: number, message: string): void {
    const { line, column } = this.lines.at(offset);
    this.problems.push(oneLine(`${this.file}:${line}:${column} ${message}`));
  }
}
