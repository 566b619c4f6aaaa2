// Compares the warnings about `settings` with the answers of the real servers: run.ts [SERVER...] [--seed N] [--count N]
import { spawnSync } from 'child_process';
import { parseArgs } from 'util';
import type { Program } from './program';
import { IDS, VERSIONS, chosen, programOf } from './programs';
import { SIZE_CASES, compareSizes } from './sizes';
import { compareWithTable } from './tables';
import { JAVA_PACKAGES } from '../../harness/build/java-libraries';
import { installPackages } from '../../harness/cluster/debian-packages';
import { exitOnSignals } from '../../harness/process/on-signal';
import { Run } from '../../harness/process/run';

/** The programs that a server needs from Debian, each with its package. */
const PACKAGES: Readonly<Record<string, ReadonlyMap<string, string>>> = {
  kafka: JAVA_PACKAGES,
  zookeeper: JAVA_PACKAGES,
  memcached: new Map([['memcached', 'memcached']]),
};

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    options: { seed: { type: 'string', default: '1' }, count: { type: 'string', default: '1000' } },
    allowPositionals: true,
  });
  const sample = { seed: Number(values.seed), numRuns: Number(values.count) };
  const ids = chosen([...IDS, ...Object.keys(SIZE_CASES)], positionals);
  const missing = ids.flatMap((id) => [...(PACKAGES[id] ?? [])]).filter(([name]) => spawnSync('which', [name]).status);
  if (missing.length > 0) installPackages(missing.map(([, name]) => name));

  const run = new Run();
  let differences = 0;
  for (const id of ids) {
    const found =
      id in SIZE_CASES
        ? await compareSizes(id, run)
        : VERSIONS[id as Program['id']].flatMap((version) =>
            compareWithTable(programOf(id as Program['id'], version, run), sample),
          );
    for (const difference of new Set(found)) console.log(`FAILED ${difference}`);
    differences += found.length;
  }
  await run.stop();
  console.log(differences === 0 ? 'all passed' : `${differences} failed`);
  return differences === 0 ? 0 : 1;
}

exitOnSignals();
main().then(
  (status) => process.exit(status),
  (error: Error) => {
    console.error(error.message);
    process.exit(1);
  },
);
