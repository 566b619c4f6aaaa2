/** Runs random migrations and writes beside dumps. Each dump is restored, and compared with all states that the source had. */
import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { Engine, MARIADB, MYSQL, POSTGRES } from './engines';
import { BEFORE_LOCKS, EARLIER_DATABASE, closeGate, isPostgres, startWithGates } from './gates';
import { RandomSteps, Step, TABLES, tablesOf } from './random-steps';
import { Case, Dump, Fixture, Server, WAYS, Way } from './server';
import { namedTables, reasonsToRepeat } from './verdicts';
import { randomOf } from '../../linter/oracle/manifests/fields/random';

/** For each of `TABLES`, the names of its columns and all its values. */
type State = readonly string[];

interface Plan {
  readonly way: Way;
  /** These steps run between the first snapshot and its locks. */
  readonly gated: readonly Step[];
  /** These steps race with the rest of the dump, and with its repeats. */
  readonly racing: readonly Step[];
}

interface Round extends Plan {
  readonly dump: Dump;
  readonly states: readonly State[];
}

function stateQuery(server: Server): string {
  const columns = (table: string) => `SELECT column_name FROM information_schema.columns
    WHERE table_schema = '${isPostgres(server) ? 'public' : 'app'}' AND table_name = '${table}' ORDER BY ordinal_position`;
  const tables = TABLES.map((table) => `SELECT '<table>'; ${columns(table)}; SELECT * FROM ${table} ORDER BY id;`);
  return `${tables.join('\n')} SELECT '<end>';`;
}

function parseState(output: string): State {
  return output.split('<end>')[0].split('<table>').slice(1);
}

/** Returns the state after the transaction. Like an application, it tries again if it loses a deadlock with the dump. */
async function commit(server: Server, transaction: string): Promise<State> {
  try {
    return parseState(await server.ask(`${transaction}; ${stateQuery(server)}`));
  } catch (error) {
    if (!/deadlock detected/.test(`${error}`)) throw error;
    return commit(server, transaction);
  }
}

/** Half of the plans have a single migration. */
function planOf(index: number, steps: RandomSteps, random: (below: number) => number): Plan {
  const way = WAYS[Math.floor(index / 2) % 2];
  const sequence = (length: number) => Array.from({ length }, () => [steps.write(), steps.migration()]).flat();
  if (index % 2 === 0) return { way, gated: sequence(1), racing: [steps.write(), steps.write()] };
  return { way, gated: sequence(1 + random(4)), racing: sequence(1 + random(12)) };
}

async function play(server: Server, schema: string, plan: Plan): Promise<Round> {
  const states = [await commit(server, schema)];
  const take = async (steps: readonly Step[]) => {
    for (const transaction of steps.flatMap(({ transactions }) => transactions)) {
      states.push(await commit(server, transaction));
    }
  };
  const gate = await closeGate(server, isPostgres(server) ? BEFORE_LOCKS : EARLIER_DATABASE);
  const running = server.dump(plan.way);
  await gate.untilDumpWaits();
  await take(plan.gated);
  await gate.open();
  await take(plan.racing);
  return { ...plan, states, dump: await running };
}

/** Migrations can fail the dump program itself in every attempt. The check must never be the reason why there is no dump. */
function expectOnlyFailedAttempts(server: Server, dump: Dump): void {
  if (isPostgres(server)) {
    const attempts = dump.output.split(/^Restarting the dump /m);
    strictEqual(attempts.length, 5, 'the dump has failed without using its attempts');
    match(attempts[4], /^pg_dump: error: /m);
  } else {
    deepStrictEqual(reasonsToRepeat(dump), ['failure', 'failure']);
    for (const attempt of dump.output.split(/^Dumping again/m)) {
      match(attempt, /^(mysql|mariadb-)dump: (Error|Couldn't|Got error)/m);
    }
  }
}

async function judge(target: Server, { gated, racing, dump, states }: Round): Promise<void> {
  const migrations = [...gated, ...racing].filter(({ touched }) => touched.length > 0);
  const named = namedTables(dump).flatMap(tablesOf);
  if (migrations.length === 1) deepStrictEqual({ ok: dump.ok, named }, { ok: true, named: [] });
  const blamed = reasonsToRepeat(dump)
    .filter((reason) => reason !== 'failure')
    .flatMap((reason) => reason.split(', '))
    .flatMap(tablesOf);
  for (const table of [...named, ...blamed]) {
    ok(
      migrations.some(({ touched }) => touched.includes(table)),
      `the log names the untouched table ${table}`,
    );
  }
  if (!dump.ok) return expectOnlyFailedAttempts(target, dump);

  const restored = parseState(await target.askAfterLoad(dump, stateQuery(target)));
  const promised = [...TABLES.keys()].filter((index) => !named.includes(TABLES[index]));
  const hasExisted = (tables: number[]) =>
    states.some((state) => tables.every((index) => state[index] === restored[index]));
  for (const index of promised) ok(hasExisted([index]), `${TABLES[index]} never had these values:${restored[index]}`);
  if (isPostgres(target)) ok(hasExisted(promised), 'the tables come from different states');
}

async function migrateAtRandom(fixture: Fixture, engine: Engine): Promise<void> {
  const { seed, count } = fixture.sample;
  const source = await startWithGates(fixture, engine);
  const random = randomOf(seed);
  const steps = new RandomSteps(isPostgres(source), random);
  const rounds: Round[] = [];
  while (rounds.length < count) rounds.push(await play(source, steps.schema(), planOf(rounds.length, steps, random)));
  await source.stop();

  const failures: string[] = [];
  for (const [index, round] of rounds.entries()) {
    await judge(new Server(fixture, engine), round).catch(({ message }) => {
      const statements = [...round.gated, ...round.racing].flatMap(({ transactions }) => transactions);
      failures.push(
        [`round ${index + 1} of the seed ${seed}: ${message}`, round.dump.output, ...statements].join('\n'),
      );
    });
  }
  ok(failures.length === 0, failures.join('\n\n'));
  const countOf = (matches: (dump: Dump) => boolean) => rounds.filter(({ dump }) => matches(dump)).length;
  const repeated = countOf((dump) => reasonsToRepeat(dump).length > 0);
  const marked = countOf((dump) => namedTables(dump).length > 0);
  fixture.report(
    `of ${count} dumps, ${repeated} were repeated, ${marked} name tables, and ${countOf((dump) => !dump.ok)} failed`,
  );
}

export const RANDOM_MIGRATION_CASES: readonly Case[] = [POSTGRES, MARIADB, MYSQL].map((engine) => ({
  title: `${engine.title}: beside random migrations, each table is restored to a state that it had, or the log names it`,
  engines: [engine],
  test: (fixture) => migrateAtRandom(fixture, engine),
}));
