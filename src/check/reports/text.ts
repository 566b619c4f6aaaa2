import { correctedLine } from './corrected-line';
import { difference, withNamePlaceholder } from './difference';
import { CheckReport, counted, inBuilds, listed, position, subject } from './report';
import { closingNotes, leadingNotes } from './unchecked';
import { HIDDEN } from '../../model/secrets';
import { messageOf, type DetailedFinding } from '../../rules/details';
import type { Finding } from '../../rules/finding';
import { SEVERITIES } from '../../rules/rule';
import { blank, wrapped } from '../../text/columns';
import { manualPage } from '../../text/manual';
import { partsOf } from '../../text/message';
import { logged, oneLine, printable } from '../../text/printable';
import { type Style, styled } from '../../text/styled';
import { buildsOf } from '../engine/kustomize/shared-findings';

const COLOURS: Readonly<Record<string, Style>> = {
  error: 'red',
  warning: 'yellow',
  info: 'cyan',
  dim: 'dim',
  bold: 'bold',
  fix: 'green',
};
/** A source line that is longer than this, or than the terminal, is cropped around the finding's column. */
const WIDTH = 140;
/** The minimum width for wrapping. With less, each line would hold about one word. */
const NARROWEST = 40;
/** The indentation of prose. */
const INDENT = '  ';
/** How many further occurrences of the same finding are shown in a terminal. */
const PLACES = 8;
/** With the summary, more lines than this push the errors before them out of a small terminal. */
const SCREEN_LINES = 12;
const ABOUT_VERBOSE = 'run with --verbose to see why each info matters and how to fix it';

/** Equivalent findings: the first is printed in full, the others with only their place and what differs. */
interface FindingGroup {
  readonly what: string;
  readonly why?: string;
  readonly first: Finding;
  readonly others: Occurrence[];
}

interface Occurrence {
  readonly finding: Finding;
  readonly what: string;
}

/**
 * The text report, with one paragraph per group of equivalent errors or warnings, and one line per info. Each occurrence
 * starts with position, severity and rule, so that editors can parse it. Paragraphs are wrapped and long lists shortened
 * only in a terminal.
 */
export function textReport(report: CheckReport): string {
  const { summary, unusable, assumed } = report;
  const { errors, warnings, infos, objects, files, statefulSets, builds = [], baseline = 0 } = summary;
  const built = builds.length === 0 ? '' : ` and ${counted(builds.length, 'build')}`;
  const seen = `${counted(statefulSets, 'StatefulSet')} among ${counted(objects, 'object')} in ${counted(files, 'file')}${built}`;
  const old = baseline === 0 ? '' : `; ${counted(baseline, 'more finding')} in the baseline`;
  const total =
    `${counted(errors, 'error')}, ${counted(warnings, 'warning')}, ${counted(infos, 'info')}: ` +
    `${seen}${old}${unusable ? '; some of the input could not be read' : ''}`;
  const judgedFor =
    assumed === undefined
      ? []
      : [`checked for Kubernetes ${assumed} (set kubernetesVersion in .cdk8s-stateful.yaml for another version)`];
  const notes = [...judgedFor, ...missingFactsNotes(report), ...closingNotes(summary).map(logged)];
  const opening = leadingNotes(summary).flatMap((note) => [logged(note), '']);
  return `${[...opening, ...findingLines(report), total, ...notes].join('\n')}\n`;
}

/** Errors come first and infos last. An empty line follows each paragraph, and the infos. */
function findingLines(report: CheckReport): string[] {
  const page = new FindingsPage(report);
  const all = groups(report).sort((a, b) => rankOf(a) - rankOf(b));
  const isBrief = (group: FindingGroup | undefined) => group?.first.severity === 'info' && !report.verbose;
  const printed = all.map((group, i) => {
    if (!isBrief(group)) return [...page.paragraph(group), ''];
    return isBrief(all[i + 1]) ? page.brief(group) : [...page.brief(group), ''];
  });
  const errors = all.filter(({ first }) => first.severity === 'error');
  const areErrorsOffScreen = report.width !== undefined && printed.slice(errors.length).flat().length > SCREEN_LINES;
  return [
    ...printed.flat(),
    ...(areErrorsOffScreen ? page.reminder(errors) : []),
    ...(all.some(isBrief) ? [ABOUT_VERBOSE] : []),
  ];
}

function rankOf({ first }: FindingGroup): number {
  return SEVERITIES.findIndex((severity) => severity === first.severity);
}

/** Names the images that lack facts, so that a report without findings is not taken as a verdict on them. */
function missingFactsNotes({ summary, isOfSynth }: CheckReport): string[] {
  const { unknownImages, unknownDataDirectories = [], unknownSettings = [], uncheckedClustering = [] } = summary;
  const whose = unknownImages.length === 1 ? 'its user, data directory' : 'their users, data directories';
  const note = (images: readonly string[], about: string, effect: string) =>
    images.length === 0
      ? []
      : [
          logged(
            `no facts about ${about}${counted(images.length, 'image')}, so ${effect} without a finding: ${listed(images)}`,
          ),
        ];
  const withMissingFacts = [
    ...note(unknownImages, '', `${whose} and settings may be wrong`),
    ...note(unknownDataDirectories, 'the data directories of ', 'data may be lost'),
  ];
  const remedy = `you can state facts under images in .cdk8s-stateful.yaml; see ${manualPage('guides/platform-defaults.md#describe-your-own-images')}`;
  return [
    ...withMissingFacts,
    ...(withMissingFacts.length > 0 ? [remedy] : []),
    ...(isOfSynth ? [] : note(unknownSettings, 'the settings of ', 'a setting may be wrong')),
    ...uncheckedClustering.map((server) =>
      logged(`the clustering of ${server} is not checked, so its pods may run as separate servers without a finding`),
    ),
  ];
}

function groups({ findings, verbose }: CheckReport): FindingGroup[] {
  const known = new Map<string, FindingGroup>();
  /** Skip duplicates: a Service that several StatefulSets use may get the same finding for each of them. */
  const printed = new Set<string>();
  for (const finding of findings) {
    const { what, why } = partsOf(messageOf(finding));
    const key = JSON.stringify([
      finding.severity,
      finding.ruleId,
      withNamePlaceholder(why ?? '', finding.name),
      withNamePlaceholder(finding.fix, finding.name),
      verbose && severityNotes(finding),
    ]);
    const place = JSON.stringify([
      key,
      what,
      finding.file,
      finding.line,
      finding.column,
      finding.path,
      buildsOf(finding),
    ]);
    if (printed.has(place)) continue;
    printed.add(place);
    const group = known.get(key);
    if (group) group.others.push({ finding, what });
    else known.set(key, { first: finding, what, why, others: [] });
  }
  return [...known.values()];
}

/** One line for each step that has changed the severity of a finding. */
function severityNotes({ severityChanges = [] }: DetailedFinding): string[] {
  return severityChanges
    .filter(({ from, to }) => from !== to)
    .map(
      ({ step, reason, from, to }) => `severity: the step ${step} changed it from ${from} to ${to}, because ${reason}`,
    );
}

class FindingsPage {
  private readonly columns?: number;

  constructor(private readonly report: CheckReport) {
    this.columns = report.width === undefined ? undefined : Math.max(report.width, NARROWEST);
  }

  paragraph({ first, what, why, others }: FindingGroup): string[] {
    const source = this.report.lineOf(first);
    // Suggest no corrected line if it is redacted: copying it would make the redaction marker the password.
    const corrected = source.includes(HIDDEN) ? undefined : correctedLine(first, this.report);
    return [
      ...this.headed(first, this.columns === undefined ? what : ''),
      ...excerpt(source, this.report.columnOf(first), Math.min(WIDTH, (this.columns ?? Infinity) - INDENT.length)).map(
        (text) => this.paint('dim', text),
      ),
      ...(this.columns === undefined ? [] : this.prose(what)),
      ...(why === undefined ? [] : this.prose(why)),
      ...this.prose(`fix: ${first.fix}`),
      ...(corrected === undefined ? [] : [this.paint('fix', logged(`+ ${printable(corrected)}`))]),
      ...(this.report.verbose ? severityNotes(first).flatMap((note) => this.prose(note)) : []),
      ...this.places(first, what, others),
    ];
  }

  /** One line for each occurrence, which is never wrapped. A terminal gets only the places of mere repetitions. */
  brief({ first, what, others }: FindingGroup): string[] {
    const isRepetition = (other: Occurrence): boolean =>
      this.columns !== undefined &&
      withNamePlaceholder(other.what, other.finding.name) === withNamePlaceholder(what, first.name);
    const different = others.filter((other) => !isRepetition(other));
    const shown = this.shownOf(different);
    const lineOf = (each: Occurrence): string => this.head(each.finding, `: ${oneLine(each.what)}`);
    return [
      lineOf({ finding: first, what }),
      ...this.repetitions(others.filter(isRepetition)),
      ...shown.map(lineOf),
      ...this.leftOut(different.length - shown.length),
    ];
  }

  private repetitions(others: readonly Occurrence[]): string[] {
    if (others.length === 0) return [];
    const places = others.map(({ finding }) => placeOf(finding).trimEnd());
    return this.prose(`also at ${counted(others.length, 'more place')}: ${listed(places, PLACES)}`);
  }

  /** A terminal shows the end of a report, so the errors are named there again. */
  reminder(errors: readonly FindingGroup[]): string[] {
    if (errors.length === 0) return [];
    const places = errors.map(({ first, others }) => {
      const more = others.length === 0 ? '' : ` and ${counted(others.length, 'more place')}`;
      return `${INDENT}${this.paint('error', logged(first.ruleId))} at ${placeOf(first).trimEnd()}${more}`;
    });
    const shown = places.length <= PLACES + 1 ? places : places.slice(0, PLACES);
    return [
      'the errors are explained at the top; --min-severity error prints only them:',
      ...shown,
      ...(shown.length < places.length ? [`${INDENT}… and ${places.length - shown.length} more`] : []),
      '',
    ];
  }

  private places(first: Finding, printed: string, others: FindingGroup['others']): string[] {
    if (others.length === 0) return [];
    const shown = this.shownOf(others);
    return [
      ...this.prose(`also at ${counted(others.length, 'more place')}:`),
      ...shown.flatMap(({ finding, what }) =>
        this.headed(finding, this.columns === undefined ? what : difference(printed, first.name, what, finding.name)),
      ),
      ...this.leftOut(others.length - shown.length),
    ];
  }

  private shownOf(others: FindingGroup['others']): FindingGroup['others'] {
    return this.columns === undefined || others.length <= PLACES + 1 ? others : others.slice(0, PLACES);
  }

  private leftOut(count: number): string[] {
    return count === 0 ? [] : this.prose(`… and at ${count} more; --format json lists all of them`);
  }

  /** The first line of a finding, with its message. A message that does not fit goes below. */
  private headed(finding: Finding, what: string): string[] {
    if (what === '') return [this.head(finding, '')];
    const length = `${placeOf(finding)}${finding.severity} ${aboutOf(finding)}: ${what}`.length;
    const isShort = this.columns === undefined || length <= this.columns;
    return isShort ? [this.head(finding, `: ${oneLine(what)}`)] : [this.head(finding, ':'), ...this.prose(what)];
  }

  /** Formats a finding's position, severity, rule and object, followed by `rest`. */
  private head(finding: Finding, rest: string): string {
    const { severity } = finding;
    return `${this.paint('bold', placeOf(finding))}${this.paint(severity, severity)} ${logged(aboutOf(finding) + rest)}`;
  }

  private prose(text: string): string[] {
    const lines =
      this.columns === undefined ? [oneLine(text)] : wrapped(oneLine(text), this.columns - 2 * INDENT.length);
    return lines.map((line, i) => logged(`${INDENT}${i > 0 ? INDENT : ''}${line}`));
  }

  private paint(style: string, text: string): string {
    return this.report.colours ? styled(COLOURS[style], text) : text;
  }
}

function placeOf(finding: Finding): string {
  return logged(oneLine(finding.file === undefined ? `${finding.path} `.trimStart() : `${position(finding)} `));
}

function aboutOf(finding: Finding): string {
  const builds = inBuilds(buildsOf(finding));
  // Without a line, only the path says which field is meant.
  const field = builds !== '' && finding.line === undefined && finding.path ? `at ${oneLine(finding.path)}` : '';
  return [finding.ruleId, subject(finding), field, builds].filter(Boolean).join(' ');
}

/** The line that a finding points at, and a caret below the column. */
function excerpt(source: string, column: number, width: number): string[] {
  if (source.trim() === '') return [];
  const from = source.length <= width ? 0 : Math.max(0, Math.min(column - 1 - width / 2, source.length - width));
  const shown = printable(source.slice(from, from + width));
  return [logged(`  ${shown}`), `  ${blank(shown.slice(0, column - 1 - from))}^`];
}
