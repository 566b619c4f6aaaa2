import type { Finding } from '../../rules/finding';
import { oneLine } from '../../text/printable';
import type { CheckResult } from '../engine/check-result';
import { type FindingWithOrigin, buildsOf } from '../engine/kustomize/shared-findings';

/** The input of a report format. `findings` has only the findings to show, while `summary` counts all of them. */
export interface CheckReport extends CheckResult {
  /** Version of this program, for formats that name it. */
  readonly version: string;
  /** Whether to use ANSI colours. */
  readonly colours: boolean;
  /**
   * Whether the text report explains infos as fully as errors and warnings.
   *
   * @default - an info takes one line
   */
  readonly verbose?: boolean;
  /**
   * Whether the report is printed at every synth, where a note that no change to the app can remove is only noise.
   *
   * @default - the report has all notes
   */
  readonly isOfSynth?: boolean;
  /**
   * Width of the terminal, for human-readable formats.
   *
   * @default - lines are not wrapped
   */
  readonly width?: number;
  /**
   * Returns a rule's documentation as Markdown without its heading, for formats that embed it.
   *
   * @default - only the rule's title and URL are included
   */
  readonly pageOf?: (id: string) => string;
  /**
   * Returns the path of a file from the root of the repository, for formats whose readers start there.
   *
   * @default - the path as it was given
   */
  readonly pathInRepository?: (file: string) => string;
}

/** Formats an object as `Kind namespace/name`; empty for a finding that is not about an object. */
export function subject({ kind, namespace, name }: Pick<Finding, 'kind' | 'namespace' | 'name'>): string {
  return oneLine([kind, namespace && name ? `${namespace}/${name}` : name].filter(Boolean).join(' '));
}

/** Formats a position as `FILE:LINE:COLUMN`, or as `FILE` if Kustomize has changed the field. */
export function position({ file, line, column }: Pick<Finding, 'file' | 'line' | 'column'>): string {
  return line === undefined ? `${file}` : `${file}:${line}:${column}`;
}

/** Names the builds that have a finding or a change; empty if there are none. */
export function inBuilds(builds: readonly string[] = []): string {
  return builds.length === 0 ? '' : `in the ${builds.length === 1 ? 'build' : 'builds'} of ${listed(builds, 5)}`;
}

/** The message and the fix of a finding in one line. Without a line number, only the path says which field is meant. */
export function sentenceOf(finding: FindingWithOrigin): string {
  const { message, fix, line, path } = finding;
  const where = [line === undefined && path ? `at ${path}` : '', inBuilds(buildsOf(finding))].filter(Boolean).join(' ');
  return oneLine(`${message}; ${fix}${finding.origin === undefined || where === '' ? '' : ` (${where})`}`);
}

/** Formats a count with its noun, such as `1 error` or `2 errors`. */
export function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}

/** Names the first entries of a list in the summary, and counts the others. */
export function listed(names: readonly string[], most = 10): string {
  const left = names.length - most;
  const rest = left > 0 ? ` and ${left} more (--format json lists all of them)` : '';
  return `${names.slice(0, most).map(oneLine).join(', ')}${rest}`;
}
