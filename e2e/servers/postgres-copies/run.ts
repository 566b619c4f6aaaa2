/**
 * Copies, backups and restores of Postgres keep the data, the settings and the rights. The shipped scripts run as plain processes on loopback.
 *
 * `--versions 15:18` chooses the major versions of the old and the new server. Other arguments choose tests by a part of their names.
 */
import { parseArgs } from 'util';
import { CASES } from './cases';
import type { Major } from './container';
import { judge } from './judge';
import { LOAD_CASES, VECTOR_CASES } from './loads';
import type { Fixture } from './servers';
import { SOURCES } from './sources';
import { DEBIAN_MAJOR } from '../../harness/images/postgres/debian';
import { Run } from '../../harness/process/run';

/** The version that Debian has, the oldest one, and an upgrade over all of them. */
const VERSIONS = ['17:17', '15:15', '15:18'];

type Test = readonly [name: string, run: (fixture: Fixture) => Promise<void>];

function testsFor(isDebian: boolean): Test[] {
  const sources = Object.entries(SOURCES).filter(([, source]) => isDebian || !source.onlyOnDebian);
  const judged = sources.map(([name, source]): Test => [`the judge: ${name}`, (fixture) => judge(fixture, source)]);
  return [...judged, ...Object.entries({ ...CASES, ...LOAD_CASES, ...(isDebian && VECTOR_CASES) })];
}

async function passes([name, test]: Test, oldMajor: Major, newMajor: Major): Promise<boolean> {
  const run = new Run();
  try {
    await test({ run, oldMajor, newMajor });
    console.log(`ok      ${oldMajor} to ${newMajor}: ${name}`);
    return true;
  } catch (error) {
    console.log(`FAILED  ${oldMajor} to ${newMajor}: ${name}\n${(error as Error).message}`);
    return false;
  } finally {
    await run.stop();
  }
}

async function main(): Promise<number> {
  const options = { versions: { type: 'string', multiple: true } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const isChosen = ([name]: Test) => positionals.length === 0 || positionals.some((part) => name.includes(part));
  const results: boolean[] = [];
  for (const versions of values.versions ?? VERSIONS) {
    const [oldMajor, newMajor] = versions.split(':').map(Number) as Major[];
    const tests = testsFor(oldMajor === DEBIAN_MAJOR && newMajor === DEBIAN_MAJOR).filter(isChosen);
    for (const test of tests) results.push(await passes(test, oldMajor, newMajor));
  }
  const passed = results.filter(Boolean).length;
  console.log(`${passed} of ${results.length} passed`);
  return passed > 0 && passed === results.length ? 0 : 1;
}

void main().then((code) => (process.exitCode = code));
