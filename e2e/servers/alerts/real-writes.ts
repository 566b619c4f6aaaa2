// A Redis whose writes to its disk fail for a while, and its exporter, as plain processes on loopback.
import { join } from 'path';
import { AlertCase, HEALTHY, redisWith } from './cases';
import { LIMIT, heldFor20Minutes, scrape } from './scrapes';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { REDIS_EXPORTER } from '../../harness/build/programs';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

/** For each file that Redis writes, the settings with which a failed write leaves the server running. */
export const FAILING_FILES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  log: { appendfsync: 'everysec', save: '' },
  snapshot: { save: '1 1' },
};

/** Three scrapes, each held for 20 minutes: while writes succeed, while they are refused, and after that. */
export async function realFailedWrites(run: Run, file: string): Promise<Omit<AlertCase, 'description'>> {
  const bin = join(condaPackages('redis-server=8.8.0'), 'bin');
  const [port, exporterPort] = [await freePort(), await freePort()];
  const ask = (...args: string[]) => runTool(join(bin, 'redis-cli'), '-p', `${port}`, ...args);
  // The log is off where only the snapshot is to fail.
  const settings = { ...FAILING_FILES[file], appendonly: file === 'log' ? 'yes' : 'no', port, dir: run.folder.path };
  const options = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  // A write beyond the limit for the size of files returns an error, unless its signal ends the process.
  const server = ['--ignore-signal=XFSZ', join(bin, 'redis-server'), '--bind', '127.0.0.1', ...options];
  run.processes.start('redis', 'env', server);
  run.processes.start('redis-exporter', goBinary(REDIS_EXPORTER), [
    `--redis.addr=127.0.0.1:${port}`,
    `--web.listen-address=127.0.0.1:${exporterPort}`,
  ]);
  const pid = await waitFor('Redis', LIMIT, () => /process_id:(\d+)/.exec(ask('info', 'server'))?.[1], 250);

  const scrapeWhen = async (limit: string, answer: RegExp) => {
    runTool('prlimit', `--pid=${pid}`, `--fsize=${limit}:`);
    await waitFor(`a write to be answered with ${answer}`, LIMIT, () => answer.test(ask('incr', 'number')), 250);
    return scrape(exporterPort);
  };
  const scrapes = [
    await scrapeWhen('unlimited', /^\d/),
    await scrapeWhen('0', /^MISCONF/),
    await scrapeWhen('unlimited', /^\d/),
  ];
  const failing = { alertname: 'ServerWritesFailing', severity: 'critical', pod: 'db-0' };
  return {
    declare: redisWith(FAILING_FILES[file]),
    series: { ...HEALTHY, ...heldFor20Minutes(scrapes) },
    firing: { '19m': [], '24m': [], '26m': [failing], '41m': [] },
  };
}
