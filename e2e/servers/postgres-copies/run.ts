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
import { selectTests, slowTest } from '../../harness/slow-test';

/** The version that Debian has, the oldest one, and an upgrade over all of them. */
const VERSIONS = ['17:17', '15:15', '15:18'];

type Test = readonly [name: string, run: (fixture: Fixture) => Promise<void>];

function testsFor(isDebian: boolean): Test[] {
  const sources = Object.entries(SOURCES).filter(([, source]) => isDebian || !source.onlyOnDebian);
  const judged = sources.map(([name, source]): Test => [`the judge: ${name}`, (fixture) => judge(fixture, source)]);
  return [...judged, ...Object.entries({ ...CASES, ...LOAD_CASES, ...(isDebian && VECTOR_CASES) })];
}

const options = { versions: { type: 'string', multiple: true } } as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
selectTests(positionals);
for (const versions of values.versions ?? VERSIONS) {
  const [oldMajor, newMajor] = versions.split(':').map(Number) as Major[];
  for (const [name, test] of testsFor(oldMajor === DEBIAN_MAJOR && newMajor === DEBIAN_MAJOR)) {
    slowTest(`${oldMajor} to ${newMajor}: ${name}`, (run) => test({ run, oldMajor, newMajor }));
  }
}
