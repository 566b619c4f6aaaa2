import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { BaselineArguments, openBaseline } from './baseline-file';
import { explanationOfDiffId, whyNotExplained } from './explain-ids';
import { untestedVersionNote } from './list-rules';
import { synthesizedFiles } from './synth-output';
import {
  Check,
  CheckResult,
  DEFAULT_SETTINGS,
  ForeignRule,
  REPORTS,
  SEVERITIES,
  Settings,
  catalogue,
  describe,
  leftOut,
  nearest,
  ruleIds,
  mergedForPrinting,
} from '../../check/engine';
import type { Source } from '../../check/engine/input/source';
import { diffIdIn } from '../../diff/changes/catalogue';
import { assetsNamed } from '../../io/assets';
import { findConfig } from '../../io/config-file';
import { packageRoot, packageVersion } from '../../io/package';
import { fileLocator, pathsFrom, repositoryOf } from '../../io/project-path';
import { screenOf } from '../../io/screen';
import { inputs } from '../files/inputs';
import { read } from '../files/read-input';
import { noteOnUnpublishedValues } from '../git/unpublished-values';
import { Builder } from '../kustomize/builder';
import { buildKustomizations } from '../kustomize/check-builds';
import type { BuildArguments } from '../kustomize/options';
import { complaintAbout, complaintAboutProgram, notBuiltWithData } from '../kustomize/required-builds';
import { fromFile, minorOf, ownRules, pathsForSettings } from '../options/settings-file';
import { attempt } from '../process/attempt';
import { Exit } from '../process/output';
import { Progress } from '../process/progress';
import { UsageError } from '../process/usage-error';

export interface CheckArguments extends BaselineArguments, BuildArguments {
  readonly paths: readonly string[];
  readonly format: string;
  readonly kubernetesVersion?: string;
  readonly closedWorld?: boolean;
  readonly config?: string;
  readonly disable?: readonly string[];
  readonly minSeverity: string;
  readonly verbose?: boolean;
  readonly maxWarnings?: string;
  readonly explain?: string;
  readonly hideValues?: boolean;
  readonly synth?: boolean;
  /** As in `Terminal`. */
  readonly isLogged?: boolean;
}

/** Runs `check`, writes the report and returns the exit code. */
export async function runCheck(args: CheckArguments, out: (text: string) => void): Promise<number> {
  const { format, minSeverity } = args;
  if (REPORTS[format] === undefined) {
    throw new UsageError(`--format ${format} is not one of ${Object.keys(REPORTS).join(', ')}`);
  }
  const least = SEVERITIES.findIndex((severity) => severity === minSeverity);
  if (least < 0) throw new UsageError(`--min-severity ${minSeverity} is not one of ${SEVERITIES.join(', ')}`);
  const most = mostWarnings(args.maxWarnings);
  const paths = pathsToCheck(args);
  const config = args.config ?? findConfig(process.cwd());
  const wanted = settings(args, config);
  const baseline = openBaseline(args);
  const check = new Check(wanted);
  const progress = new Progress(process.stderr);
  const builder = new Builder(args, progress);
  const files = inputs(paths);
  await read([{ inputs: files, into: args.synth ? check : withOrigins(check, paths) }], progress);
  if (!args.synth) await buildKustomizations(check.texts, paths, builder, wanted);
  progress.show('checking');
  const mayHide = args.isLogged && !args.synth && wanted.hideValues === undefined;
  const hiddenValues = mayHide ? noteOnUnpublishedValues(files, [check.texts]) : undefined;
  if (hiddenValues) check.hideValues();
  const found = check.runWithoutMerging();
  const requirement = { ...args, file: config, allowUnbuilt: wanted.allowUnbuilt };
  const complaint =
    complaintAbout((args.requireBuild && found.summary.notBuilt) || [], check.texts, requirement) ??
    complaintAboutProgram('check', notBuiltWithData(check.texts), check.texts, requirement);
  const judged = complaint === undefined ? found : { ...found, unusable: true };
  const { result: unrecorded = judged, said } = baseline?.settle(judged, { disabled: wanted.disabled, config }) ?? {};
  const result = mergedForPrinting(unrecorded);
  progress.clear();
  const shown = result.findings.filter(({ severity }) => SEVERITIES.findIndex((known) => known === severity) <= least);
  const pageOf = (id: string) => page(id, wanted.rules).trim();
  out(
    REPORTS[format]({
      ...result,
      findings: shown,
      summary: { ...result.summary, ...(hiddenValues && shown.length > 0 && { hiddenValues }) },
      verbose: args.verbose,
      isOfSynth: args.synth,
      version: packageVersion(),
      ...screenOf(args.synth ? process.stderr : process.stdout, process.env),
      pageOf,
      pathInRepository: pathsFrom(repositoryOf(process.cwd()) ?? process.env.GITHUB_WORKSPACE ?? '.'),
    }),
  );
  const left = format === 'sarif' ? leftOut(shown) : undefined;
  for (const line of [left, said, complaint]) if (line !== undefined) process.stderr.write(`${line}\n`);
  const isOver = result.summary.warnings > most;
  if (isOver && exitCode(result) === 0) {
    process.stderr.write(`too many warnings: found ${result.summary.warnings}, but --max-warnings allows ${most}\n`);
  }
  return exitCode(result) || Number(isOver);
}

function pathsToCheck({ paths, synth }: CheckArguments): readonly string[] {
  if (paths.length > 0) return paths;
  if (synth) return synthesizedFiles();
  throw new UsageError('nothing to check: pass files, directories or globs, or - for stdin');
}

/** Tells the check how each file was found, which decides whether it may hold the documents of other programs. */
function withOrigins(check: Check, paths: readonly string[]): Pick<Check, 'add' | 'refuse'> {
  const named = new Set(paths.map((path) => resolve(path)));
  for (const path of paths) check.texts.nameFolder(path);
  const originOf = (file: string): Source['origin'] => (named.has(resolve(file)) ? 'argument' : 'directory');
  return {
    add: (source) => check.add(source.file === '-' ? source : { ...source, origin: originOf(source.file) }),
    refuse: (file, problem) => check.refuse(file, problem, originOf(file)),
  };
}

/** Prints a rule's documentation. The settings are only read to find custom rules. */
export function explain(
  id: string,
  kubernetesVersion: string | undefined,
  out: (text: string) => void,
  config?: string,
): number {
  const minor = minorOf(kubernetesVersion) ?? DEFAULT_SETTINGS.target.minor;
  const diffId = diffIdIn(id);
  if (diffId !== undefined) {
    out(explanationOfDiffId(diffId));
    return 0;
  }
  const others = ruleIds().has(id) ? [] : ownRules(config);
  const rule = catalogue(minor, others).find((known) => known.id === id);
  if (rule === undefined) {
    throw new UsageError(
      whyNotExplained(id) ??
        `there is no rule ${id}; write an id that cdk8s-stateful rules lists${nearest(id, ruleIds(others))}`,
    );
  }
  // Mention the API server only for manifest rules. It plays no part in rules about input or acknowledgements.
  const verdict = rule.docsUrl?.includes('/docs/rules/')
    ? `; the API server of 1.${minor} ${rule.rejected ? 'rejects' : 'accepts'} a manifest that breaks this rule${untestedVersionNote(minor)}`
    : rule.rejected
      ? '; the cluster rejects a manifest that breaks this rule'
      : '';
  const address = rule.docsUrl === undefined ? '' : `page:   ${rule.docsUrl}\n`;
  out(
    `${rule.id} (${rule.severity}${verdict})\n\n${rule.title}\n\n${page(id, others)}source: ${rule.source}\n${address}`,
  );
  return 0;
}

function settings(
  { kubernetesVersion, closedWorld, config, disable = [], recordRule = [], hideValues }: CheckArguments,
  file: string | undefined,
): Settings {
  const base = file === undefined ? DEFAULT_SETTINGS : { ...fromFile(file), pathsOf: pathsForSettings(file, config) };
  const known = ruleIds(base.rules);
  const named = [...disable.map((id) => ['--disable', id]), ...recordRule.map((id) => ['--record-rule', id])];
  const [flag, unknown] = named.find(([, id]) => !known.has(id)) ?? [];
  if (unknown !== undefined) {
    throw new UsageError(
      `${flag} ${unknown}: there is no such rule; write an id that cdk8s-stateful rules lists${nearest(unknown, known)}`,
    );
  }
  const minor = minorOf(kubernetesVersion);
  const target = {
    ...base.target,
    ...(minor === undefined ? {} : { minor, older: undefined }),
    closedWorld: closedWorld ?? base.target.closedWorld,
  };
  const byFlag = { path: '--disable' };
  return {
    ...base,
    target,
    locate: fileLocator(),
    shippedScripts: assetsNamed,
    hideValues: hideValues ?? base.hideValues,
    disabled: new Map([...disable.map((id) => [id, byFlag] as const), ...base.disabled]),
  };
}

/** Parses --max-warnings. As in ESLint, a negative number means no limit. */
function mostWarnings(wanted = '-1'): number {
  if (!/^-?\d+$/.test(wanted)) {
    throw new UsageError(`--max-warnings ${wanted} is not a whole number; write 0 to fail on any warning`);
  }
  return Number(wanted) < 0 ? Infinity : Number(wanted);
}

function exitCode({ unusable, summary }: CheckResult): number {
  return unusable ? Exit.UNUSABLE : summary.errors > 0 ? 1 : 0;
}

/** A rule's documentation without its heading, its comments and its Source section; empty if it has none. */
function page(id: string, others: readonly ForeignRule[] = []): string {
  const own = others.find((rule) => rule.id === id);
  if (own) return own.help?.trim() ? `${own.help.trim()}\n\n` : '';
  const { docsUrl = '' } = describe(id);
  const text = attempt(() => readFileSync(join(packageRoot(), 'docs', 'rules', `${id}.md`), 'utf8')).value ?? '';
  const sections = text.slice(text.indexOf('\n## Why\n') + 1, text.lastIndexOf('\n## Source\n') + 1);
  const body = sections.replace(/^<!--[^]*?-->\n+/gm, '').trim();
  const docs = docsUrl.slice(0, docsUrl.indexOf('/rules/'));
  // Make relative links absolute, because the guides that they point to are not part of the output.
  return body === '' ? '' : `${body.replace(/\]\(\.\.\//g, `](${docs}/`)}\n\n`;
}
