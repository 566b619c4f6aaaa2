/**
 * Tests that a server with a bucket keeps its data despite common user mistakes. The shipped scripts run as plain
 * processes on loopback, with Postgres and rclone.
 *
 * Arguments choose tests by a part of their names.
 */
import { CASES } from './cases';
import { RecoveryFixture } from './fixture';
import { Run } from '../../harness/process/run';
import { Store } from '../buckets/store';

async function passes(name: string): Promise<boolean> {
  const run = new Run();
  const store = await Store.start({});
  try {
    const fixture = await RecoveryFixture.create(run, store);
    await fixture.start();
    await CASES[name](fixture);
    console.log(`ok      ${name}`);
    return true;
  } catch (error) {
    console.log(`FAILED  ${name}\n${(error as Error).message}`);
    return false;
  } finally {
    await run.stop();
    store.stop();
  }
}

async function main(parts: readonly string[]): Promise<number> {
  const names = Object.keys(CASES).filter((name) => parts.length === 0 || parts.some((part) => name.includes(part)));
  const results: boolean[] = [];
  for (const name of names) results.push(await passes(name));
  return results.length > 0 && results.every(Boolean) ? 0 : 1;
}

void main(process.argv.slice(2)).then((code) => (process.exitCode = code));
