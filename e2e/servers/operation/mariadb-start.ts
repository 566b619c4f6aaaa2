import { deepStrictEqual, doesNotMatch, match, strictEqual } from 'assert';
import { readFileSync, writeFileSync } from 'fs';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { MariaDb } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const COORDINATOR_LOG = 'var/lib/mysql/data/tc.log';
const REMOVAL = /Removing \S+tc\.log, which has nothing but zeros/;

async function sql(pod: Member, statement: string): Promise<string> {
  return succeeded(await pod.exec(['mariadb', '-uroot', '--skip-ssl', '-Nse', statement]));
}

async function stop(pod: Member): Promise<void> {
  const { length } = pod.log;
  await sql(pod, 'SHUTDOWN');
  await waitFor('the server to stop', 120, () => pod.log.slice(length).includes('Shutdown complete'), 250);
  await pod.kill();
}

/** A stopped server that has stored a word. */
async function storedServer(run: Run): Promise<Member> {
  const objects = render((chart) => new MariaDb(chart, 'db', { ...SINGLE, version: '11.8.8' }));
  const pod = new Member(run, IMAGES.mariadb, objects);
  pod.start();
  await pod.untilReady();
  await sql(pod, "CREATE DATABASE shop; CREATE TABLE shop.words AS SELECT 'kept' AS word");
  await stop(pod);
  return pod;
}

/** A start on a full disk leaves as many pages of the file as there was room for. */
async function startWithBlankLog(run: Run): Promise<void> {
  const pod = await storedServer(run);
  for (const bytes of [0, 4096, 16384]) {
    writeFileSync(pod.file(COORDINATOR_LOG), Buffer.alloc(bytes));
    const { length } = pod.log;
    pod.start();
    await pod.untilReady();
    match(pod.log.slice(length), REMOVAL);
    strictEqual(await sql(pod, 'SELECT word FROM shop.words'), 'kept');
    await stop(pod);
  }
}

async function keepDamagedLog(run: Run): Promise<void> {
  const pod = await storedServer(run);
  const withoutHeader = Buffer.alloc(24576).fill(1, 24575);
  writeFileSync(pod.file(COORDINATOR_LOG), withoutHeader);
  pod.start();
  await waitFor('the server to refuse the file', 120, () => pod.log.includes("Can't init tc log"), 250);
  doesNotMatch(pod.log, REMOVAL);
  deepStrictEqual(readFileSync(pod.file(COORDINATOR_LOG)), withoutHeader);
}

export const START_CASES: readonly Case[] = [
  {
    title: 'MariaDB removes a tc.log of nothing but zeros, says so, and starts with its data',
    image: IMAGES.mariadb,
    test: startWithBlankLog,
  },
  {
    title: 'MariaDB keeps a damaged tc.log that has a single byte other than zero',
    image: IMAGES.mariadb,
    test: keepDamagedLog,
  },
];
