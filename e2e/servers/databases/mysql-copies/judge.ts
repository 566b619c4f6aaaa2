import { deepStrictEqual, doesNotMatch, ok } from 'assert';
import { Cron, Size } from 'cdk8s';
import { Attempts, Facts, readFacts } from './facts';
import type { Build, Flavor, SqlClass } from './flavor';
import { HOST, NewServer, OldServer, PlainServer } from './servers';
import { RestoreSource } from '../../../../src';
import { Run } from '../../../harness/process/run';
import { secret } from '../local-server';

/** A change that a copy or a restore must log. Only then may `readFacts()` find a difference between the servers. */
export interface Change {
  readonly logged: string;
  /** Matches the keys of facts. At least one of them must differ. */
  readonly of?: RegExp;
  /** The title of the only flavor that makes this change. */
  readonly onlyIn?: string;
}

/** What a step may change. */
export interface Expected {
  readonly changes: readonly Change[];
  /** Values of facts after the step. */
  readonly facts?: Readonly<Record<string, string>>;
}

/** An old server, and what happens when it moves to the class. */
export interface Source extends Attempts {
  readonly name: string;
  /** @default - the build of the new server */
  readonly build?: Build;
  readonly serverOptions?: readonly string[];
  /** Runs as root. */
  readonly sql: string;
  /** The value of the `database` prop. */
  readonly application: { readonly name: string; readonly user: string };
  /** The options of `fromServer()`, or those with which a person has dumped the server. */
  readonly move: { readonly user: string; readonly databases?: string[] } | { readonly dumpOptions: readonly string[] };
  readonly afterMove: Expected;
  readonly add: (db: SqlClass) => unknown;
  readonly afterAdding: Expected;
}

function compare(step: string, before: Facts, after: Facts, log: string, { changes, facts = {} }: Expected): void {
  const differing = [...new Set([...before.keys(), ...after.keys()])].filter(
    (key) => before.get(key) !== after.get(key),
  );
  const unexplained = differing.filter((key) => !changes.some(({ of }) => of?.test(key)));
  const problems = [
    ...unexplained.map((key) => `${key}\n  was: ${before.get(key)}\n  is:  ${after.get(key)}`),
    ...changes.filter(({ logged }) => !log.includes(logged)).map(({ logged }) => `The log lacks: ${logged}`),
    ...changes.filter(({ of }) => of && !differing.some((key) => of.test(key))).map(({ of }) => `Unchanged: ${of}`),
    ...Object.entries(facts)
      .filter(([key, value]) => after.get(key) !== value)
      .map(([key, value]) => `${key}\n  should be: ${value}\n  is: ${after.get(key)}`),
  ];
  ok(problems.length === 0, `After ${step}:\n${problems.join('\n')}\nThe log:\n${log}`);
  doesNotMatch(log, /password of (?!the Secret)|IDENTIFIED WITH/, `The log of ${step} shows a password:\n${log}`);
}

/** The lines that the scripts have logged, without those of the server itself. */
function logOfScripts(server: PlainServer): string {
  return server.log.replace(/^\d{4}-\d\d-\d\d.*\n/gm, '');
}

/** @returns the log of the copy */
async function move(source: Source, old: OldServer, server: NewServer, database: object): Promise<string> {
  if ('dumpOptions' in source.move) {
    await old.dump(server.declare({ props: database }).restoreFile, source.move.dumpOptions);
    return '';
  }
  const restoreFrom = RestoreSource.fromServer({
    host: HOST,
    port: old.port,
    ...source.move,
    ...secret(source.move.user),
  });
  return server.declare({ props: { ...database, restoreFrom } }).askSource('dump', server.restoreFile);
}

async function runSteps(run: Run, flavor: Flavor, source: Source): Promise<void> {
  const database = { database: { ...source.application, ...secret(source.application.user.toLowerCase()) } };
  const old = await OldServer.start(run, source.build ?? flavor, source.serverOptions);
  await old.asRoot(source.sql);
  const original = await readFacts(old, source);

  const server = await NewServer.create(run, flavor);
  const copyLog = await move(source, old, server, database);
  deepStrictEqual(await readFacts(old, source), original, 'The copy has changed the old server.');
  await old.stop();
  await server.start();
  const copied = await readFacts(server, source);
  const changes = source.afterMove.changes.filter(({ onlyIn = flavor.title }) => onlyIn === flavor.title);
  compare('the copy', original, copied, `${copyLog}\n${logOfScripts(server)}`, { ...source.afterMove, changes });

  const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
  server.declare({ props: { ...database, backup }, calls: source.add });
  const jobLog = await server.runContainer('databases.sh');
  const added = await readFacts(server, source);
  compare('addDatabase()', copied, added, jobLog, source.afterAdding);
  doesNotMatch(await server.runContainer('databases.sh'), /Ran:|now has/, 'The second Job has changed something.');

  const restored = (await NewServer.create(run, flavor)).declare({ props: database, calls: source.add });
  await server.runContainer('backup.sh', { BACKUP_FILE: restored.restoreFile });
  await server.stop();
  await restored.start();
  await restored.runContainer('databases.sh');
  compare('the restore', added, await readFacts(restored, source), logOfScripts(restored), { changes: [] });
}

/**
 * Copies the source, adds databases, backs up and restores. After each step, the data, the settings and what every account may do
 * must be as before it, apart from the changes that the step has logged.
 */
export async function judge(flavor: Flavor, source: Source): Promise<void> {
  const run = new Run();
  try {
    await runSteps(run, flavor, source);
  } finally {
    await run.stop();
  }
}
