import { deepStrictEqual, match } from 'assert';
import type { Flavor } from './flavor';
import { HOST, NewServer, OldServer } from './servers';
import { createUser } from './sources';
import { RestoreSource } from '../../../../src';
import { Run } from '../../../harness/process/run';
import { waitFor } from '../../../harness/process/wait';
import { secret } from '../local-server';

/** Only `shop` is copied. A view of `api` and a procedure of `jobs` lead into it, and nothing of `wiki` does. */
const DATABASES = `
  CREATE DATABASE shop; CREATE TABLE shop.orders (id INT);
  CREATE DATABASE wiki; CREATE TABLE wiki.pages (id INT);
  CREATE DATABASE api; CREATE VIEW api.orders AS SELECT id FROM shop.orders;
  CREATE DATABASE jobs; CREATE PROCEDURE jobs.place() INSERT INTO shop.orders VALUES (1);
  CREATE ROLE writing; GRANT INSERT ON shop.* TO writing; CREATE ROLE nested; GRANT writing TO nested;
  CREATE ROLE reading; GRANT SELECT ON shop.* TO reading;
  ${createUser('mover')} GRANT ALL ON shop.* TO mover;`;

const VIEW_THAT_WRITES = `DELIMITER //
  CREATE FUNCTION api.visit() RETURNS INT BEGIN INSERT INTO shop.orders VALUES (1); RETURN 1; END //
  CREATE VIEW api.visits AS SELECT api.visit() //`;

interface Client {
  readonly user: string;
  readonly grant: string;
  readonly database?: string;
  /** Runs before the client connects. */
  readonly sql?: string;
  readonly blocks: boolean;
}

const CLIENTS: readonly Client[] = [
  { user: 'of_table', grant: 'INSERT ON shop.orders', blocks: true },
  { user: 'in_other_database', grant: 'ALL ON shop.*', database: 'information_schema', blocks: true },
  { user: 'through_view', grant: 'INSERT ON api.orders', database: 'api', blocks: true },
  { user: 'through_routine', grant: 'EXECUTE ON PROCEDURE jobs.place', database: 'jobs', blocks: true },
  { user: 'through_role', grant: 'nested', database: 'information_schema', blocks: true },
  { user: 'of_wiki', grant: 'ALL ON wiki.*', database: 'wiki', blocks: false },
  { user: 'exporter', grant: 'SELECT, PROCESS, REPLICATION CLIENT ON *.*', blocks: false },
  { user: 'reader_by_role', grant: 'reading', blocks: false },
  { user: 'through_function', grant: 'SELECT ON api.visits', database: 'api', sql: VIEW_THAT_WRITES, blocks: true },
];

async function writersSeenBy(run: Run, flavor: Flavor, old: OldServer, user: string): Promise<() => Promise<string>> {
  const restoreFrom = RestoreSource.fromServer({
    host: HOST,
    port: old.port,
    user,
    ...secret(user),
    databases: ['shop'],
  });
  const server = (await NewServer.create(run, flavor)).declare({ props: { restoreFrom } });
  return () => server.askSource('writers');
}

async function connectEach(run: Run, flavor: Flavor, old: OldServer): Promise<void> {
  const writers = await writersSeenBy(run, flavor, old, 'root');
  const blocking: string[] = [];
  for (const { user, grant, database, sql } of CLIENTS) {
    if (sql) await old.asRoot(sql);
    await old.asRoot(`${createUser(user)} GRANT ${grant} TO ${user}`);
    const client = await old.connect(user, ...(database ? [database] : []));
    if ((await writers()).includes(`user ${user}`)) blocking.push(user);
    await client.stop();
    await waitFor(`the session of ${user} to end`, 60, async () => (await old.sessionsOf(user)) === 0);
  }
  deepStrictEqual(
    blocking,
    CLIENTS.filter(({ blocks }) => blocks).map(({ user }) => user),
  );
}

async function connectUnseen(run: Run, flavor: Flavor, old: OldServer): Promise<void> {
  const writers = await writersSeenBy(run, flavor, old, 'mover');
  await waitFor('a look without any client', 30, async () => (await writers()) === '');
  await old.connect('of_table');
  match(await writers(), /^sessions of other users/);
}

/** A connected client blocks the copy unless its grants prove that it cannot write. */
export async function judgeWriters(flavor: Flavor): Promise<void> {
  const run = new Run();
  try {
    const old = await OldServer.start(run, flavor);
    await old.asRoot(DATABASES);
    await connectEach(run, flavor, old);
    await connectUnseen(run, flavor, old);
  } finally {
    await run.stop();
  }
}
