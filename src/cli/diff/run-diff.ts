import { isAddedByChange } from './added-acceptances';
import { removedFilesOf, sides } from './diff-sides';
import { readSides } from './read-sides';
import { DEFAULT_SETTINGS, type Settings } from '../../check/engine';
import { CHECK_STDIN } from '../../check/engine/input/input-rules';
import { unusedObjects } from '../../check/engine/input/unapplied';
import { notBuiltNotes } from '../../check/reports/unchecked';
import { BrokenBuilds } from '../../diff/builds/broken-builds';
import { notesOnRepairs } from '../../diff/builds/repaired-files';
import { repairOf, unrenderedToReview, withFilesToReview } from '../../diff/builds/unrendered-changes';
import { APPLIED_BY_CHOICES, CHANGE_REPORTS, compareBuilds, isAppliedBy, needsManualSteps } from '../../diff/pipeline';
import { assetsNamed } from '../../io/assets';
import { findConfig } from '../../io/config-file';
import { screenOf } from '../../io/screen';
import { logged, oneLine } from '../../text/printable';
import { Builder } from '../kustomize/builder';
import { type BuiltSides, groupsOf } from '../kustomize/diff-builds';
import type { BuildArguments } from '../kustomize/options';
import { complaintAbout, complaintAboutProgram } from '../kustomize/required-builds';
import { fromFile, minorOf, pathsForSettings } from '../options/settings-file';
import { Exit } from '../process/output';
import { Progress } from '../process/progress';
import { UsageError } from '../process/usage-error';

export interface DiffArguments extends BuildArguments {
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
  /** As in `Terminal`. */
  readonly isLogged?: boolean;
}

/** Runs `diff`, writes the report and returns the exit code. */
export async function runDiff(args: DiffArguments, out: (text: string) => void): Promise<number> {
  const { format, kubernetesVersion } = args;
  if (CHANGE_REPORTS[format] === undefined) {
    throw new UsageError(`--format ${format} is not one of ${Object.keys(CHANGE_REPORTS).join(', ')}`);
  }
  const inputs = sides(args.paths, args.git);
  const file = args.config ?? findConfig(process.cwd());
  const settings = settingsOf(args, file);
  const minor = minorOf(kubernetesVersion) ?? settings.target.minor;

  const progress = new Progress(process.stderr);
  const builder = new Builder(args, progress);
  const mayHide = args.isLogged && settings.hideValues === undefined;
  const read = await readSides(inputs, { builder, progress, settings, mayHide });
  const { both, built, repaired, problems, notes, hiddenValues } = read;
  progress.show('comparing');
  const pathsOf = pathsForSettings(file, args.config);
  const broken = new BrokenBuilds(built.broken, {
    accepted: settings.acceptedHazards,
    keyOf: (directory) => pathsOf(directory)[0],
    isAdded: (id) => file !== undefined && isAddedByChange(id, file, inputs),
  });
  let removedFiles: string[] | undefined;
  const options = {
    minor,
    settings: { ...settings, acceptedHazards: broken.otherAcceptances, ...(hiddenValues && { hideValues: true }) },
    shippedScripts: assetsNamed,
    repairedFiles: repaired,
    removedFiles: () => (removedFiles ??= removedFilesOf(inputs)),
    unused: unusedObjects(both.flatMap(({ texts }) => texts.groups)),
  };
  const ofBuilds = problems.length === 0 ? compareBuilds(...groupsOf(both), options, built.included) : undefined;
  const unrendered = [...built.unrendered, ...[...repaired].map(([old, next]) => repairOf(both[0].pathOf(old), next))];
  const filesToReview = [...unrenderedToReview(unrendered), ...built.outsideFiles];
  const compared = ofBuilds && broken.addedTo(withFilesToReview(ofBuilds, filesToReview));
  progress.clear();
  if (compared === undefined) throw new UsageError(problems.map((problem) => logged(oneLine(problem))).join('\n'));

  const isChosen = kubernetesVersion !== undefined || settings.target.older === undefined;
  const notices = [...notes, ...compared.notices];
  out(
    CHANGE_REPORTS[format]({
      ...compared,
      notices,
      leadingNotes: [...notesOnRepairs(repaired), ...leadingNotes(built), ...(hiddenValues ? [hiddenValues] : [])],
      repairs: repaired.size,
      minor,
      isChosen,
      showsAll: args.all,
      showsSteps: args.steps,
      ...screenOf(process.stdout, process.env),
    }),
  );
  const requirement = { ...args, file, allowUnbuilt: settings.allowUnbuilt };
  // Without `--require-build`, a build that the change breaks only has its hazard.
  const withData = built.notBuiltWithData.filter((each) => each.cause !== 'turned-off' && !built.failing.has(each));
  const complaint =
    complaintAboutProgram('diff', args.requireBuild ? [] : withData, both[1].texts, requirement) ??
    complaintAbout(
      (args.requireBuild ? built.notBuilt : withData).filter(
        (each) => !built.repaired.has(each) && !(built.failing.has(each) && broken.isAccepted(each.directory)),
      ),
      both[1].texts,
      requirement,
      new Set([...built.failing].map(({ directory }) => directory)),
    );
  if (complaint !== undefined) {
    process.stderr.write(`${complaint}\n`);
    return Exit.UNUSABLE;
  }
  const needsReview = args.failOnReview === true && compared.notJudged.length > 0;
  return needsReview || compared.changes.some(needsManualSteps) ? Exit.REFUSED : Exit.DONE;
}

function leadingNotes({ notBuilt, unrendered }: BuiltSides): string[] {
  const inBothVersions = ' for both versions, and compare the results with diff OLD NEW';
  const hasChart = unrendered.some(({ kind }) => kind === 'Chart');
  return [
    ...notBuiltNotes(notBuilt, 'compared').map((note) => note.replace(` | ${CHECK_STDIN}`, inBothVersions)),
    ...(hasChart ? [`a changed chart was not rendered; run helm template${inBothVersions}`] : []),
  ];
}

function settingsOf({ appliedBy, hideValues }: DiffArguments, file: string | undefined): Settings {
  const ofFile = file === undefined ? DEFAULT_SETTINGS : fromFile(file, false);
  const settings = { ...ofFile, hideValues: hideValues ?? ofFile.hideValues };
  if (appliedBy === undefined) return settings;
  if (!isAppliedBy(appliedBy)) {
    throw new UsageError(`--applied-by ${appliedBy} is not a known tool; ${APPLIED_BY_CHOICES}`);
  }
  return { ...settings, appliedBy };
}
