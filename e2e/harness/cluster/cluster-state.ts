import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'fs';
import { dirname, join, resolve } from 'path';
import { ClusterVersion } from '../build/programs';

/** The process that owns a cluster. PIDs are reused, so its start time from /proc identifies it too. */
export interface Keeper {
  readonly pid: number;
  readonly startTime: string;
}

/** The details that other processes need to use a running cluster. */
export interface ClusterState {
  readonly keeper: Keeper;
  /** A process in the cluster's network namespace. */
  readonly insidePid: number;
  /** Path of the admin kubeconfig. It works only inside the cluster's network namespace. */
  readonly kubeconfig: string;
  readonly groups: readonly NodeGroup[];
  /** The requested Kubernetes minor version, which also selects the kubectl to use. */
  readonly version: ClusterVersion;
  readonly versions: ClusterVersions;
  /** How long the cluster took to become ready. */
  readonly seconds: number;
}

/** Nodes that one scenario uses exclusively. */
export interface NodeGroup {
  /** The value of `GROUP_LABEL` on the group's nodes. */
  readonly name: string;
  /** The containerd socket of each node. */
  readonly containerds: readonly string[];
}

export interface ClusterVersions {
  readonly kubernetes: string;
  readonly coreDns: string;
  readonly containerd: string;
  readonly crun: string;
  readonly kernel: string;
}

/** The state file is inside the checkout, so each checkout has its own cluster. */
const FILE = resolve(__dirname, '../../../.cache/cluster.json');
const STARTING = resolve(__dirname, '../../../.cache/cluster-starting.json');

/** The start time of a process in clock ticks since boot, or undefined if the process does not exist. */
export function startTime(pid: number): string | undefined {
  const file = join('/proc', `${pid}`, 'stat');
  // The command name in parentheses may contain spaces, so count the fields after it.
  return existsSync(file) ? readFileSync(file, 'utf8').split(') ')[1].split(' ')[19] : undefined;
}

/** The state of this checkout's cluster, or undefined if none is running. */
export function runningCluster(file = FILE): ClusterState | undefined {
  if (!existsSync(file)) return undefined;
  const state = JSON.parse(readFileSync(file, 'utf8')) as ClusterState;
  return startTime(state.keeper.pid) === state.keeper.startTime ? state : undefined;
}

export function writeState(state: ClusterState, file = FILE): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.new`, JSON.stringify(state, undefined, 2));
  renameSync(`${file}.new`, file);
}

/** Removes the state file if it belongs to the given keeper. The state of a cluster started later is kept. */
export function removeState({ pid, startTime: since }: Keeper, file = FILE): void {
  if (!existsSync(file)) return;
  const { keeper } = JSON.parse(readFileSync(file, 'utf8')) as ClusterState;
  if (keeper.pid === pid && keeper.startTime === since) rmSync(file, { force: true });
}

/** Identifies this process as the owner of a cluster. */
export function thisKeeper(): Keeper {
  return { pid: process.pid, startTime: startTime(process.pid)! };
}

/** The process that is currently starting a cluster for this checkout, if any. */
export function startingKeeper(file = STARTING): Keeper | undefined {
  if (!existsSync(file)) return undefined;
  const keeper = JSON.parse(readFileSync(file, 'utf8')) as Keeper;
  return startTime(keeper.pid) === keeper.startTime ? keeper : undefined;
}

/** Records that a cluster is starting. Pass undefined to clear the record once the start succeeded or failed. */
export function writeStarting(keeper: Keeper | undefined, file = STARTING): void {
  mkdirSync(dirname(file), { recursive: true });
  if (keeper) writeFileSync(file, JSON.stringify(keeper));
  else rmSync(file, { force: true });
}
