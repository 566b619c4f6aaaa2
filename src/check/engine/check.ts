import { acknowledgementProblems } from './acknowledgements';
import { stableField } from './baseline';
import type { CheckResult } from './check-result';
import { GuardedRules, RuleError } from './guarded-rules';
import { BlankCopies } from './hiding/blank-copies';
import { withoutValues } from './hiding/findings';
import { attemptSecondRun, withoutQuotingErrors } from './hiding/safe-texts';
import { inputRule } from './input-rules';
import type { BuiltSources } from './kustomize/built-sources';
import { itemsOf } from './list-items';
import { FilePosition, made, named } from './made-finding';
import { joinOmitted } from './namespaces';
import { PositionFinder } from './place';
import { PLACEHOLDER, isPlaceholder, placeholderProblem } from './placeholders';
import { Redactor } from './redactor';
import { ruleIds } from './rule-ids';
import { DEFAULT_SETTINGS, Settings } from './settings';
import type { Source } from './source';
import { type Unchecked, summaryOf } from './summary';
import { Suppressor } from './suppressions';
import { Texts } from './texts';
import { unseenCauses } from './unseen-causes';
import { versionNotice } from './version-notice';
import type { ManifestField } from '../../model/secrets';
import { append } from '../../model/values/collections';
import { type FieldPath, type Json, text } from '../../model/values/json';
import type { InputProblem } from '../../model/yaml/input-problem';
import { type Judged, RULES, firstOfMany, judgeEach, withoutConsequences } from '../../rules/engine';
import type { Finding } from '../../rules/finding';
import { ACKNOWLEDGEMENT, type Rule } from '../../rules/rule';

/** Checks all added sources together, because one file may refer to the objects of another. */
export class Check {
  private readonly texts = new Texts();
  private readonly bare: Json[] = [];
  /** The `namespace/name` of the StatefulSet that each finding is about, or else of the finding's own object. */
  private readonly about = new Map<Finding, string>();
  private readonly fields = new Map<Finding, ManifestField>();
  /** Objects whose namespace is not stated in any source. */
  private open: ReadonlySet<Json> = new Set();

  constructor(private readonly settings: Settings = DEFAULT_SETTINGS) {}

  /** Adds a source. Returns whether it contained an object or had a problem. */
  add(source: Source): boolean {
    return this.texts.add(source);
  }

  /** Adds objects that have no source text. */
  addObjects(objects: readonly Json[]): void {
    const items = objects
      .flatMap((object) => itemsOf(object))
      .filter(({ object }) => typeof object.kind === 'string' && object.kind !== '');
    // Copy each object, because its namespace may be filled in later and the same object may be passed twice.
    for (const { object } of items) this.bare.push({ ...object });
  }

  /** Records a source that could not be read. */
  refuse(file: string, problem: InputProblem): void {
    this.texts.refuse(file, problem);
  }

  /** @throws RuleError if a custom rule fails */
  run(): CheckResult {
    if (!this.settings.hideValues) return this.result();
    return withoutQuotingErrors(
      () => this.resultWithoutValues(),
      (error) => error instanceof RuleError,
    );
  }

  private resultWithoutValues(): CheckResult {
    const result = this.result();
    const copies = new BlankCopies(this.objects());
    // Custom rules do not run again, because they could remember values from the first run.
    const second = new Check({ ...this.settings, rules: undefined, hideValues: false });
    second.addObjects(this.objects().map((object) => copies.of(object)));
    const blank = attemptSecondRun(() => second.run());
    return withoutValues(result, blank, copies.kept);
  }

  private result(): CheckResult {
    const places = new PositionFinder();
    this.texts.settle(this.bare.length > 0);
    const built = this.texts.built();
    const findings = [
      ...versionNotice(this.settings.target.minor),
      ...this.texts.findings(places),
      ...this.objectFindings(places, built),
    ];
    const suppressor = new Suppressor(this.settings);
    const reported = this.seen(this.causes(findings.flatMap((finding) => this.settled(finding, suppressor) ?? [])));
    const redactor = new Redactor(this.texts.sources, [...this.objects(), ...(built?.changedObjects ?? [])]);
    const redacted = reported.flatMap(
      (finding) => this.changed(finding, redactor.finding(finding, this.fields.get(finding))) ?? [],
    );
    const all = [...this.settings.findings, ...suppressor.findings(), ...this.inOrder(redacted)];
    const sources = new Map(this.texts.sources.map((source) => [source.file, source]));
    const { minor, older } = this.settings.target;
    return {
      findings: all,
      summary: {
        ...summaryOf(all, this.texts.sources.length, this.objects(), this.settings.images),
        ...this.unchecked(),
      },
      rules: this.settings.rules,
      assumed: older && `1.${older[0]} to 1.${minor}`,
      unusable: this.texts.unusable,
      lineOf: (finding) => redactor.excerpt(finding, this.fields.get(finding)).text,
      columnOf: (finding) => redactor.excerpt(finding, this.fields.get(finding)).column,
      isBeforeSecret: (finding, characters) => redactor.isBeforeSecret(finding, characters),
      textOf: (file) => sources.get(file)?.text ?? '',
      files: [...sources.keys()],
      objectsOf: (file) =>
        this.texts.loaded.flatMap(({ source, object }) =>
          source.file === file ? named(object, this.open.has(object)) : [],
        ),
      fieldOf: (finding) => {
        const field = this.fields.get(finding);
        return field === undefined ? finding.path : stableField(field.object, field.path);
      },
    };
  }

  private unchecked(): Unchecked {
    const { toBuild, skipped } = this.texts;
    const unrendered = this.objects()
      .filter(isUnrendered)
      .map((object) => named(object, this.open.has(object)));
    return {
      ...(toBuild.length > 0 && { unbuiltKustomizations: toBuild }),
      ...(unrendered.length > 0 && { unrendered }),
      ...(skipped.size > 0 && {
        skippedDocuments: [...skipped.values()].reduce((sum, count) => sum + count),
        filesWithSkippedDocuments: [...skipped.keys()],
      }),
    };
  }

  /** Applies the settings to a finding. */
  private settled(finding: Finding, suppressor: Suppressor): Finding | undefined {
    return this.changed(finding, suppressor.apply(finding));
  }

  /** Merges the findings that an invisible character causes. */
  private seen(findings: readonly Finding[]): Finding[] {
    const causes = unseenCauses(findings);
    return findings.flatMap((finding) =>
      causes.has(finding) ? (this.changed(finding, causes.get(finding)) ?? []) : finding,
    );
  }

  /** Returns `other` as the replacement for a finding, and records the same field for it. */
  private changed(finding: Finding, other: Finding | undefined): Finding | undefined {
    const field = this.fields.get(finding);
    if (other !== undefined && field !== undefined) this.fields.set(other, field);
    return other;
  }

  /** Drops the consequences of other findings. A finding that the settings accept or give another severity does not count as a cause. */
  private causes(findings: readonly Finding[]): Finding[] {
    const groups = new Map<string, Finding[]>();
    for (const finding of findings) {
      const key = this.about.get(finding);
      if (key !== undefined) append(groups, key, finding);
    }
    const several = [...groups.values()].filter(({ length }) => length > 1);
    const kept = new Set(several.flatMap((group) => withoutConsequences(group)));
    const dropped = new Set(several.flat().filter((finding) => !kept.has(finding)));
    return findings.filter((finding) => !dropped.has(finding));
  }

  private objectFindings(places: PositionFinder, built: BuiltSources | undefined): Finding[] {
    const objects = this.objects();
    this.open = joinOmitted(objects);
    const origin = new Map(this.texts.loaded.map((loaded) => [loaded.object, loaded]));
    const order = new Map(objects.map((object, i) => [object, i]));
    const own = new GuardedRules(this.settings.rules ?? [], objects, this.settings.hideValues);
    const known = ruleIds(own.rules);
    const about = objects.flatMap((object) =>
      acknowledgementProblems(object, known).map((problem) => ({ object, problem })),
    );
    const rules = own.rules.length === 0 ? RULES : [...RULES, ...own.rules];
    const run = (all: readonly Json[], chosen: readonly Rule[]): Judged[] =>
      judgeEach(all, chosen, this.settings.target, this.settings.images);
    const asWritten = run(objects, rules);
    const judged = firstOfMany(built?.confirmed(asWritten, run) ?? asWritten, objects)
      // Sort by document, so that finding the positions parses each document at most once more.
      .map((one, i) => ({ one, i }))
      .sort((a, b) => order.get(a.one.object)! - order.get(b.one.object)! || a.i - b.i);
    own.settle();
    const place = (object: Json, path: FieldPath, word?: string) => {
      const loaded = origin.get(object);
      return loaded && { file: loaded.source.file, ...places.ofField(loaded, path, word) };
    };
    const filledIn = new Set(judged.filter(({ one }) => isPlaceholder(one.finding.ruleId, one.object, one.path)));
    return [
      ...this.placeholders(
        [...filledIn].map(({ one }) => one),
        place,
      ),
      ...about.map(({ object, problem }) => {
        const finding = made(
          object,
          problem.path,
          { ...problem, ruleId: ACKNOWLEDGEMENT, acknowledgeable: false },
          place(object, problem.path),
        );
        return this.open.has(object) ? { ...finding, namespace: '' } : finding;
      }),
      ...judged
        .filter((each) => !filledIn.has(each))
        .map(({ one }) => {
          const finding = {
            ...one.finding,
            namespace: this.open.has(one.object) ? '' : one.finding.namespace,
            ...place(one.object, one.path, one.word),
          };
          this.fields.set(finding, { object: one.object, path: one.path });
          this.about.set(finding, `${one.finding.namespace}/${one.set?.name ?? one.finding.name}`);
          return finding;
        }),
    ];
  }

  /** Creates one finding for each file that contains placeholders such as `${NAME}`. */
  private placeholders(
    found: readonly Judged[],
    place: (object: Json, path: FieldPath) => FilePosition | undefined,
  ): Finding[] {
    const texts = new Map<string | undefined, Array<Judged & { readonly at?: FilePosition }>>();
    for (const one of found) {
      const at = place(one.object, one.path);
      append(texts, at?.file, { ...one, at });
    }
    return [...texts.values()].map((all) => {
      const { object, path, at } = all[0];
      // If the API server would reject the placeholder, a failed substitution must fail the run.
      const severity = all.some(({ finding }) => finding.severity === 'error')
        ? inputRule(PLACEHOLDER)!.severity
        : 'info';
      return made(
        object,
        path,
        { ...placeholderProblem(all.map((each) => each.path)), ruleId: PLACEHOLDER, severity, acknowledgeable: true },
        at,
      );
    });
  }

  private objects(): Json[] {
    return [...this.texts.loaded.map(({ object }) => object), ...this.bare];
  }

  private inOrder(findings: readonly Finding[]): Finding[] {
    const order = new Map(this.texts.sources.map(({ file }, i) => [file, i]));
    const place = (f: Finding) => order.get(f.file!) ?? 0;
    return [...findings].sort(
      (a, b) => place(a) - place(b) || (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0),
    );
  }
}

/** The kinds from which another program renders manifests, with their API groups. Old Templates have only `v1`. */
const GROUPS: ReadonlyMap<string, readonly string[]> = new Map([
  ['HelmRelease', ['helm.toolkit.fluxcd.io', 'helm.fluxcd.io']],
  ['HelmChart', ['helm.cattle.io']],
  ['Application', ['argoproj.io']],
  ['ApplicationSet', ['argoproj.io']],
  ['Template', ['template.openshift.io', 'v1']],
]);

/** Whether an object stands for manifests that no rule can see. */
function isUnrendered({ apiVersion, kind }: Json): boolean {
  return GROUPS.get(kind)?.includes((text(apiVersion) ?? '').split('/')[0]) === true;
}
