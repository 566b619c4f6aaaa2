import { rejects, strictEqual } from 'assert';
import { chownSync, copyFileSync } from 'fs';
import { REDIS } from './engines';
import { Case, Fixture, Server } from './server';

/** Like a snapshot that needs a module, one with too many databases passes redis-check-rdb. */
async function takesSecondSnapshot(fixture: Fixture): Promise<void> {
  const source = await new Server(fixture, REDIS, { databases: '32' }).start();
  await source.ask('set order 42');
  const loadable = await source.dump('copy');
  await source.ask('select 20\nset other 1');
  const unloadable = await source.dump('copy');
  await source.stop();

  const target = new Server(fixture, REDIS);
  await rejects(target.start(unloadable), /The server cannot load the backup/);
  await target.stop();
  strictEqual(await target.askAfterLoad(loadable, 'incr order'), '43');
  strictEqual(await target.askAfterLoad(unloadable, 'get order'), '"43"');

  // A snapshot that was already on the volume is data even if it does not load, so the fetched one must not replace it.
  const occupied = new Server(fixture, REDIS);
  const existing = occupied.container.file('/data/dump.rdb');
  copyFileSync(unloadable.file, existing);
  chownSync(existing, 999, 999);
  await rejects(occupied.start(loadable), /more than 16 databases/);
  await occupied.stop();
}

export const REDIS_LOAD_CASES: readonly Case[] = [
  {
    title: 'Redis: a snapshot that does not load neither fills an empty volume nor replaces data',
    engines: [REDIS],
    test: takesSecondSnapshot,
  },
];
