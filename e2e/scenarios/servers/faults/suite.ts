import { DRIVERS } from './drivers';
import { faultsOf, whySkipped } from './faults';
import { longestPause } from './pause';
import { serverHash } from './server-hash';
import { Driver, Fault, TestBed } from './test-bed';
import * as thisCheckout from '../../../../src';
import { BUSYBOX } from '../../../../src/servers/private/definition/containers';
import { busybox } from '../../../harness/images/library';
import { faultsSection } from '../../../harness/ledger/ledger';
import { idOf } from '../../../harness/ledger/stale';
import { Ended } from '../../../harness/process/wait';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { nodeNames, uncordon } from '../../support/nodes';
import { rcloneImage } from '../../support/s3';

export interface SuiteOptions {
  /** Ids of drivers, with commas between them, or `all`. */
  readonly servers?: string;
  /** Names of faults, with commas between them; all when absent. */
  readonly faults?: string;
  /** Faults by their ids in the ledger, with commas between them. This replaces `servers` and `faults`. */
  readonly entries?: string;
  /** No fault begins after this time. */
  readonly until?: Date;
  /** The only group of nodes that is used, so that several runs can share a cluster. */
  readonly group?: number;
}

interface FaultOptions extends SuiteOptions {
  /** Whether each fault has an entry in the ledger. Otherwise, the scenario has one. */
  readonly isRecorded?: boolean;
}

/** One scenario for each chosen server. The faults share one StatefulSet, because starting a server takes longest. */
export function faultScenarios(options: SuiteOptions): Scenario[] {
  const drivers = options.servers === 'all' ? DRIVERS : named(DRIVERS, ({ id }) => id, options.servers);
  const offered = new Set(drivers.flatMap((driver) => faultsOf(driver)).map(({ name }) => name));
  const names = options.faults === undefined ? undefined : named([...offered], String, options.faults);
  const entries = options.entries?.split(',');
  const isEntry = (driver: Driver, name: string) =>
    entries?.includes(idOf({ section: faultsSection(driver.id), name })) ?? true;
  const scenarios = drivers.flatMap((driver) => {
    const chosen = applicableFaults(driver, names)
      .map(({ name }) => name)
      .filter((name) => isEntry(driver, name));
    return chosen.length === 0 ? [] : [faultScenario(driver, chosen, { ...options, isRecorded: true })];
  });
  if (scenarios.length === 0) throw new Error('none of these faults applies to one of these servers');
  return scenarios;
}

/** @param names the faults to run, in order; all faults if undefined */
export function faultScenario(driver: Driver, names?: readonly string[], options: FaultOptions = {}): Scenario {
  const faults = applicableFaults(driver, names);
  if (faults.length === 0) throw new Error(`none of these faults applies to ${driver.id}`);
  return {
    name: `faults-${driver.id}`,
    namespace: options.group === undefined ? undefined : `faults-${driver.id}-${options.group}`,
    description: `${driver.title} keeps its confirmed writes through ${faults.map(({ name }) => name).join(', ')}`,
    images: () => [
      ...driver.images(),
      ...faults.flatMap((fault) => fault.images?.(driver) ?? []),
      { ...busybox(), name: BUSYBOX },
      // With tls, restoreFrom needs rclone.
      ...(driver.hasBackups ? [rcloneImage()] : []),
    ],
    packages: driver.packages,
    ours: true,
    needsDnsCache: driver.needsDnsCache,
    run: (context) => runFaults(context, driver, faults, options),
  };
}

export function applicableFaults(driver: Driver, names?: readonly string[]): readonly Fault[] {
  return chosenFaults(driver, names).filter((fault) => whySkipped(driver, fault) === undefined);
}

/** Ignores the names of faults that this driver lacks, because they can belong to another of the chosen servers. */
function chosenFaults(driver: Driver, names?: readonly string[]): readonly Fault[] {
  if (names !== undefined) return names.flatMap((name) => faultsOf(driver).filter((fault) => fault.name === name));
  if (!driver.control) return faultsOf(driver);
  // A control has neither TLS nor backups, so most of the common faults mean nothing for it.
  const { losesWritesIn = [], faults: own = [] } = driver;
  return faultsOf(driver).filter((fault) => losesWritesIn.includes(fault.name) || own.includes(fault));
}

function named<T>(all: readonly T[], nameOf: (item: T) => string, names?: string): readonly T[] {
  return (
    names?.split(',').map((name) => {
      const found = all.find((item) => nameOf(item) === name);
      if (!found) throw new Error(`there is no "${name}"; choose from ${all.map(nameOf).join(', ')}`);
      return found;
    }) ?? all
  );
}

/** After a fault fails, the remaining faults continue with a new server, so that one run shows all failures. */
async function runFaults(
  context: Context,
  driver: Driver,
  faults: readonly Fault[],
  { isRecorded, until }: FaultOptions,
): Promise<void> {
  // The library reads each script once, so the pods get the scripts of this moment even if a file is edited during the run.
  const hash = serverHash(driver);
  const nodes = await nodeNames(context);
  const testBed = new TestBed(context, driver, nodes[0]);
  const { gitVersion: kubernetes } = await context.client.get('/version');
  const failures = new Map<string, string>();
  let [version, isReusable] = ['', false];
  for (const fault of faults) {
    if (until !== undefined && new Date() > until) {
      context.step(`the time is up, so ${fault.name} and the faults after it have not run`);
      break;
    }
    let start = new Date();
    const finish = async (passed: boolean, note?: string) => {
      const [seconds, writes] = [Math.round((Date.now() - start.getTime()) / 1000), testBed.writer.confirmed.size];
      const hasPause = passed && !fault.replacesServer;
      const pause = hasPause ? longestPause(testBed.writer.times, start.getTime(), testBed.releases) : undefined;
      context.step(
        `${fault.name}: ${passed ? 'passed' : 'failed'} after ${seconds} s, with ${writes} confirmed writes${pause === undefined ? '' : ` and a pause of ${pause} s`}`,
      );
      // A fault that creates its own server may leave one with other props, such as a server without TLS.
      isReusable = passed && !fault.fresh;
      if (!isRecorded) return;
      const date = start.toISOString();
      const result = { passed, note, writes, seconds, pause, version, kubernetes, date, hash };
      const exists = (name: string) => applicableFaults(driver, [name]).length > 0;
      await context.recorder?.add(faultsSection(driver.id), fault.name, result, exists);
    };
    if (!isReusable && !fault.fresh) {
      // Every further fault would wait as long for this server, so the run ends. The ledger must not keep the last pass.
      version = await startServer(testBed).catch(async (error: Error) => {
        if (!(error instanceof Ended)) await finish(false);
        throw error;
      });
      start = new Date();
    }
    const expectsLoss = driver.losesWritesIn?.includes(fault.name) ?? false;
    testBed.notes.clear();
    context.step(`${fault.name}: ${fault.title}`);
    try {
      await fault.run(testBed);
      await testBed.verify();
      version ||= await driver.version(testBed);
    } catch (error) {
      if (error instanceof Ended) throw error;
      const { message } = error as Error;
      const loss = /lacks \d+ of \d+ confirmed writes/.exec(message)?.[0];
      await finish(false, loss);
      if (expectsLoss && loss !== undefined) {
        context.step(`${fault.name}: a member ${loss}, as expected of this control`);
      } else {
        context.step(`${message}\n${await evidence(testBed)}`);
        failures.set(fault.name, message);
      }
      testBed.driver = driver;
      testBed.library = thisCheckout;
      for (const node of nodes) await uncordon(context, node);
      continue;
    }
    await finish(true, [...testBed.notes].join('; ') || undefined);
    if (expectsLoss) {
      failures.set(fault.name, 'this control should have lost writes, so the suite may no longer notice a loss');
    }
  }
  if (failures.size > 0) throw new Error(describeFailures(driver, failures));
}

/** Returns the version that the server reports. */
async function startServer(testBed: TestBed): Promise<string> {
  await testBed.create();
  await testBed.verify();
  await testBed.driver.whenFormed?.(testBed);
  return testBed.driver.version(testBed);
}

/** Repeats the reason for each failed fault, because the end of the output may be all that a CI system shows. */
function describeFailures(driver: Driver, failures: ReadonlyMap<string, string>): string {
  const reasons = [...failures].map(([fault, reason]) => `${fault}: ${reason}`);
  const names = [...failures.keys()].join();
  return [...reasons, `to repeat what has failed: --servers ${driver.id} --faults ${names}`].join('\n');
}

/** Lists the pods and the last lines of their logs, before the next fault replaces the pods. */
async function evidence({ context: { kubectl, namespace } }: TestBed): Promise<string> {
  const ask = (...args: string[]) =>
    kubectl.run([`--namespace=${namespace}`, ...args]).catch((error: Error) => `${error.message}\n`);
  const logs = await ask(
    'logs',
    '--selector=app!=client',
    '--all-containers',
    '--prefix',
    '--timestamps',
    '--ignore-errors',
    '--tail=30',
  );
  return (await ask('get', 'pods', '--output=wide')) + logs;
}
