import { ok } from 'assert';
import type { Part } from './tally';
import type { Run } from '../../harness/process/run';
import { slowTest } from '../../harness/slow-test';

/** Declares one test for a comparison of many generated inputs. It prints their counts, and fails with every difference. */
export function comparisonTest(name: string, compare: (run: Run) => Promise<Part | readonly Part[]>): void {
  slowTest(name, async (run, context) => {
    const parts = [await compare(run)].flat();
    for (const part of parts) {
      context.diagnostic(`${part.name}: ${part.passed} passed, ${part.failed} failed; ${part.detail}`);
    }
    const differences = parts.flatMap((part) => part.failures.map((failure) => `${part.name}: ${failure}`));
    const allAgree = parts.every(({ failed }) => failed === 0);
    ok(allAgree, differences.join('\n\n'));
  });
}
