import { oneLine } from '../../text/printable';
import type { Procedure, Step } from '../procedures';

/** Above a procedure. */
export const TRIED = 'manual steps (tested from the old state to the new one and back)';

/**
 * A procedure as lines for a shell: each command with a comment that says what it is for, and what it must print. Users' scripts may find
 * its parts by `# before:`, `# check;` and `# the way back`, so keep these markers.
 */
export function scriptOf({ before, steps, back }: Procedure): string[] {
  const lines = [
    ...before.flatMap(({ what, command = [], prints }) =>
      [`# before: ${what}${prints === undefined ? '' : `; ${must(prints)}`}`].concat(command),
    ),
    ...steps.flatMap((step, i) => linesOf(step, `${i + 1}. `)),
    back.length > 0
      ? '# the way back, from whichever step:'
      : '# the way back: finish these steps, then run diff with old and new swapped',
    ...back.flatMap((step) => linesOf(step, '')),
  ];
  return lines.map(oneLine);
}

function linesOf({ what, command, check, prints }: Step, number: string): string[] {
  return [`# ${number}${what}`, command, `# check; ${must(prints)}`, check];
}

function must(prints: string): string {
  return `must end with: ${prints}`;
}
