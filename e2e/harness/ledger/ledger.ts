import { existsSync, mkdirSync, readFileSync, renameSync, rmdirSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { waitFor } from '../process/wait';

const FOLDER = resolve(__dirname, '../../../docs/measured/ledger');
const LOCK_SECONDS = 30;

export const PARTS_SECTION = 'parts';
export const SCENARIOS_SECTION = 'scenarios';
/** What the scenarios of `rehearse --hard` have reported. */
export const REHEARSALS_SECTION = 'rehearsals';

export function faultsSection(server: string): string {
  return `faults-${server}`;
}

/** What has been tested. The oldest entries lack both fields. */
export interface Tested {
  /** The version of this package. */
  readonly release?: string;
  readonly commit?: string;
}

/** The last run of a part, a scenario, or a fault with one server. */
export interface Entry extends Tested {
  readonly passed: boolean;
  /** When the run began, in ISO 8601. */
  readonly date: string;
  readonly seconds: number;
}

/** The record of the slow tests in docs/measured/ledger, with one file for each section. Only runs write it. */
export class Ledger {
  public constructor(private readonly folder: string = FOLDER) {}

  /** The entries of a section, by their names. */
  public of<T extends Tested = Entry>(section: string): Record<string, T> {
    const file = this.fileOf(section);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  }

  /**
   * Stores an entry. Several processes may record at once, so they take turns.
   *
   * @param exists whether a test of that name still exists. The entries of the others are dropped.
   */
  public async add(
    section: string,
    name: string,
    entry: Tested,
    exists: (name: string) => boolean = () => true,
  ): Promise<void> {
    const lock = join(this.folder, '.lock');
    mkdirSync(this.folder, { recursive: true });
    // Only one process can create a folder; for the others this throws, and they try again.
    await waitFor(`another run to release ${lock}; remove it if there is none`, LOCK_SECONDS, () => {
      mkdirSync(lock);
      return true;
    });
    try {
      const kept = Object.entries(this.of(section)).filter(([other]) => exists(other));
      const file = this.fileOf(section);
      // Readers take no lock, so they must never see half a file.
      writeFileSync(`${file}.new`, `${JSON.stringify({ ...Object.fromEntries(kept), [name]: entry }, undefined, 2)}\n`);
      renameSync(`${file}.new`, file);
    } finally {
      rmdirSync(lock);
    }
  }

  private fileOf(section: string): string {
    return join(this.folder, `${section}.json`);
  }
}
