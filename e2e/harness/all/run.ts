// `npm run test:all`: runs the checks that `npm test` leaves out, all of them or the groups and parts that are named.
import { spawnSync } from 'child_process';
import { resolve } from 'path';
import { chooseParts } from './choose';
import { CommandLine, GROUPS, PARTS, Part } from '../../../projenrc/test-parts';

const ROOT = resolve(__dirname, '../../..');
/** Compiles the package unless it is newer than its sources. */
const BUILD: CommandLine = ['node', 'scripts/build/prepare.js'];
const NAME_WIDTH = Math.max(...PARTS.map(({ name }) => name.length));

function printRow(name: string, minutes: number, about: string): void {
  const duration = minutes < 1 ? '<1 min' : `${minutes} min`;
  console.log(`${name.padEnd(NAME_WIDTH)}  ${duration.padStart(7)}  ${about}`);
}

function printHelp(): void {
  console.log(
    'Usage: npm run test:all [-- GROUP|PART...]\n       npm run test:all -- PART [--] ARGUMENTS OF THAT PART\n',
  );
  console.log('The times are for two cores, once the programs of a part are installed.\n\nGroups:');
  for (const { name, about, parts } of GROUPS) {
    const minutes = chooseParts(PARTS, GROUPS, [name]).reduce((sum, part) => sum + part.minutes, 0);
    printRow(name, Math.round(minutes), `${about}: ${parts.join(', ')}`);
  }
  console.log('\nParts:');
  for (const { name, about, minutes, needs = [], reads } of PARTS) {
    const needed = reads ? [...needs, `npm run corpus:fetch -- ${reads}`] : needs;
    const remark = needed.length > 0 ? ` (needs ${needed.join(' and ')})` : '';
    printRow(name, minutes, about + remark);
  }
}

function succeeds([program, ...args]: CommandLine): boolean {
  const { status, error } = spawnSync(program, args, { cwd: ROOT, stdio: 'inherit' });
  if (error) console.error(`error: ${program} did not start: ${error.message}`);
  return status === 0;
}

function passes({ name, about, commands, usesPackage }: Part): boolean {
  console.log(`\n--- ${name}: ${about}`);
  if (usesPackage && !succeeds(BUILD)) return false;
  const outcomes = commands.map(succeeds);
  return outcomes.every((succeeded) => succeeded);
}

/** A part that fails does not stop the others, so that one run shows everything that is wrong. */
function runParts(parts: readonly Part[]): number {
  const results = parts.map((part) => {
    const start = performance.now();
    const passed = passes(part);
    return { name: part.name, passed, minutes: (performance.now() - start) / 60_000 };
  });
  console.log();
  for (const { name, passed, minutes } of results) {
    console.log(`${passed ? 'passed' : 'FAILED'}  ${name.padEnd(NAME_WIDTH)}  ${minutes.toFixed(1).padStart(5)} min`);
  }
  const failed = results.filter(({ passed }) => !passed).length;
  console.log(`parts: ${results.length - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

try {
  const args = process.argv.slice(2);
  if (['--help', '-h'].includes(args[0])) printHelp();
  else process.exitCode = runParts(chooseParts(PARTS, GROUPS, args));
} catch (error) {
  console.error(`error: ${(error as Error).message}`);
  process.exitCode = 2;
}
