// Measures how long a Postgres member takes to load its backup, compared with `pg_restore -j2` and ANALYZE on a server
// with default settings. Both begin without a data folder, and end when the server has stopped and every file is on the
// disk. The arguments are the megabytes of data and the number of rounds. The data goes into the temporary folder, so
// set TMPDIR to measure another disk.
import { strictEqual } from 'assert';
import { join } from 'path';
import { Member } from './member';
import { median } from '../../../bench/median';
import { Run } from '../../harness/process/run';
import { slowTest } from '../../harness/slow-test';

const VERSION = '17.10';
const GOAL = 0.85;
const [MEGABYTES = 1000, ROUNDS = 3] = process.argv.slice(2).map(Number);

/** The members have checksums, which cost time, so the other server gets them too. */
const INITDB = 'initdb --username=postgres --auth=reject --encoding=UTF8 --data-checksums';
const CONTENT = `
  SELECT count(*), sum(aid) FROM pgbench_accounts;
  SELECT count(*), sum(hashtext(body)) FROM notes;
  SELECT count(*) FROM pg_indexes WHERE schemaname = 'public';
  SELECT count(*) FROM pg_stats WHERE schemaname = 'public';`;

interface Source {
  readonly backup: string;
  readonly archive: string;
  readonly size: string;
  readonly content: string;
}

/** Three quarters are the tables of pgbench, at 15 MB for each unit of its scale. The rest is text, at 3,300 rows a megabyte. */
async function createSource(run: Run): Promise<Source> {
  const source = new Member(run, 'source', VERSION);
  source.shell(INITDB);
  await source.start('--fsync=off');
  source.shell(`createdb shop; pgbench --initialize --quiet --scale=${Math.ceil((0.75 * MEGABYTES) / 15)} shop`);
  source.sql(
    `CREATE TABLE notes AS SELECT id, md5(id::text) AS title, repeat(md5((-id)::text) || ' ', 5) AS body
       FROM generate_series(1, ${Math.ceil(0.25 * MEGABYTES * 3300)}) id;
     ALTER TABLE notes ADD PRIMARY KEY (id); CREATE INDEX ON notes (title); ANALYZE;`,
    'shop',
  );
  source.shell('pg_dumpall | gzip > backup.sql.gz; pg_dump --format=directory --jobs=2 --file=archive shop');
  const size = source.sql("SELECT pg_size_pretty(pg_database_size('shop'))");
  const content = source.sql(CONTENT, 'shop');
  await source.stop();
  source.shell('rm -r "$PGDATA"');
  return { backup: join(source.root, 'backup.sql.gz'), archive: join(source.root, 'archive'), size, content };
}

async function loadBackup(member: Member, { backup }: Source): Promise<void> {
  member.receive(backup);
  member.fill();
}

async function loadArchive(member: Member, { archive }: Source): Promise<void> {
  member.shell(INITDB);
  await member.start();
  member.shell(`pg_restore --jobs=2 --create --dbname=postgres ${archive}`);
  member.sql('ANALYZE', 'shop');
  await member.stop();
}

async function secondsOf(load: typeof loadBackup, member: Member, source: Source): Promise<number> {
  // Flush what the previous step has written, so that it does not slow down this measurement.
  member.shell('sync --file-system .');
  const started = performance.now();
  await load(member, source);
  const seconds = (performance.now() - started) / 1000;
  await member.start('--autovacuum=off');
  strictEqual(member.sql(CONTENT, 'shop'), source.content);
  await member.stop();
  member.remove();
  return seconds;
}

slowTest('a member and pg_restore load the same data, and their times are compared', async (run) => {
  const source = await createSource(run);
  console.log(`Postgres ${VERSION}, a database of ${source.size}`);
  const ratios: number[] = [];
  // The two take turns, so that a change of the machine's load hits both.
  for (let round = 1; round <= ROUNDS; round++) {
    const ours = await secondsOf(loadBackup, new Member(run, `ours-${round}`, VERSION), source);
    const theirs = await secondsOf(loadArchive, new Member(run, `theirs-${round}`, VERSION), source);
    ratios.push(ours / theirs);
    console.log(`round ${round}: the member ${ours.toFixed(1)} s, pg_restore -j2 and ANALYZE ${theirs.toFixed(1)} s`);
  }
  ratios.sort((a, b) => a - b);
  const range = `${ratios[0].toFixed(2)} to ${ratios[ROUNDS - 1].toFixed(2)}`;
  console.log(`The median ratio is ${median(ratios).toFixed(2)} (${range}). The goal is at most ${GOAL}.`);
});
