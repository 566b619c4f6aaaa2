import type { Server } from './server';
import { waitFor } from '../../harness/process/wait';

/** A table whose lock stops a dump at a known point. */
export interface GatePlace {
  readonly database: string;
  readonly table: string;
}

/** A dump reads the databases in the order of their names, so it passes these before and after the database `app`. */
export const EARLIER_DATABASE: GatePlace = { database: 'ahead', table: 'earlier_gate' };
export const LATER_DATABASE: GatePlace = { database: 'behind', table: 'later_gate' };

export interface Gate {
  readonly untilDumpWaits: () => Promise<unknown>;
  readonly open: () => Promise<void>;
}

export async function createGateDatabases(server: Server): Promise<void> {
  // The lock on an InnoDB table would already stop mysqldump when it lists the tablespaces.
  const engine = isPostgres(server) ? '' : 'ENGINE = MEMORY';
  for (const { database, table } of [EARLIER_DATABASE, LATER_DATABASE]) {
    await server.ask(`CREATE DATABASE ${database}`);
    await server.ask(`CREATE TABLE ${table} (n int) ${engine}`, database);
  }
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

function isPostgres({ engine }: Server): boolean {
  return engine.serverClass === 'Postgres';
}
