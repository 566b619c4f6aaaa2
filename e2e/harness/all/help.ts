import { chooseParts } from './choose';
import { GROUPS, PARTS, Part } from '../../../projenrc/test-parts';
import { allSlowTests } from '../ledger/slow-tests';
import { SlowTest, clockSeconds } from '../ledger/stale';
import { durationOf } from '../tables/last-run';

const NAME_WIDTH = Math.max(...PARTS.map(({ name }) => name.length));
const USAGE = `Usage: npm run test:all [-- GROUP|PART...]
       npm run test:all -- PART [--] ARGUMENTS OF THAT PART
       npm run test:all -- --stale [--since COMMIT] [--minutes N | --check]

The times are those of the last recorded runs. A plus means that some tests have never run.`;

function testsOfPart({ name, consistsOf }: Part, all: readonly SlowTest[]): SlowTest[] {
  return all.filter((test) => (consistsOf ? test.kind === consistsOf : test.kind === 'part' && test.name === name));
}

function printRow(name: string, tests: readonly SlowTest[], about: string): void {
  const timed = tests.flatMap((test) => (test.last ? [{ ...test, seconds: test.last.seconds }] : []));
  const time =
    timed.length === 0 ? 'not run' : durationOf(clockSeconds(timed)) + (timed.length < tests.length ? '+' : '');
  console.log(`${name.padEnd(NAME_WIDTH)}  ${time.padStart(8)}  ${about}`);
}

export function printHelp(): void {
  const all = allSlowTests();
  console.log(`${USAGE}\n\nGroups:`);
  for (const { name, about, parts } of GROUPS) {
    const tests = chooseParts(PARTS, GROUPS, [name]).flatMap((part) => testsOfPart(part, all));
    printRow(name, tests, `${about}: ${parts.join(', ')}`);
  }
  console.log('\nParts:');
  for (const part of PARTS) {
    const { name, about, needs = [], reads } = part;
    const needed = reads ? [...needs, `npm run corpus:fetch -- ${reads}`] : needs;
    const remark = needed.length > 0 ? ` (needs ${needed.join(' and ')})` : '';
    printRow(name, testsOfPart(part, all), about + remark);
  }
}
