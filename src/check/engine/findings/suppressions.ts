import picomatch from 'picomatch';
import { append } from '../../../model/values/collections';
import { messageFields } from '../../../rules/details';
import { docsUrl } from '../../../rules/engine';
import type { Finding } from '../../../rules/finding';
import { ACKNOWLEDGEMENT, Severity } from '../../../rules/rule';
import type { Message } from '../../../text/message';
import type { FindingWithOrigin } from '../kustomize/shared-findings';
import { SettingPlace, Settings, Suppression } from '../settings/settings';

/** Tells which findings the settings hide, and reports settings that have no effect. */
export class Suppressor {
  /** The settings that tried to hide a finding that cannot be hidden, each with the finding's rule id. */
  private readonly ineffectiveSettings = new Map<SettingPlace, string>();
  private readonly used = new Set<Suppression>();
  private readonly byRule = new Map<string, Array<readonly [Suppression, (finding: Finding) => boolean]>>();

  constructor(private readonly settings: Settings) {
    for (const suppression of settings.suppressions) {
      const entry = [
        suppression,
        matcher(suppression, settings.pathsOf ?? ((file) => [file.replace(/^\.\//, '')])),
      ] as const;
      append(this.byRule, suppression.rule, entry);
    }
  }

  /** Whether a finding is suppressed, or its rule is disabled. */
  hides(finding: FindingWithOrigin): boolean {
    const { ruleId, acknowledgeable } = finding;
    const suppressions = (this.byRule.get(ruleId) ?? [])
      .filter(([, matches]) => matches(finding))
      .map(([suppression]) => suppression);
    for (const suppression of suppressions) this.used.add(suppression);
    const hiding = [this.settings.disabled.get(ruleId), ...suppressions.map(({ at }) => at)].find(
      (at) => at !== undefined,
    );
    if (hiding && !acknowledgeable) this.ineffectiveSettings.set(hiding, ruleId);
    return hiding !== undefined && acknowledgeable;
  }

  /** Reports settings that hide nothing, because their finding cannot be suppressed or does not occur. */
  findings(): Finding[] {
    const { minor } = this.settings.target;
    return [
      ...[...this.ineffectiveSettings].map(([at, rule]) =>
        settingsFinding(
          at,
          `${rule} reports something that cannot be applied to Kubernetes 1.${minor}, so suppressing the finding does not help`,
          `fix what ${rule} reports, and remove the rule from ${at.path}`,
        ),
      ),
      ...this.settings.suppressions
        .filter((suppression) => !this.used.has(suppression))
        .map(({ at, rule }) =>
          settingsFinding(
            at,
            `no finding of ${rule} matches this suppression, so it has no effect`,
            'remove it, or correct its kind, namespace, name and file',
            'info',
          ),
        ),
    ];
  }
}

export function settingsFinding(
  at: SettingPlace,
  message: Message,
  fix: string,
  severity: Severity = 'error',
): Finding {
  return {
    ruleId: ACKNOWLEDGEMENT,
    severity,
    ...messageFields(message),
    fix,
    apiVersion: '',
    kind: '',
    namespace: '',
    name: '',
    acknowledgeable: false,
    docsUrl: docsUrl(ACKNOWLEDGEMENT),
    ...at,
  };
}

function matcher(
  { kind, namespace, name, file }: Suppression,
  pathsOf: (file: string) => readonly string[],
): (finding: Finding) => boolean {
  const matches =
    file === undefined
      ? () => true
      : picomatch(file.replace(/^\.\//, ''), { dot: true, basename: !file.includes('/') });
  const same = (wanted: string | undefined, actual: string) => wanted === undefined || wanted === actual;
  return (finding: FindingWithOrigin) => {
    // Kustomize may change the namespace and the name, and a suppression may use either those of the build or of the file.
    const names = [finding, finding.origin?.written ?? finding];
    return (
      same(kind, finding.kind) &&
      names.some((each) => same(namespace, each.namespace)) &&
      names.some((each) => same(name, each.name)) &&
      (file === undefined || pathsOf(finding.file ?? '').some((path) => matches(path)))
    );
  };
}
