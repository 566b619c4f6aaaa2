import { deepStrictEqual, ok, strictEqual } from 'assert';
import { factsOf, movedObjects, unlistedChanges } from './facts';
import { LOGIN, NewServer, OldServer, Program, Server, Fixture, fromServer } from './servers';
import type { DatabaseOptions, Postgres } from '../../../src';

/** A realistic existing server, and the declaration that copies it. */
export interface Source {
  /** The first superuser of the old server. */
  readonly superuser: string;
  /** The user that the copy logs in as, if it is not that superuser. */
  readonly copyUser?: string;
  /** The SQL that creates the content of the old server. */
  readonly statements: string;
  readonly database: Omit<DatabaseOptions, 'credentials'>;
  /** The statements that the application runs on the new server, each with its expected output. */
  readonly application: Readonly<Record<string, string>>;
  /** All objects that change owner. */
  readonly moved: readonly string[];
  /** Texts that the new server's log must contain. */
  readonly logged: readonly string[];
  /** Set if it needs the locales or the extensions of the Debian image, or the roles of Postgres 16 and later. */
  readonly onlyOnDebian?: boolean;
}

/** Copies the source, adds a database, backs up and restores. No step may change anything that its log does not list. */
export async function judge(fixture: Fixture, source: Source): Promise<void> {
  const old = await OldServer.start(fixture, source.superuser, source.statements);
  const ofSource = await factsOf(old);
  const database = { ...source.database, ...LOGIN };
  const restoreFrom = fromServer(old, { user: source.copyUser ?? source.superuser });

  const copy = await NewServer.declare(fixture, { database, restoreFrom });
  await copy.copy();
  await old.stop();
  await copy.start();
  const ofCopy = await factsOf(copy);
  expectNone('the copy', unlistedChanges(ofSource, ofCopy, copy.log), copy.log);
  await expectApplication('the copy', copy, source);

  const program: Program = { database, add: (db) => addDatabases(db, database) };
  copy.apply(program);
  const jobLog = await copy.runJob();
  const ofAdded = await factsOf(copy);
  expectNone('addDatabase()', unlistedChanges(ofCopy, ofAdded, ''), jobLog);
  await expectApplication('addDatabase()', copy, source);

  const restored = await NewServer.start(fixture, program, await copy.backUp());
  const logOfRestore = restored.log + (await restored.runJob());
  const ofRestored = await factsOf(restored);
  const changes = [...unlistedChanges(ofAdded, ofRestored, ''), ...unlistedChanges(ofRestored, ofAdded, '')];
  expectNone('the restore', changes, logOfRestore);
  await expectApplication('the restore', restored, source);

  deepStrictEqual(movedObjects(copy.log), source.moved);
  deepStrictEqual(movedObjects(jobLog + logOfRestore), []);
  for (const text of source.logged) ok(copy.log.includes(text), `the log lacks "${text}":\n${copy.log}`);
}

/** As the guide advises for adding an extension and a read-only user to the application's database. */
function addDatabases(db: Postgres, { name, user }: DatabaseOptions): void {
  db.addDatabase(name, { ...LOGIN, user, extensions: ['pg_trgm'] }).addReadOnlyUser('reports', LOGIN);
  db.addDatabase('added', LOGIN);
}

function expectNone(step: string, changes: readonly string[], log: string): void {
  ok(
    changes.length === 0,
    `${step} has made changes that it did not list:\n${changes.slice(0, 30).join('\n')}\n${log}`,
  );
}

/** The statements are rolled back, and use no sequence, so they change no fact. */
async function expectApplication(step: string, server: Server, { database, application }: Source): Promise<void> {
  for (const [statements, expected] of Object.entries(application)) {
    const { output } = await server.as(database.user ?? database.name, database.name, `BEGIN; ${statements}; ROLLBACK`);
    strictEqual(output.split('\n')[0], expected, `after ${step}, "${statements}" prints: ${output}`);
  }
}
