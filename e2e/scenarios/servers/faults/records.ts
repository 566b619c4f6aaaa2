import { serverHash } from './server-hash';
import type { Driver } from './test-bed';
import type { Entry } from '../../../harness/ledger/ledger';

/** The last run of one fault with one server, as the ledger has it. */
export interface FaultRecord extends Entry {
  /** A remark for the fault table, such as the manual steps that were needed or the reason for a failure. */
  readonly note?: string;
  /** The number of confirmed writes that the suite checked on every member. */
  readonly writes: number;
  /** The longest wait for a confirmed write, in seconds. */
  readonly pause?: number;
  /** The version that the server has reported. */
  readonly version: string;
  readonly kubernetes: string;
  /** The `serverHash()` of the tested objects. A result without a hash counts as out of date. */
  readonly hash?: string;
}

/** Whether a fault has had the expected result with the current objects of the server. */
export function isAsExpected(
  driver: Driver,
  fault: string,
  record: Pick<FaultRecord, 'passed' | 'note' | 'hash'> | undefined,
): boolean {
  if (record?.hash !== serverHash(driver)) return false;
  // A control must lose writes, and a failed run has a note only if it has lost some.
  return driver.losesWritesIn?.includes(fault) ? !record.passed && record.note !== undefined : record.passed;
}
