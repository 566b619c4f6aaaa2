import { type Sides, sides } from './diff-sides';
import { ManifestsOnly } from './foreign-files';
import { Exit } from './output';
import { Progress } from './progress';
import { read } from './read-input';
import { fromFile, minorOf } from './settings-file';
import { UsageError } from './usage-error';
import { DEFAULT_SETTINGS, type Settings, Texts } from '../check/engine';
import {
  APPLIED_BY_CHOICES,
  CHANGE_REPORTS,
  type ProblemOptions,
  compareTexts,
  isAppliedBy,
  needsManualSteps,
  problemsOf,
} from '../diff/pipeline';
import { assetsNamed } from '../io/assets';
import { findConfig } from '../io/config-file';
import { screenOf } from '../io/screen';

export interface DiffArguments {
  readonly paths: readonly string[];
  readonly git?: string;
  readonly format: string;
  readonly kubernetesVersion?: string;
  readonly config?: string;
  readonly appliedBy?: string;
  readonly failOnReview?: boolean;
  readonly all?: boolean;
  readonly hideValues?: boolean;
  readonly steps?: boolean;
}

/** Runs `diff`, writes the report and returns the exit code. */
export async function runDiff(args: DiffArguments, out: (text: string) => void): Promise<number> {
  const { format, kubernetesVersion } = args;
  if (CHANGE_REPORTS[format] === undefined) {
    throw new UsageError(`--format ${format} is not one of ${Object.keys(CHANGE_REPORTS).join(', ')}`);
  }
  const inputs = sides(args.paths, args.git);
  const settings = settingsOf(args);
  const minor = minorOf(kubernetesVersion) ?? settings.target.minor;

  const progress = new Progress(process.stderr);
  const { before, after, problems, notes } = await readRenderings(inputs, progress, settings);
  progress.show('comparing');
  const compared = problems.length === 0 ? compareTexts(before, after, minor, settings, assetsNamed) : undefined;
  progress.clear();
  if (compared === undefined) throw new UsageError(problems.join('\n'));

  const isChosen = kubernetesVersion !== undefined || settings.target.older === undefined;
  const notices = [...notes, ...compared.notices];
  out(
    CHANGE_REPORTS[format]({
      ...compared,
      notices,
      minor,
      isChosen,
      showsAll: args.all,
      showsSteps: args.steps,
      ...screenOf(process.stdout, process.env),
    }),
  );
  const needsReview = args.failOnReview === true && compared.notJudged.length > 0;
  return needsReview || compared.changes.some(needsManualSteps) ? Exit.REFUSED : Exit.DONE;
}

function settingsOf({ config = findConfig(process.cwd()), appliedBy, hideValues }: DiffArguments): Settings {
  const ofFile = config === undefined ? DEFAULT_SETTINGS : fromFile(config, false);
  const settings = { ...ofFile, hideValues: hideValues ?? ofFile.hideValues };
  if (appliedBy === undefined) return settings;
  if (!isAppliedBy(appliedBy)) {
    throw new UsageError(`--applied-by ${appliedBy} is not a known tool; ${APPLIED_BY_CHOICES}`);
  }
  return { ...settings, appliedBy };
}

interface ReadRenderings {
  readonly before: Texts;
  readonly after: Texts;
  /** The reasons why the manifests cannot be compared. */
  readonly problems: readonly string[];
  readonly notes: readonly string[];
}

async function readRenderings(inputs: Sides, progress: Progress, { hideValues }: Settings): Promise<ReadRenderings> {
  const [before, after] = [new Texts(), new Texts()];
  const [oldFilter, newFilter] = [
    new ManifestsOnly(before, inputs.found),
    new ManifestsOnly(after, inputs.found, before),
  ];
  await read(
    [
      { inputs: inputs.old, into: oldFilter },
      { inputs: inputs.next, into: newFilter },
    ],
    progress,
  );
  oldFilter.addPredecessorsOf(after);
  // In git, one side may be empty: the path was added or removed. Elsewhere, an empty side is most likely a failed command or a wrong path.
  const [hadObjects, hasObjects] = [before.loaded.length > 0, after.loaded.length > 0];
  const mayBeEmpty = inputs.isOnePath === true && (hadObjects || hasObjects);
  // Without any object, there is no rest to compare.
  const isUntouched = hadObjects || hasObjects ? inputs.isUntouched : undefined;
  const found = [
    problemsIn('old', before, 'diff - NEW', { mayBeEmpty, hideValues, isUntouched }),
    problemsIn('new', after, 'diff OLD -', { mayBeEmpty, hideValues, isUntouched }),
  ];
  const [ofOld, ofNew] = found;
  const repeated = ofNew.aboutKustomize.length > 0 ? ofOld.aboutKustomize : [];
  const notes = [
    ...(inputs.notes ?? []),
    ...(hadObjects
      ? []
      : [
          'the path had no Kubernetes object in that revision, so everything in it counts as new; ' +
            'if the manifests are generated and not committed, render that revision too and run diff OLD NEW',
        ]),
    ...(hasObjects
      ? []
      : [
          'the path no longer has any Kubernetes object, so everything that it had counts as removed; if it has moved, ' +
            'pass the old and the new path',
        ]),
    ...ofNew.untouched,
    ...newFilter.notes(oldFilter),
    ...found.flatMap((each) => each.notes).filter((note) => !repeated.includes(note)),
  ];
  return { before, after, problems: found.flatMap(({ unusable }) => unusable), notes };
}

function problemsIn(
  which: string,
  texts: Texts,
  command: string,
  options: ProblemOptions,
): ReturnType<typeof problemsOf> {
  const { mayBeEmpty } = options;
  texts.settle(mayBeEmpty);
  const { unusable, ...remarks } = problemsOf(which, texts, command, options);
  if (texts.loaded.length > 0 || mayBeEmpty) return { unusable, ...remarks };
  const withoutObjects =
    `the ${which} manifests: no file contains a Kubernetes object (with apiVersion and kind): ` +
    'there is nothing to compare; pass the manifests that are applied, or render them first';
  return { unusable: unusable.length > 0 ? unusable : [withoutObjects], ...remarks };
}
