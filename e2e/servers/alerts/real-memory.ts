// A Redis or Valkey that fills up to its maxmemory, and its exporter, as plain processes on loopback.
import { match } from 'assert';
import { join } from 'path';
import { AlertCase, HEALTHY, redisWith, warning } from './cases';
import { LIMIT, heldFor20Minutes, scrape } from './scrapes';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { goBinary } from '../../harness/build/go-binary';
import { REDIS_EXPORTER } from '../../harness/build/programs';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const VERSIONS = { redis: '8.8.0', valkey: '9.1.0' };
const MEBIBYTES = 32;

export interface FullServer {
  readonly engine: keyof typeof VERSIONS;
  readonly policy: string;
  readonly keysExpire: boolean;
  /** Whether the full server refuses writes, so that the alert must fire. */
  readonly refuses: boolean;
  /** The value of `maxmemory`, if it is not the size to which the test fills the server. */
  readonly maxmemory?: string;
}

export const FULL_SERVERS: Readonly<Record<string, FullServer>> = {
  'Redis that evicts nothing': { engine: 'redis', policy: 'noeviction', keysExpire: true, refuses: true },
  'Valkey that evicts nothing': { engine: 'valkey', policy: 'noeviction', keysExpire: false, refuses: true },
  'Redis that evicts any key': { engine: 'redis', policy: 'allkeys-lru', keysExpire: false, refuses: false },
  'Redis that evicts keys with an expiry, and has only those': {
    engine: 'redis',
    policy: 'volatile-lru',
    keysExpire: true,
    refuses: false,
  },
  'Redis that evicts keys with an expiry, and has none': {
    engine: 'redis',
    policy: 'volatile-lru',
    keysExpire: false,
    refuses: true,
  },
  'Redis without maxmemory': {
    engine: 'redis',
    policy: 'noeviction',
    keysExpire: false,
    refuses: false,
    maxmemory: '0',
  },
};

/** Four scrapes, each held for 20 minutes: at 75 % of maxmemory, at 90 %, when the server is full, and when it is empty. */
export async function realFullMemory(run: Run, server: FullServer): Promise<Omit<AlertCase, 'description'>> {
  const { engine, policy, keysExpire, refuses, maxmemory = `${MEBIBYTES}mb` } = server;
  const bin = join(condaPackages(`${engine}-server=${VERSIONS[engine]}`), 'bin');
  const [port, exporterPort] = [await freePort(), await freePort()];
  const ask = (...args: string[]) => runTool(join(bin, `${engine}-cli`), '-p', `${port}`, ...args);
  const settings = {
    'bind': '127.0.0.1',
    port,
    'dir': run.folder.path,
    'save': '',
    maxmemory,
    'maxmemory-policy': policy,
  };
  const options = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  run.processes.start(engine, join(bin, `${engine}-server`), options);
  run.processes.start('redis-exporter', goBinary(REDIS_EXPORTER), [
    `--redis.addr=127.0.0.1:${port}`,
    `--web.listen-address=127.0.0.1:${exporterPort}`,
  ]);
  await waitFor('the server', LIMIT, () => ask('ping').includes('PONG'), 250);

  let batches = 0;
  /** Writes about 2 % of maxmemory. */
  const write = () => {
    const set = `redis.call('set', ARGV[1] .. ':' .. n, string.rep('x', 2000)${keysExpire ? ", 'ex', 3600" : ''})`;
    return ask('eval', `for n = 1, 300 do ${set} end return 'written'`, '0', `${batches++}`);
  };
  const usedPercent = () => (100 * Number(/used_memory:(\d+)/.exec(ask('info', 'memory'))![1])) / (MEBIBYTES * 2 ** 20);
  const scrapeAt = (percent: number) => {
    while (usedPercent() < percent) match(write(), /^written/);
    return scrape(exporterPort);
  };
  const scrapes = [await scrapeAt(75), await scrapeAt(90)];
  for (let more = 0; more < 15; more++) write();
  match(write(), refuses ? /^OOM/ : /^written/);
  scrapes.push(await scrape(exporterPort));
  ask('flushall', 'sync');
  scrapes.push(await scrape(exporterPort));

  const firing = refuses ? [warning('ServerMemoryNearlyFull')] : [];
  return {
    // A declared policy that evicts any key would leave the rule out, and its query would not be tested.
    declare: redisWith({ maxmemory, 'maxmemory-policy': '${POLICY}' }),
    series: { ...HEALTHY, ...heldFor20Minutes(scrapes) },
    firing: { '19m': [], '24m': [], '26m': firing, '59m': firing, '61m': [] },
  };
}
