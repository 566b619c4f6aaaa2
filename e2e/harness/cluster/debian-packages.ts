import { spawnSync } from 'child_process';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'fs';
import { startTime } from './cluster-state';
import { stillWorking } from '../process/still-working';

/** Timeout of apt-get in seconds, allowing for a busy mirror. */
const LIMIT = 1200;
/** Debian packages run this script before they start a service. Exit code 101 forbids the start. */
const POLICY = '/usr/sbin/policy-rc.d';
const OURS = '# Of cdk8s-stateful, for as long as this process of it installs packages:';
/** Wait for the lock of another apt process, and retry downloads from a busy mirror. */
const PATIENCE = ['-o', 'DPkg::Lock::Timeout=300', '-o', 'Acquire::Retries=3'];

/** Installs Debian packages without starting their services. */
export function installPackages(names: readonly string[]): void {
  // Always remove a policy left by a killed run, or no package on this machine could start its service again.
  takeBackPolicy();
  if (names.length === 0) return;
  console.log(`installing ${names.join(', ')}`);
  const work = stillWorking(`installing ${names.join(', ')}`);
  try {
    writePolicy();
    aptGet('update', '-qq');
    aptGet('install', '-y', '--no-install-recommends', ...names);
  } finally {
    work.stop();
    takeBackPolicy(POLICY, process.pid);
  }
}

/** Writes a policy-rc.d that keeps packages from starting services, and backs up the existing one. */
export function writePolicy(policy = POLICY): void {
  if (existsSync(policy) && !readFileSync(policy, 'utf8').includes(OURS)) renameSync(policy, kept(policy));
  writeFileSync(policy, `#!/bin/sh\n${OURS} ${process.pid} ${startTime(process.pid)}\nexit 101\n`, { mode: 0o755 });
}

/**
 * Removes our policy-rc.d and restores the original, if the process that wrote it is no longer running.
 *
 * @param pid a running process whose policy is removed as well
 */
export function takeBackPolicy(policy = POLICY, pid?: number): void {
  if (!existsSync(policy)) return;
  const [, owner, since] = new RegExp(`${OURS} (\\d+) (\\d+)`).exec(readFileSync(policy, 'utf8')) ?? [];
  if (owner === undefined || (startTime(Number(owner)) === since && Number(owner) !== pid)) return;
  rmSync(policy, { force: true });
  if (existsSync(kept(policy))) renameSync(kept(policy), policy);
}

function kept(policy: string): string {
  return `${policy}.before-cdk8s-stateful`;
}

function aptGet(...args: readonly string[]): void {
  const { status, stdout, stderr, error } = spawnSync('apt-get', [...PATIENCE, ...args], {
    encoding: 'utf8',
    timeout: LIMIT * 1000,
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
  if (error || status !== 0) {
    throw new Error(`apt-get ${args.join(' ')} failed: ${error?.message ?? `${stdout}${stderr}`}`);
  }
}
