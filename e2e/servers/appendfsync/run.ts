// Measures with redis-benchmark how much slower `appendfsync always` is than `everysec`. The data goes into the
// temporary folder, so set TMPDIR to measure another disk.
import { strictEqual } from 'assert';
import { join } from 'path';
import { median } from '../../../bench/median';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { slowTest } from '../../harness/slow-test';
import { VERSIONS } from '../../scenarios/servers/redis/images';

/** The server syncs once for all commands that have arrived together, so the cost depends on the number of clients. */
const LOADS = [
  { clients: 1, requests: 5000 },
  { clients: 50, requests: 50_000 },
];
const VALUE_BYTES = 100;
/** The two settings take turns, so that a change of the machine's load hits both. */
const ROUNDS = 5;

type Load = (typeof LOADS)[number];
type Tool = (program: string, ...args: string[]) => string;

/** Starts a server that listens only on a Unix socket, and returns a function that runs a client program against it. */
async function startServer(run: Run): Promise<Tool> {
  const bin = join(condaPackages(`redis-server=${VERSIONS.redis}`), 'bin');
  const socket = run.folder.file('redis.sock');
  const settings = {
    'port': '0',
    'unixsocket': socket,
    'dir': run.folder.path,
    'appendonly': 'yes',
    'save': '',
    // A rewrite would hit only one of the two settings.
    'auto-aof-rewrite-percentage': '0',
  };
  const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);
  run.processes.start('redis', join(bin, 'redis-server'), args);
  const tool: Tool = (program, ...rest) => runTool(join(bin, program), '-s', socket, ...rest).trim();
  await waitFor('Redis to answer', 60, () => tool('redis-cli', 'ping') === 'PONG');
  return tool;
}

function writesPerSecond(tool: Tool, appendfsync: string, { clients, requests }: Load): number {
  strictEqual(tool('redis-cli', 'config', 'set', 'appendfsync', appendfsync), 'OK');
  const table = tool('redis-benchmark', ...`-t set -c ${clients} -n ${requests} -d ${VALUE_BYTES} --csv`.split(' '));
  return Number(/^"SET","([\d.]+)"/m.exec(table)![1]);
}

function compare(tool: Tool, load: Load): string {
  const rounds = Array.from({ length: ROUNDS }, () => ({
    everysec: writesPerSecond(tool, 'everysec', load),
    always: writesPerSecond(tool, 'always', load),
  }));
  const ratios = rounds.map(({ everysec, always }) => everysec / always);
  const rate = (setting: 'everysec' | 'always') => Math.round(median(rounds.map((round) => round[setting])));
  const range = [Math.min(...ratios), Math.max(...ratios)].map((ratio) => ratio.toFixed(1)).join(' to ');
  return `-c ${load.clients}: everysec is ${median(ratios).toFixed(1)} times as fast as always (${range}); ${rate('everysec')} and ${rate('always')} writes a second`;
}

slowTest('redis-benchmark measures appendfsync always against everysec', async (run) => {
  const tool = await startServer(run);
  console.log(`Redis ${VERSIONS.redis}, SET of ${VALUE_BYTES} bytes, the median of ${ROUNDS} rounds`);
  for (const load of LOADS) console.log(compare(tool, load));
});
