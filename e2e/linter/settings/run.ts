// Compares the warnings about `settings` with the answers of the real servers: run.ts [SERVER...] [--seed N] [--count N]
import { ok } from 'assert';
import { spawnSync } from 'child_process';
import { parseArgs } from 'util';
import type { Program } from './program';
import { IDS, VERSIONS, chosen, programOf } from './programs';
import { SIZE_CASES, compareSizes } from './sizes';
import { STRING_CASES } from './strings';
import { compareWithTable } from './tables';
import { JAVA_PACKAGES } from '../../harness/build/java-libraries';
import { installPackages } from '../../harness/cluster/debian-packages';
import { slowTest } from '../../harness/slow-test';

/** The programs that a server needs from Debian, each with its package. */
const PACKAGES: Readonly<Record<string, ReadonlyMap<string, string>>> = {
  kafka: JAVA_PACKAGES,
  zookeeper: JAVA_PACKAGES,
  memcached: new Map([['memcached', 'memcached']]),
};

const { values, positionals } = parseArgs({
  options: { seed: { type: 'string', default: '1' }, count: { type: 'string', default: '1000' } },
  allowPositionals: true,
});
const sample = { seed: Number(values.seed), numRuns: Number(values.count) };
const ids = chosen([...IDS, ...Object.keys(SIZE_CASES)], positionals);
const missing = ids.flatMap((id) => [...(PACKAGES[id] ?? [])]).filter(([name]) => spawnSync('which', [name]).status);
if (missing.length > 0) installPackages(missing.map(([, name]) => name));

function expectNone(differences: readonly string[]): void {
  ok(differences.length === 0, [...new Set(differences)].join('\n'));
}

for (const id of ids) {
  if (id in STRING_CASES) {
    slowTest(`${id} reads texts that look like numbers, booleans or sizes`, async (run) =>
      expectNone(await STRING_CASES[id](run)),
    );
  }
  if (id in SIZE_CASES) {
    slowTest(`the warnings about sizes agree with ${id}`, async (run) => expectNone(await compareSizes(id, run)));
    continue;
  }
  for (const version of VERSIONS[id as Program['id']]) {
    slowTest(`the warnings about settings agree with ${id} ${version}`, async (run) => {
      expectNone(await compareWithTable(programOf(id as Program['id'], version, run), sample));
    });
  }
}
