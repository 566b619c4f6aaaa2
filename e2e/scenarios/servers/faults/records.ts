import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { waitFor } from '../../../harness/process/wait';

const FOLDER = resolve(__dirname, '../../../../docs/measured/servers');
/** How long to wait for other runs, each of which renders all servers once while it has the lock. */
const LOCK_SECONDS = 300;

/** The last run of one fault with one server. */
export interface FaultRecord {
  readonly passed: boolean;
  /** A remark for the fault table, such as the manual steps that were needed or the reason for a failure. */
  readonly note?: string;
  /** The number of confirmed writes that the suite checked on every member. */
  readonly writes: number;
  readonly seconds: number;
  /** The longest wait for a confirmed write, in seconds. */
  readonly pause?: number;
  readonly version: string;
  readonly kubernetes: string;
  readonly date: string;
  /** The `serverHash()` of the tested scripts and pod templates. A result without a hash counts as out of date. */
  readonly hash?: string;
}

/** The results in docs/measured/servers, one file for each server. */
export class FaultRecords {
  public constructor(private readonly folder: string = FOLDER) {}

  /** The results of one server, by the name of the fault. */
  public of(server: string): Record<string, FaultRecord> {
    const file = this.fileOf(server);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  }

  /**
   * Stores a result. Several processes may record at once, so they take turns.
   *
   * @param updatePage runs before another process can change a record
   * @param exists whether the suite still has a fault. The results of the others are dropped.
   */
  public async add(
    server: string,
    fault: string,
    result: FaultRecord,
    updatePage: () => void,
    exists: (fault: string) => boolean = () => true,
  ): Promise<void> {
    const lock = join(this.folder, '.lock');
    mkdirSync(this.folder, { recursive: true });
    // Only one process can create a folder; for the others this throws, and they try again.
    await waitFor(`another run to release ${lock}; remove it if there is none`, LOCK_SECONDS, () => {
      mkdirSync(lock);
      return true;
    });
    try {
      const kept = Object.entries(this.of(server)).filter(([name]) => exists(name));
      const records = { ...Object.fromEntries(kept), [fault]: result };
      writeFileSync(this.fileOf(server), `${JSON.stringify(records, undefined, 2)}\n`);
      updatePage();
    } finally {
      rmdirSync(lock);
    }
  }

  private fileOf(server: string): string {
    return join(this.folder, `${server}.json`);
  }
}
