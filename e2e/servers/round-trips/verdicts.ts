import { strictEqual } from 'assert';
import { readFileSync } from 'fs';
import { gunzipSync } from 'zlib';
import type { Engine } from './engines';
import { Dump, Fixture, Server, expectInLog } from './server';
import { succeeded } from '../../harness/process/execute';
import { releasedLibrary } from '../../package/release/released-sources';

export const ROWS = "VALUES (1, 'an-order'), (2, 'an-order'), (3, 'an-order')";

export function textOf(file: string): string {
  return gunzipSync(readFileSync(file)).toString();
}

/** For each further attempt, the tables that the log gives as its reason, or "failure". */
export function reasonsToRepeat({ output }: Dump): string[] {
  const attempts = output.matchAll(/^(?:Dumping again|Restarting the dump)[^:\n]*(?:: (.*))?\.$/gm);
  return Array.from(attempts, ([, tables = 'failure']) => tables);
}

/** The seconds that the dump has waited before each restart. */
export function pausesOf({ output }: Dump): number[] {
  return Array.from(output.matchAll(/^Waiting (\d+) seconds first/gm), ([, seconds]) => Number(seconds));
}

/** The tables that the log calls doubtful in the dump that was kept. */
export function namedTables({ output }: Dump): string[] {
  return /^Warning: these tables .* while it was made: (.*)\. See /m.exec(output)?.[1].split(', ') ?? [];
}

/** The backup must have the table `orders` with `ROWS`, and must also load with earlier releases. */
export async function expectNamedEverywhere(
  fixture: Fixture,
  engine: Engine,
  dump: Dump,
  names: string[],
): Promise<void> {
  const warning = `a migration changed them while it was made: ${names.join(', ')}. See `;
  expectInLog(succeeded(dump), warning);
  strictEqual(readFileSync(`${dump.file}.empty-tables`, 'utf8'), `${names.join('\n')}\n`);
  const libraries = [fixture.library, releasedLibrary('0.11.0'), releasedLibrary('0.10.0')];
  const servers = libraries.map((library) => new Server({ ...fixture, library }, engine));
  for (const server of servers) strictEqual(await server.askAfterLoad(dump, 'SELECT COUNT(*) FROM orders'), '3');
  expectInLog(servers[0].log, warning);
  const trialLog = await new Server(fixture, engine).tryRestore(dump);
  expectInLog(trialLog.slice(trialLog.indexOf('Tables in the database app: ')), warning);
}
