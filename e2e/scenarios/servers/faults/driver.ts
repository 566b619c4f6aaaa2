import { Chart } from 'cdk8s';
import { BackupProps, DataServerProps, StatefulServer } from '../../../../src';
import { Image } from '../../../harness/images/image';
import type { Library } from '../../../package/release/released-sources';

/** The props that the suite chooses. */
export interface TestBedProps extends Omit<DataServerProps, 'version'>, BackupProps {
  readonly replicas: number;
  /** Defaults to the version that the driver declares. */
  readonly version?: string;
}

export type TestedServer = Pick<StatefulServer, 'workload' | 'connect' | 'tlsNames'> &
  Partial<Pick<StatefulServer, 'restrictNetwork'>>;

/** Adapts one server to the fault suite. Use the alias `Driver` from test-bed.ts. */
export interface DriverOf<TestBed> {
  /** The server's name in `--servers`, which also names its section of the ledger. */
  readonly id: string;
  /** The heading of the server's column in the fault table. */
  readonly title: string;
  /** The file in docs/software whose commands are run. */
  readonly page: string;
  /** The name that the commands of `page` use for the server. Its Secrets are `<name>-password` and `<name>-tls`. */
  readonly name: string;
  /** The images to build. The client pod runs the first image, which needs a shell. */
  readonly images: () => readonly Image[];
  readonly packages?: ReadonlyMap<string, string>;
  /** Marks a control: a declaration that is known to fail. Controls are listed below the fault table. */
  readonly control?: boolean;
  /** The common faults in which a control must lose confirmed writes. The run fails if no write is lost. */
  readonly losesWritesIn?: readonly string[];
  /** Whether the faults run while the cluster's DNS caches its answers for 30 seconds. */
  readonly needsDnsCache?: boolean;
  readonly hasBackups?: boolean;
  /** Whether the class supports `backup.whenEmpty`. */
  readonly restoresItself?: boolean;
  /** Whether the members of a copy in another namespace start alone. Otherwise they wait. */
  readonly runsAloneInCopy?: boolean;
  /** The name of the administrator, if change-password.sh needs it. */
  readonly administrator?: string;
  /** A command that succeeds in a Job with the server's image, if that image has no shell. */
  readonly jobCommand?: string[];
  /** The number of members; three when absent. */
  readonly replicas?: number;
  /** Another password, for a server that rejects the quotes, backslash or space in the suite's password. */
  readonly password?: string;
  /** A shell script for the client, with the variables of `connect()`: writes numbers from `$FIRST` on, and prints each confirmed one on a line. */
  readonly writer: string;
  /** The TLS ports of every member, and the value for OpenSSL's `-starttls` if a connection starts unencrypted. */
  readonly tls: { readonly ports: readonly number[]; readonly protocol?: string };
  /** Patterns that the metrics of the first member must match. */
  readonly metrics: readonly RegExp[];
  /** A line that the first member logs in the middle of its first start. */
  readonly halfWay: RegExp;
  /** What a member logs while it waits for someone to run the steps `recover` of the server's page. */
  readonly asksForRecovery?: RegExp;
  /** Maps a fault to the seconds before it in which confirmed writes may be lost, as the server's page documents. */
  readonly mayLose?: Readonly<Record<string, number>>;
  /** Faults that do not apply, each with the reason. */
  readonly skip?: Readonly<Record<string, string>>;
  /** Faults that only this server has. A fault with the name of a common fault replaces the common one. */
  readonly faults?: readonly FaultOf<TestBed>[];
  /** An earlier patch release than the one that the driver declares, and the images that only it needs. */
  readonly earlierPatch?: { readonly version: string; readonly images: () => readonly Image[] };
  /** Settings that pass the synth, and with which the server does not start. */
  readonly refusedSettings?: Readonly<Record<string, string>>;
  /** For servers that wait for manual recovery from an older disk: the log message, and the variables for the steps. */
  readonly olderDisk?: {
    readonly asks: RegExp;
    values?(testBed: TestBed, ordinal: number): Readonly<Record<string, string>>;
  };
  /** Maps a fault to the manual steps or further assertions that follow it. */
  readonly after?: Readonly<Record<string, (testBed: TestBed, ordinal: number) => Promise<void>>>;

  /** @param library the exports of this checkout, or those of an earlier release */
  declare(chart: Chart, name: string, props: TestBedProps, library: Library): TestedServer;
  /** Reads the numbers that the writer has stored from one member. */
  read(testBed: TestBed, pod: string): Promise<readonly string[]>;
  /** The version that the running server reports. */
  version(testBed: TestBed): Promise<string>;
  /** Asserts that clients without the password or without TLS are refused. */
  refusesStrangers(testBed: TestBed): Promise<void>;
  /** Makes the running members discard the log that a stopped member would need to catch up. */
  discardLog(testBed: TestBed): Promise<void>;
  /** Fails unless a user of `addDatabase()` can log in to the database of the same name. Absent without that method. */
  logsIn?(testBed: TestBed, user: string, password: string): Promise<unknown>;
  /** Waits until a new server can lose a member, if that is later than when all members are ready. */
  whenFormed?(testBed: TestBed): Promise<void>;
  /** The ordinal of the primary or leader. Without this method, the first member counts as the leader. */
  leader?(testBed: TestBed): Promise<number>;
  /** Keeps a running replica from following, until its pod is replaced. */
  breakReplication?(testBed: TestBed, pod: string): Promise<void>;
  /** Runs after a member has lost its disk, if a person has to do more than `asksForRecovery` covers. */
  afterDiskLoss?(testBed: TestBed, ordinal: number): Promise<void>;
  /** Writes more data than the server has preallocated on its disk. The write is allowed to fail. */
  writeMuch?(testBed: TestBed): Promise<unknown>;
  /** Damages the log on a stopped member's volume with the zeros that a power failure can leave. */
  tearLog?(folder: string): void;
  /** Changes the number of members, for servers that need more than `testBed.apply({ replicas })`. */
  scale?(testBed: TestBed, replicas: number): Promise<void>;
}

/** A fault, which is one row of the fault table. */
export interface FaultOf<TestBed> {
  readonly name: string;
  /** What happens to the server. */
  readonly title: string;
  /** Whether the fault starts its own server. Other faults get a running server. */
  readonly fresh?: boolean;
  /** Whether the fault deletes and recreates the server. The pause in writes is then meaningless, and not recorded. */
  readonly replacesServer?: boolean;
  /** Images that only this fault needs. */
  images?(driver: DriverOf<TestBed>): readonly Image[];
  /** Whether the driver supports this fault. Without this method, every driver does. */
  appliesTo?(driver: DriverOf<TestBed>): boolean;
  /** Afterwards the suite asserts that all members are ready and have every confirmed write. */
  run(testBed: TestBed): Promise<void>;
}

/** A writer script that runs a command every second. The command must write `$n`, and fail without a confirmation. */
export function everySecond(command: string): string {
  return `n=$FIRST; while :; do n=$((n + 1)); if { ${command}; } >&2; then echo "$n"; fi; sleep 1; done`;
}
