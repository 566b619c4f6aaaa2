// Servers that meet only some of the faults.
import { faultsOf } from '../faults';
import type { Driver } from '../test-bed';

/** The faults in which a pod gets a new address, or in which a member starts while it cannot resolve another. */
export const FAULTS_WITH_DNS_CACHE: readonly string[] = ['empty-first', 'kill-all', 'update', 'restore'];

/** @param reason why the other faults are skipped */
export function withOnlyFaults(driver: Driver, names: readonly string[], reason: string): Driver {
  const others = faultsOf(driver).filter(({ name }) => !names.includes(name));
  return { ...driver, skip: { ...Object.fromEntries(others.map(({ name }) => [name, reason])), ...driver.skip } };
}

/** The same server in a cluster whose DNS caches every answer for 30 seconds, as that of many managed clusters does. */
export function withDnsCache(driver: Driver): Driver {
  return {
    ...withOnlyFaults(driver, FAULTS_WITH_DNS_CACHE, 'the fault runs only without a DNS cache'),
    id: `${driver.id}-cached`,
    needsDnsCache: true,
  };
}
