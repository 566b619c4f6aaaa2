import { existsSync, readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { CGROUPS } from '../../../harness/cluster/namespaces';

/** The unit of the times in /proc, which Linux fixes on all common architectures. */
const TICKS_PER_SECOND = 100;
const NANOSECONDS_PER_SECOND = 1e9;
const SERVER_PROGRAM = /^(redis-server|valkey-server|postgres|mysqld)$/;

/** The CPU time that the containers of a pod have used so far, in seconds. */
export interface ProcessorTime {
  /** When it was read, in seconds. */
  readonly at: number;
  readonly total: number;
  /** The CPU time of each running server process by PID, without that of its children. */
  readonly servers: ReadonlyMap<string, number>;
}

/** Shares of one core, in percent. */
export interface Load {
  readonly server: number;
  readonly helpers: number;
}

/**
 * Reads the CPU time from the containers' cgroups, which needs no process inside them. It works only on our own
 * cluster.
 */
export function processorTime(containerIds: readonly string[]): ProcessorTime {
  const groups = containerIds.map(cgroupOf);
  const read = (file: string) => groups.flatMap((group) => readFileSync(join(group, file), 'utf8').trim().split('\n'));
  return {
    at: performance.now() / 1000,
    total: read('cpuacct.usage').reduce((sum, usage) => sum + Number(usage) / NANOSECONDS_PER_SECOND, 0),
    servers: new Map(read('cgroup.procs').flatMap(serverTime)),
  };
}

/** Only processes that ran all the time count as the server. So the process that Postgres starts for a probe counts as part of the probe. */
export function loadBetween(before: ProcessorTime, after: ProcessorTime): Load {
  const server = [...after.servers].reduce((sum, [pid, time]) => sum + time - (before.servers.get(pid) ?? time), 0);
  const percent = (seconds: number) => (100 * seconds) / (after.at - before.at);
  return { server: percent(server), helpers: percent(after.total - before.total - server) };
}

function cgroupOf(containerId: string): string {
  const controller = join(CGROUPS, 'cpuacct');
  const group = readdirSync(controller)
    .map((cluster) => join(controller, cluster, 'k8s.io', containerId))
    .find(existsSync);
  if (group === undefined) throw new Error(`container ${containerId} has no cgroup, so it does not run`);
  return group;
}

/**
 * The CPU time of a server process. The result is empty for any other program, and for a process that has just exited.
 */
function serverTime(pid: string): Array<[string, number]> {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return [];
  }
  const [, program, rest] = /\((.*)\) (.*)/.exec(stat)!;
  const [user, system] = rest.split(' ').slice(11, 13).map(Number);
  return SERVER_PROGRAM.test(program) ? [[pid, (user + system) / TICKS_PER_SECOND]] : [];
}
