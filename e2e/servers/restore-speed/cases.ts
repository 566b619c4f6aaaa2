// Tests the settings with which Postgres loads a backup, and the flush that must follow the load. The arguments are
// versions of Postgres.
import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'assert';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { gzipSync } from 'zlib';
import { Member } from './member';
import { condaPackages } from '../../harness/build/conda-packages';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { slowTest } from '../../harness/slow-test';

const VERSIONS = ['15.18', '17.10', '18.6'];
const MEBIBYTE = 1024 * 1024;

/** The table `loader` records the settings under which it was loaded. */
const DUMP = `
  CREATE TABLE loader AS SELECT name, current_setting(name) AS value FROM pg_settings;
  CREATE TABLE orders (id int PRIMARY KEY) PARTITION BY RANGE (id);
  CREATE TABLE all_orders PARTITION OF orders DEFAULT;
  INSERT INTO orders SELECT generate_series(1, 1000);
  CREATE PUBLICATION everything FOR ALL TABLES;`;

type NewMember = (dump?: string) => Member;

function loaderSettings(member: Member, ...names: string[]): string[] {
  return names.map((name) => member.sql(`SELECT value FROM loader WHERE name = '${name}'`));
}

/** Runs `fill.sh`, and returns the files of the data that were not flushed between the server's stop and the renaming. */
function unflushedFiles(member: Member): string[] {
  const strace = join(condaPackages('strace=6.19'), 'bin', 'strace');
  member.fill('', `${strace} -f --seccomp-bpf -y -e trace=fsync,%file -o trace`);
  const trace = readFileSync(join(member.root, 'trace'), 'utf8');
  const stopped = trace.search(/unlink.*"postmaster\.pid"/);
  const renamed = trace.search(/rename.*pgdata\.new", /);
  const calls = trace.slice(stopped, renamed).matchAll(/fsync\(\d+<[^>]*pgdata\.new\/([^>]*)>/g);
  const flushed = new Set(Array.from(calls, ([, file]) => file));
  const files = member.shell('find "$PGDATA" -type f -printf "%P\\n"').split('\n');
  return files.filter((file) => !flushed.has(file));
}

const CASES: Readonly<Record<string, (newMember: NewMember, major: number) => Promise<void>>> = {
  "the loader's settings win over the user's, none of them stays, and a standby can follow afterwards": async (
    newMember,
    major,
  ) => {
    const own = ['--archive_mode=on', '--archive_command=true', '--max_wal_senders=20', '--max_wal_size=100GB'];
    if (major >= 17) own.push('--summarize_wal=on');
    const [primary, standby] = [newMember(DUMP), newMember()];
    primary.fill(own.join(' '));
    await primary.start(...own);
    deepStrictEqual(loaderSettings(primary, 'fsync', 'wal_level', 'archive_mode'), ['off', 'minimal', 'off']);
    strictEqual(
      primary.sql('SHOW fsync; SHOW full_page_writes; SHOW autovacuum; SHOW wal_level'),
      'on\non\non\nreplica',
    );
    standby.shell(
      `pg_basebackup -h ${primary.root}/var/run/postgresql -D "$PGDATA" --checkpoint=fast --write-recovery-conf --no-sync`,
    );
    await standby.start(...own);
    primary.sql('INSERT INTO orders VALUES (0)');
    await waitFor('the standby to get the row', 60, () => standby.sql('SELECT count(*) FROM orders') === '1001');
  },

  'a server for logical replication loads publications and slots without a warning': async (newMember) => {
    const member = newMember(`${DUMP} SELECT pg_create_logical_replication_slot('changes', 'pgoutput');`);
    doesNotMatch(member.fill('--wal_level=logical'), /WARNING/);
    await member.start('--wal_level=logical');
    deepStrictEqual(loaderSettings(member, 'fsync', 'wal_level'), ['off', 'logical']);
    strictEqual(member.sql('SELECT slot_name FROM pg_replication_slots'), 'changes');
  },

  "the loader stays within the container's memory and the volume's free space": async (newMember) => {
    const member = newMember(DUMP);
    writeFileSync(join(member.root, 'sys/fs/cgroup/memory.max'), `${256 * MEBIBYTE}\n`);
    const df = '#!/bin/sh\necho Filesystem Size Used Available\necho volume 1000 200 800\n';
    writeFileSync(join(member.root, 'bin', 'df'), df, { mode: 0o755 });
    member.fill('--maintenance_work_mem=2GB --max_wal_size=100GB');
    await member.start();
    deepStrictEqual(loaderSettings(member, 'maintenance_work_mem', 'max_wal_size'), ['32MB', '80MB']);
  },

  "the loader keeps the user's maintenance_work_mem if the container has room for it": async (newMember) => {
    const member = newMember(DUMP);
    writeFileSync(join(member.root, 'sys/fs/cgroup/memory.max'), `${1024 * MEBIBYTE}\n`);
    member.fill('--maintenance_work_mem=256MB');
    await member.start();
    deepStrictEqual(loaderSettings(member, 'maintenance_work_mem'), ['256MB']);
  },

  'every table has statistics, also a partitioned one in a database with limits for its clients': async (newMember) => {
    const member = newMember(`CREATE DATABASE "a=b c";\n\\connect "dbname='a=b c'"\n${DUMP}
      ALTER DATABASE "a=b c" SET statement_timeout = 1; ALTER DATABASE "a=b c" SET default_transaction_read_only = on;`);
    member.fill();
    await member.start('--autovacuum=off');
    const tables = "SELECT tablename FROM pg_stats WHERE attname = 'id' AND schemaname = 'public' ORDER BY 1";
    strictEqual(member.sql(tables, `"dbname='a=b c' options=--statement_timeout=0"`), 'all_orders\norders');
  },

  'a backup loads even if ANALYZE fails, and the log says so': async (newMember) => {
    const member = newMember(`${DUMP} CREATE STATISTICS broken ON (1 / (id - 1)) FROM all_orders;`);
    match(member.fill(), /division by zero[^]*ANALYZE has failed in the database postgres/);
    await member.start();
    strictEqual(member.sql('SELECT count(*) FROM orders'), '1000');
  },

  'every file is flushed before the data gets its name, with and without a backup': async (newMember) => {
    deepStrictEqual(unflushedFiles(newMember(DUMP)), []);
    deepStrictEqual(unflushedFiles(newMember()), []);
  },
};

function membersIn(run: Run, version: string): NewMember {
  let members = 0;
  return (dump) => {
    const member = new Member(run, `member-${members++}`, version);
    if (dump === undefined) return member;
    writeFileSync(join(member.root, 'dump'), gzipSync(dump));
    member.receive(join(member.root, 'dump'));
    return member;
  };
}

for (const version of process.argv.length > 2 ? process.argv.slice(2) : VERSIONS) {
  for (const [name, test] of Object.entries(CASES)) {
    slowTest(`Postgres ${version}: ${name}`, (run) => test(membersIn(run, version), parseInt(version, 10)));
  }
}
