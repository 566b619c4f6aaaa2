import type { Finding } from '../../rules/finding';
import { oneLine } from '../../text/printable';
import type { CheckResult } from '../engine/check-result';

/** What is written: the findings that are to be seen, and what was found in all. */
export interface CheckReport extends CheckResult {
  /** Version of this program, for formats that name it. */
  readonly version: string;
  /** Whether the reader's screen shows colours. */
  readonly colours: boolean;
  /**
   * Width of the terminal, for human-readable formats.
   *
   * @default - no terminal: lines are as long as they are
   */
  readonly width?: number;
  /**
   * The page of a rule in Markdown, without its head, for formats that bring it along.
   *
   * @default - title and address
   */
  readonly pageOf?: (id: string) => string;
}

/** `Kind namespace/name`, in one line; empty for what is about no object. */
export function subject({ kind, namespace, name }: Pick<Finding, 'kind' | 'namespace' | 'name'>): string {
  return oneLine([kind, namespace && name ? `${namespace}/${name}` : name].filter(Boolean).join(' '));
}

/** `1 error`, `2 errors`. */
export function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}
