import { findConfig } from './config-file';
import { sides } from './diff-sides';
import { Exit } from './output';
import { Progress } from './progress';
import { read } from './read-input';
import { screenOf } from './screen';
import { fromFile, minorOf } from './settings-file';
import { UsageError } from './usage-error';
import { CHANGE_REPORTS, compareTexts, needsManualSteps, problemsOf } from '../changes';
import { DEFAULT_SETTINGS, Texts } from '../checker';

export interface DiffArguments {
  readonly paths: readonly string[];
  readonly git?: string;
  readonly format: string;
  readonly kubernetesVersion?: string;
  readonly config?: string;
}

/** Compares what the arguments name and writes the report. */
export async function runDiff(args: DiffArguments, out: (text: string) => void): Promise<number> {
  const { format, kubernetesVersion } = args;
  if (CHANGE_REPORTS[format] === undefined) {
    throw new UsageError(`--format ${format} is none of ${Object.keys(CHANGE_REPORTS).join(', ')}`);
  }
  const { old, next, notes = [] } = sides(args.paths, args.git);
  const config = args.config ?? findConfig(process.cwd());
  const settings = config === undefined ? DEFAULT_SETTINGS : fromFile(config, false);
  const minor = minorOf(kubernetesVersion) ?? settings.target.minor;
  const progress = new Progress(process.stderr);
  const [before, after] = [new Texts(), new Texts()];
  await read(
    [
      { inputs: old, into: before },
      { inputs: next, into: after },
    ],
    progress,
  );
  before.settle();
  after.settle();
  const [oldProblems, newProblems] = [problemsOf('old', before, 'diff - NEW'), problemsOf('new', after, 'diff OLD -')];
  const problems = [...oldProblems.unusable, ...newProblems.unusable];
  progress.show('comparing');
  const compared = problems.length === 0 ? compareTexts(before, after, minor, settings) : undefined;
  progress.clear();
  if (compared === undefined) throw new UsageError(problems.join('\n'));
  const isChosen = kubernetesVersion !== undefined || settings.target.older === undefined;
  const notices = [...notes, ...oldProblems.notes, ...newProblems.notes, ...compared.notices];
  out(CHANGE_REPORTS[format]({ ...compared, notices, minor, isChosen, ...screenOf(process.stdout, process.env) }));
  return compared.changes.some(needsManualSteps) ? Exit.REFUSED : Exit.DONE;
}
