/** The Alpine images have BusyBox in place of GNU's tools. The servers in these tests are still linked to glibc. */
import { deepStrictEqual, strictEqual } from 'assert';
import { Engine, POSTGRES, REDIS, VALKEY } from './engines';
import { BEFORE_LOCKS, dumpAround } from './gates';
import { Case, Dump, Fixture, Server, WAYS, expectInLog } from './server';
import { ROWS, reasonsToRepeat } from './verdicts';
import { debianRoot } from '../../harness/build/debian-root';
import { postgresRoot } from '../../harness/images/postgres/debian';

/** Replaces all of Debian's programs by BusyBox, except for those that Alpine or its image of Postgres also have. */
function busyBoxRoot(): string {
  const commands = [
    'install_packages busybox',
    'busybox find /usr/bin /usr/sbin ! -type d ! -name busybox ! -name bash ! -name getent ! -name locale -exec busybox rm {} +',
    'busybox --install -s /usr/bin',
  ];
  return debianRoot({ name: 'postgres-busybox', commands }, postgresRoot());
}

function withBusyBox(engine: Engine): Engine {
  return { ...engine, image: () => ({ ...engine.image(), root: busyBoxRoot() }) };
}

async function movePostgres(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await new Server(fixture, engine).start();
  await source.ask('CREATE TABLE first_gate (); CREATE TABLE orders (id int, item text)');
  const refill = () => source.ask(`TRUNCATE orders; INSERT INTO orders ${ROWS}`);
  const dumps: Dump[] = [];
  for (const way of WAYS) dumps.push(await dumpAround(source, way, BEFORE_LOCKS, refill));
  await source.stop();
  for (const dump of dumps) {
    strictEqual(await new Server(fixture, engine).askAfterLoad(dump, 'SELECT count(item) FROM orders'), '3');
    deepStrictEqual(reasonsToRepeat(dump), ['app.public.orders']);
  }
}

async function moveRedis(fixture: Fixture, engine: Engine): Promise<void> {
  const source = await new Server(fixture, engine).start();
  await source.ask('set order 42');
  const dumps = [await source.dump('backup'), await source.dump('copy')];
  await source.ask('acl setuser default -sync -psync');
  const byKeys = await source.dump('copy');
  await source.stop();
  strictEqual(byKeys.output, 'The source does not allow replication, so its keys are copied one by one.');
  for (const dump of [...dumps, byKeys]) {
    strictEqual(await new Server(fixture, engine).askAfterLoad(dump, 'get order'), '"42"');
  }
  expectInLog(await new Server(fixture, engine).tryRestore(dumps[0]), 'Keys: 1');
}

export const ALPINE_CASES: readonly Case[] = [POSTGRES, REDIS, VALKEY].map(withBusyBox).map((engine) => ({
  title: `${engine.title}: backups, copies and restores work with only the tools of BusyBox`,
  engines: [engine],
  test: (fixture) => (engine.serverClass === 'Postgres' ? movePostgres : moveRedis)(fixture, engine),
}));
