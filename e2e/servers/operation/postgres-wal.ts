import { strictEqual } from 'assert';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { sql, stop } from './postgres-members';
import { startAll } from './redis-members';
import { Postgres } from '../../../src';
import { runTool } from '../../harness/build/cached-folder';
import { render } from '../../harness/pod/rendered';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

/** Runs a test with a server whose volume is a file system of this size. */
async function onVolume(run: Run, size: string, settings: object, test: (pod: Member) => Promise<void>): Promise<void> {
  const props = { ...SINGLE, version: '17.10-trixie', settings: { ...settings } };
  const objects = render((chart) => new Postgres(chart, 'db', props));
  const pod = new Member(run, IMAGES.postgres, objects);
  const volume = pod.file('var/lib/postgresql/data');
  runTool('mount', '-t', 'tmpfs', '-o', `size=${size}`, 'none', volume);
  try {
    await test(pod);
  } finally {
    await stop(pod);
    runTool('umount', '--lazy', volume);
  }
}

async function assertWalSize(pod: Member, expected: string): Promise<void> {
  await startAll([pod]);
  strictEqual(await sql(pod, 'SHOW max_wal_size'), expected);
}

async function yieldsToAlterSystem(pod: Member): Promise<void> {
  await assertWalSize(pod, '128MB');
  await sql(pod, "ALTER SYSTEM SET max_wal_size = '200MB'");
  await sql(pod, 'SELECT pg_reload_conf()');
  await waitFor('the new value', 30, async () => (await sql(pod, 'SHOW max_wal_size')) === '200MB', 500);
  await stop(pod);
  await assertWalSize(pod, '200MB');
}

async function keepsTwoSegments(pod: Member): Promise<void> {
  pod.variables.POSTGRES_INITDB_ARGS += ' --wal-segsize=64';
  await assertWalSize(pod, '128MB');
}

export const WAL_CASES: readonly Case[] = Object.entries<Case['test']>({
  'is an eighth of a small volume, until ALTER SYSTEM sets it': (run) => onVolume(run, '1g', {}, yieldsToAlterSystem),
  'is at least two segments': (run) => onVolume(run, '512m', {}, keepsTwoSegments),
  'is that of the settings, if they have one': (run) =>
    onVolume(run, '1g', { max_wal_size: '200MB' }, (pod) => assertWalSize(pod, '200MB')),
  'stays 1GB on a large volume': (run) => onVolume(run, '20g', {}, (pod) => assertWalSize(pod, '1GB')),
}).map(([behaviour, test]) => ({ title: `Postgres: max_wal_size ${behaviour}`, image: IMAGES.postgres, test }));
