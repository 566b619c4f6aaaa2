import type { Engine } from './engines';
import { Dump, Fixture, Server, Way } from './server';
import type { Variables } from '../../harness/pod/rendered';
import { waitFor } from '../../harness/process/wait';

/** A table whose lock stops a dump at a known point. */
export interface GatePlace {
  readonly database: string;
  readonly table: string;
}

/** A dump reads the databases in the order of their names, so it passes these before and after the database `app`. */
export const EARLIER_DATABASE: GatePlace = { database: 'ahead', table: 'earlier_gate' };
export const LATER_DATABASE: GatePlace = { database: 'behind', table: 'later_gate' };

/** pg_dump takes its snapshot, and then locks the tables in the order of their creation. */
export const BEFORE_LOCKS: GatePlace = { database: 'app', table: 'first_gate' };
export const AFTER_LOCKS: GatePlace = { database: 'app', table: 'last_gate' };

export interface Gate {
  readonly untilDumpWaits: () => Promise<unknown>;
  readonly open: () => Promise<void>;
}

export async function startWithGates(fixture: Fixture, engine: Engine, settings?: Variables): Promise<Server> {
  const server = await new Server(fixture, engine, settings).start();
  // The lock on an InnoDB table would already stop mysqldump when it lists the tablespaces.
  const storage = isPostgres(server) ? '' : 'ENGINE = MEMORY';
  for (const { database, table } of [EARLIER_DATABASE, LATER_DATABASE]) {
    await server.ask(`CREATE DATABASE ${database}`);
    await server.ask(`CREATE TABLE ${table} (n int) ${storage}`, database);
  }
  return server;
}

export async function closeGate(server: Server, place: GatePlace): Promise<Gate> {
  const lock = isPostgres(server) ? `BEGIN; LOCK ${place.table}` : `LOCK TABLES ${place.table} WRITE`;
  const session = await server.hold(lock, place.database);
  return { untilDumpWaits: () => untilSomeoneWaits(server, place), open: () => session.stop() };
}

export function untilSomeoneWaits(server: Server, { database, table }: GatePlace): Promise<unknown> {
  const waiting = isPostgres(server)
    ? `SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = '${table}'::regclass`
    : `SELECT COUNT(*) FROM information_schema.processlist WHERE state LIKE '%metadata lock' AND db = DATABASE()`;
  return waitFor(`a session to wait for ${table}`, 120, async () => (await server.ask(waiting, database)) === '1', 300);
}

/** Runs `migrate` while the dump waits at the gate. */
export async function dumpAround(
  server: Server,
  way: Way,
  place: GatePlace,
  migrate: () => Promise<unknown>,
  login?: Variables,
): Promise<Dump> {
  const gate = await closeGate(server, place);
  const dump = server.dump(way, login);
  await gate.untilDumpWaits();
  await migrate();
  await gate.open();
  return dump;
}

/** Runs each migration during one of the dumps of a backup. The later gate holds a dump while the earlier one is closed again. */
export async function migrateDuringEachDump(server: Server, migrations: readonly string[]): Promise<Dump> {
  let gate = await closeGate(server, EARLIER_DATABASE);
  const dump = server.dump('backup');
  for (const [index, migration] of migrations.entries()) {
    await gate.untilDumpWaits();
    await server.ask(migration);
    if (index === migrations.length - 1) break;
    const end = await closeGate(server, LATER_DATABASE);
    await gate.open();
    await end.untilDumpWaits();
    gate = await closeGate(server, EARLIER_DATABASE);
    await end.open();
  }
  await gate.open();
  return dump;
}

export function isPostgres({ engine }: Server): boolean {
  return engine.serverClass === 'Postgres';
}
