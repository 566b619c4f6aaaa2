// Lists every slow test with its entry in the ledger. This loads all scenarios, which takes some seconds.
import '../build/own-sources';
import { Entry, Ledger, PARTS_SECTION, SCENARIOS_SECTION, faultsSection } from './ledger';
import type { Kind, SlowTest } from './stale';
import { RECORDED_PARTS } from '../../../projenrc/test-parts';
import { SCENARIOS } from '../../scenarios/core';
import { DRIVERS } from '../../scenarios/servers/faults/drivers';
import { FaultRecord, isAsExpected } from '../../scenarios/servers/faults/records';
import { applicableFaults } from '../../scenarios/servers/faults/suite';
import type { Driver } from '../../scenarios/servers/faults/test-bed';

export function allSlowTests(ledger: Pick<Ledger, 'of'> = new Ledger()): SlowTest[] {
  return [
    ...testsOf('part', PARTS_SECTION, RECORDED_PARTS, ledger.of(PARTS_SECTION)),
    ...testsOf('scenario', SCENARIOS_SECTION, SCENARIOS, ledger.of(SCENARIOS_SECTION)),
    ...DRIVERS.flatMap((driver) => faultsOfServer(driver, ledger.of(faultsSection(driver.id)))),
  ];
}

function testsOf(
  kind: Kind,
  section: string,
  tests: ReadonlyArray<{ readonly name: string }>,
  entries: Readonly<Record<string, Entry>>,
): SlowTest[] {
  return tests.map(({ name }) => ({
    kind,
    section,
    name,
    last: entries[name],
    hasPassed: entries[name]?.passed === true,
  }));
}

function faultsOfServer(driver: Driver, records: Readonly<Record<string, FaultRecord>>): SlowTest[] {
  return testsOf('fault', faultsSection(driver.id), applicableFaults(driver), records).map((test) => ({
    ...test,
    hasPassed: isAsExpected(driver, test.name, records[test.name]),
  }));
}
