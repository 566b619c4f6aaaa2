import { existsSync, readFileSync } from 'fs';
import { basename, dirname, join } from 'path';
import {
  Baseline,
  CheckResult,
  ConfigError,
  KnownFinding,
  counted,
  decode,
  isUnusable,
  subject,
  type CurrentFinding,
  countsOf,
} from '../../check/engine';
import { baseName, folderOf } from '../../check/engine/kustomize/file-tree';
import { FILE_NAMES } from '../../check/engine/kustomize/kustomization';
import { buildsOf } from '../../check/engine/kustomize/shared-findings';
import { findAbove, findConfig } from '../../io/config-file';
import { writeAll } from '../../io/files';
import type { Finding } from '../../rules/finding';
import { pathFrom } from '../files/relative-paths';
import { Attempt, attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';

/** The command-line options that concern the baseline. */
export interface BaselineArguments {
  /** The path of the baseline file; false for `--no-baseline`. */
  readonly baseline?: string | false;
  readonly recordBaseline?: boolean;
  readonly recordRule?: readonly string[];
  readonly pruneBaseline?: boolean;
}

/** What a run covered, beyond what its result records. */
export interface RunCoverage {
  /** The ids of the disabled rules. */
  readonly disabled: { has(id: string): boolean };
  /** The path of the settings file. */
  readonly config?: string;
}

/** A run with its baseline applied, and any notice about the baseline file. */
export interface Settled {
  readonly result: CheckResult;
  readonly said?: string;
}

type Found = CurrentFinding & { readonly findings: readonly Finding[] };
type FindingFilter = (known: KnownFinding) => boolean;

interface Changed {
  readonly baseline?: Baseline;
  readonly said?: string;
}

const NAME = '.cdk8s-stateful-baseline.jsonl';

/** Opens the baseline file. Undefined if it is turned off, or if none exists and none is being recorded. */
export function openBaseline(args: BaselineArguments): BaselineFile | undefined {
  const { baseline, recordBaseline, recordRule, pruneBaseline } = args;
  const flags = Object.entries({
    '--no-baseline': baseline === false,
    '--record-baseline': recordBaseline,
    '--record-rule': recordRule,
    '--prune-baseline': pruneBaseline,
  }).flatMap(([name, value]) => (value ? name : []));
  if (flags.length > 1) throw new UsageError(`${flags.join(' and ')} cannot be used together; pass only one of them`);
  if (baseline === false) return undefined;
  const file = baseline ?? findAbove(process.cwd(), NAME);
  if (file !== undefined && existsSync(file)) return new BaselineFile(file, read(file), args);
  // By default, a new baseline goes next to the settings file, because both cover the same manifests.
  if (recordBaseline || recordRule) {
    return new BaselineFile(file ?? join(dirname(findConfig(process.cwd()) ?? NAME), NAME), new Baseline(), args);
  }
  if (file !== undefined || pruneBaseline) {
    throw new UsageError(
      `${file === undefined ? '--prune-baseline' : `--baseline ${file}`}: the baseline file does not exist; create it with --record-baseline`,
    );
  }
  return undefined;
}

function read(file: string): Baseline {
  const text = decode(
    used(
      file,
      attempt(() => readFileSync(file)),
    ),
  );
  if (typeof text !== 'string') throw new UsageError(`--baseline ${file}: ${text.message}`);
  try {
    return Baseline.read(file, text);
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError(error.message) : error;
  }
}

function used<T>(file: string, { value, problem }: Attempt<T>): T {
  if (problem !== undefined) throw new UsageError(`--baseline ${file}: ${problem}`);
  return value as T;
}

/** The kustomization files of the input, by their directories. */
function kustomizationFilesOf({ files }: CheckResult): Map<string, string> {
  return new Map(files.filter((file) => FILE_NAMES.includes(baseName(file))).map((file) => [folderOf(file), file]));
}

export class BaselineFile {
  private readonly folder: string;
  private readonly pathOf: (file: string) => string;

  constructor(
    private readonly file: string,
    private readonly before: Baseline,
    private readonly args: BaselineArguments,
  ) {
    this.folder = dirname(file);
    this.pathOf = pathFrom(this.folder);
  }

  /** Records or prunes the baseline if the options ask for it, and then removes its findings from the result. */
  settle(result: CheckResult, scope: RunCoverage): Settled {
    const found = this.entriesFor(result);
    const isJudged = this.judged(result, scope);
    const { baseline = this.before, said } = this.changed(found, result, isJudged);
    const { old, gone } = baseline.compare(found);
    // A finding that several builds share is only known if each of them has its entry.
    const unknown = new Set(found.flatMap((each) => (old.has(each) ? [] : each.findings)));
    const left = new Set([...old].flatMap((each) => each.findings).filter((finding) => !unknown.has(finding)));
    const remaining = result.findings.filter((finding) => !left.has(finding));
    return {
      result: {
        ...result,
        findings: remaining,
        summary: { ...result.summary, ...countsOf(remaining), baseline: left.size },
      },
      said: said ?? this.noticeOfFixedFindings(gone.where(isJudged), isJudged),
    };
  }

  /**
   * An entry names an object as its file does, so it holds for every build of that file. If a build has changed the
   * field, the entry belongs to that kustomization instead, so that it hides no mistake of another overlay.
   */
  private entriesFor(result: CheckResult): Found[] {
    const kustomizations = kustomizationFilesOf(result);
    const entries = result.findings
      .filter((finding) => !isUnusable(finding))
      .flatMap((finding): Array<{ key: unknown; entry: CurrentFinding; finding: Finding }> => {
        const { origin, line } = finding;
        const inSource = {
          file: this.pathOf(finding.file ?? ''),
          rule: finding.ruleId,
          object: subject(origin?.written ?? finding),
          field: result.fieldOf(finding),
          group: finding.alike?.group,
        };
        const builds = line !== undefined || this.before.has(inSource) ? [] : buildsOf(finding);
        if (builds.length === 0) return [{ key: origin?.inSource ?? finding, entry: inSource, finding }];
        return builds.map((build) => ({
          key: `${origin!.inSource} ${build}`,
          entry: { ...inSource, file: this.pathOf(kustomizations.get(build)!) },
          finding,
        }));
      });
    return [...Map.groupBy(entries, ({ key }) => key).values()].map((same) => ({
      ...same[0].entry,
      findings: same.map(({ finding }) => finding),
    }));
  }

  private changed(found: readonly Found[], { unusable }: CheckResult, isJudged: FindingFilter): Changed {
    const { recordBaseline, recordRule, pruneBaseline } = this.args;
    if (!recordBaseline && !recordRule && !pruneBaseline) return {};
    if (unusable) return { said: `${this.file}: nothing was written, because some of the input could not be read` };
    if (pruneBaseline) {
      const gone = this.before.compare(found).gone.where(isJudged);
      const baseline = this.written(this.before.without(gone));
      return { baseline, said: this.sizes(baseline) };
    }
    const isMeant = ({ rule }: KnownFinding) => recordRule?.includes(rule) ?? true;
    const baseline = this.before
      .where((known) => !isMeant(known) || !isJudged(known))
      .with(Baseline.of(found.filter(isMeant)));
    return { baseline: this.written(baseline), said: this.sizes(baseline) };
  }

  private sizes({ size }: Baseline): string {
    return `${this.file}: written with ${counted(size, 'finding')} (previously ${this.before.size})`;
  }

  private written(baseline: Baseline): Baseline {
    used(
      this.file,
      attempt(() => writeAll(this.folder, [{ fileName: basename(this.file), text: `${baseline}` }]), 'written'),
    );
    return baseline;
  }

  /**
   * Returns a test of whether this run could have found a baseline entry again: its rule is enabled, and its file was
   * read or no longer exists. For stdin, the object must have been read, because each run may pipe in other objects.
   */
  private judged(result: CheckResult, { disabled, config = '' }: RunCoverage): FindingFilter {
    const files = new Set(['', ...[...result.files, config].map(this.pathOf)]);
    // Without a build, the findings of an overlay cannot be found again.
    const kustomizations = kustomizationFilesOf(result);
    for (const folder of result.summary.unbuiltKustomizations ?? []) {
      files.delete(this.pathOf(kustomizations.get(folder)!));
    }
    const piped = new Set(result.objectsOf('-').map(subject));
    const isThere = new Map<string, boolean>();
    return ({ file, rule, object }) => {
      if (disabled.has(rule)) return false;
      if (file === '-') return piped.has(object);
      if (!files.has(file) && !isThere.has(file)) isThere.set(file, existsSync(join(this.folder, file)));
      return isThere.get(file) !== true;
    };
  }

  /**
   * A notice about fixed findings. It skips partly checked folders, because a finding may depend on the other files.
   */
  private noticeOfFixedFindings(gone: Baseline, isJudged: FindingFilter): string | undefined {
    if (gone.size === 0) return undefined;
    const parts = new Set(this.before.findings.filter((known) => !isJudged(known)).map(({ file }) => dirname(file)));
    const corrected = gone.where(({ file }) => file === '-' || !parts.has(dirname(file)));
    if (corrected.size === 0) return undefined;
    const [{ rule, object }] = corrected.findings;
    const what = [`${rule}${object && ` of ${object}`}`, corrected.size > 1 ? `${corrected.size - 1} more` : '']
      .filter(Boolean)
      .join(' and ');
    return `${this.file}: ${what} ${corrected.size > 1 ? 'are' : 'is'} fixed; remove ${corrected.size > 1 ? 'them' : 'it'} with --prune-baseline`;
  }
}
