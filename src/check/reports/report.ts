import type { Finding } from '../../rules/finding';
import { oneLine } from '../../text/printable';
import type { CheckResult } from '../engine/check-result';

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
}

/** Formats an object as `Kind namespace/name`; empty for a finding that is not about an object. */
export function subject({ kind, namespace, name }: Pick<Finding, 'kind' | 'namespace' | 'name'>): string {
  return oneLine([kind, namespace && name ? `${namespace}/${name}` : name].filter(Boolean).join(' '));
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
