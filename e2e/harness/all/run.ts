// `npm run test:all`: runs the checks that `npm test` leaves out, all of them or the groups and parts that are named.
import { ChosenPart, chooseParts } from './choose';
import { PartResult, runPart } from './run-parts';
import { GROUPS, PARTS } from '../../../projenrc/test-parts';

/** A part that fails does not stop the others, so that one run shows everything that is wrong. */
async function runParts(parts: readonly ChosenPart[]): Promise<number> {
  const results: PartResult[] = [];
  for (const part of parts) results.push(await runPart(part));
  const width = Math.max(...results.map(({ name }) => name.length));
  console.log();
  for (const { name, passed, seconds } of results) {
    console.log(`${passed ? 'passed' : 'FAILED'}  ${name.padEnd(width)}  ${(seconds / 60).toFixed(1).padStart(5)} min`);
  }
  const failed = results.filter(({ passed }) => !passed).length;
  console.log(`parts: ${results.length - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

/** The help and `--stale` load every scenario, which a run of one part should not wait for. */
async function main(args: readonly string[]): Promise<number> {
  /* eslint-disable @typescript-eslint/no-require-imports */
  if (/^--(stale|minutes|since|check)\b/.test(args[0] ?? '')) {
    return (require('./run-stale') as typeof import('./run-stale')).runStale(args);
  }
  if (['--help', '-h'].includes(args[0])) {
    (require('./help') as typeof import('./help')).printHelp();
    return 0;
  }
  return runParts(chooseParts(PARTS, GROUPS, args));
}

main(process.argv.slice(2)).then(
  (code) => (process.exitCode = code),
  (error: Error) => {
    console.error(`error: ${error.message}`);
    process.exitCode = 2;
  },
);
