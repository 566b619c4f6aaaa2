import { readFileSync } from 'fs';
import { RoundTrip, linesMatching } from './round-trip';
import { DEBIAN_MAJOR } from '../../harness/images/postgres/debian';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { factsOf } from '../postgres-copies/facts';
import { Fixture, NewServer } from '../postgres-copies/servers';

const SCHEMA = '/var/lib/postgresql/schema.sql';

/** The data and the rights, and the definition of each object as pg_dumpall prints it under its heading. */
async function describe(server: NewServer): Promise<Map<string, string>> {
  const facts = new Map([...(await factsOf(server))].map(([key, { value }]) => [key, `${value}`]));
  const dump = succeeded(await server.container.exec(['pg_dumpall', '--username=postgres', '--schema-only']));
  // The first section has the roles, whose passwords get a new salt at each start.
  const [, ...sections] = dump.replace(/^\\(un)?restrict .*$/gm, '').split(/^-- Name: /m);
  for (const section of sections) {
    const [heading] = section.split('\n');
    facts.set(heading, (facts.get(heading) ?? '') + section);
  }
  return facts;
}

export async function roundTripOfPostgres(run: Run, file: string): Promise<RoundTrip> {
  const fixture: Fixture = { run, oldMajor: DEBIAN_MAJOR, newMajor: DEBIAN_MAJOR };
  const original = await NewServer.start(fixture, { settings: { synchronous_commit: 'off' } });
  await original.sql('postgres', 'CREATE DATABASE app');
  original.container.write(SCHEMA, readFileSync(file, 'utf8'));
  const psql = ['psql', '-Xq', '--username=postgres', '--dbname=app', '--output=/dev/null', `--file=${SCHEMA}`];
  const load = original.container.start(psql, {}, 'load');
  await load.ended;

  const before = await describe(original);
  const backup = await original.backUp();
  await original.stop();
  const restored = await NewServer.start(fixture, {}, backup);
  return {
    before,
    after: await describe(restored),
    refused: linesMatching(load.log, /^psql:.* ERROR: /).length,
    warnings: linesMatching(restored.log, /^(WARNING: |ANALYZE has failed)/),
  };
}
