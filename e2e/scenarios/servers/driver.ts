import { Chart } from 'cdk8s';
import { BackupProps, DataServerProps, StatefulServer } from '../../../src';
import { Image } from '../../images/image';
import type { Library } from '../../release/server-declarations';

/** The props that the suite chooses. */
export interface TrialProps extends Omit<DataServerProps, 'version'>, BackupProps {
  readonly replicas: number;
  /** That of the driver when absent. */
  readonly version?: string;
}

export type TestedServer = Pick<StatefulServer, 'workload' | 'connect' | 'tlsNames'>;

/** What the fault suite must know of a server. Use it as `Driver` of trial.ts. */
export interface DriverOf<Trial> {
  /** For `--servers`, and the name of its file of results. */
  readonly id: string;
  /** Its column in the table. */
  readonly title: string;
  /** The file in docs/software whose commands are run. */
  readonly page: string;
  /** The name of the server on that page. The Secrets are `<name>-password` and `<name>-tls`. */
  readonly name: string;
  /** The client runs the first one, which needs a shell. */
  readonly images: () => readonly Image[];
  readonly packages?: ReadonlyMap<string, string>;
  /** Set for a declaration that is known to fail. It is listed below the table. */
  readonly control?: boolean;
  /** Common faults in which a control loses confirmed writes. A run of it fails if it keeps them. */
  readonly losesWritesIn?: readonly string[];
  readonly hasBackups?: boolean;
  /** The number of members; three when absent. */
  readonly replicas?: number;
  /** For a server that refuses the suite's password, which has quotes, a backslash and a space. */
  readonly password?: string;
  /** A shell script for the client, with the variables of `connect()`: writes numbers from `$FIRST` on, and prints each confirmed one on a line. */
  readonly writer: string;
  /** Where every member speaks TLS, and the value of OpenSSL's `-starttls` if something else comes first. */
  readonly tls: { readonly ports: readonly number[]; readonly protocol?: string };
  /** Lines of the first member's metrics. */
  readonly metrics: readonly RegExp[];
  /** A line that the first member logs in the middle of its first start. */
  readonly halfWay: RegExp;
  /** What the first member logs if it waits for the page's steps `recover`. */
  readonly asksForRecovery?: RegExp;
  /** By fault: for how many seconds before it confirmed writes may be lost, as the page says. */
  readonly mayLose?: Readonly<Record<string, number>>;
  /** Faults that do not apply, each with the reason. */
  readonly skip?: Readonly<Record<string, string>>;
  /** Faults of this server alone. One with the name of a common fault replaces it. */
  readonly faults?: readonly FaultOf<Trial>[];
  /** An earlier patch release than the one that the driver declares, and the images that only it needs. */
  readonly earlierPatch?: { readonly version: string; readonly images: () => readonly Image[] };
  /** Settings that pass the synth, and with which the server does not start. */
  readonly refusedSettings?: Readonly<Record<string, string>>;
  /** Set if a member with an older disk waits for a person: what it logs, and the values for the steps of the page. */
  readonly olderDisk?: {
    readonly asks: RegExp;
    values?(trial: Trial, ordinal: number): Readonly<Record<string, string>>;
  };
  /** By fault: what a person does afterwards, by the steps of the page, or what else the fault must assert. */
  readonly after?: Readonly<Record<string, (trial: Trial, ordinal: number) => Promise<void>>>;

  /** @param library this checkout, or a release */
  declare(chart: Chart, name: string, props: TrialProps, library: Library): TestedServer;
  /** The numbers that one member has. */
  read(trial: Trial, pod: string): Promise<readonly string[]>;
  /** As the server itself tells it. */
  version(trial: Trial): Promise<string>;
  /** Asserts that clients without the password or without TLS are refused. */
  refusesStrangers(trial: Trial): Promise<void>;
  /** Makes the members discard the log that one which is away would need. */
  discardLog(trial: Trial): Promise<void>;
  /** Waits until a new server can lose a member, if that is later than when all members are ready. */
  whenFormed?(trial: Trial): Promise<void>;
  /** The ordinal of the primary or leader; the lowest one when absent. */
  leader?(trial: Trial): Promise<number>;
  /** Keeps a running replica from following, until its pod is replaced. */
  breakReplication?(trial: Trial, pod: string): Promise<void>;
  /** Runs after a member has lost its disk, if a person has to do more than `asksForRecovery` covers. */
  afterDiskLoss?(trial: Trial, ordinal: number): Promise<void>;
  /** Writes more than the server has reserved on its disk. It may fail. */
  writeMuch?(trial: Trial): Promise<unknown>;
  /** Gives the log in the folder of a stopped member the zeros that a power cut can leave. */
  tearLog?(folder: string): void;
  /** Changes the size, if that takes more than `trial.apply({ replicas })`. */
  scale?(trial: Trial, replicas: number): Promise<void>;
}

/** A row of the table. */
export interface FaultOf<Trial> {
  readonly name: string;
  /** What happens to the server. */
  readonly title: string;
  /** Set if it starts a server of its own. Others get one that runs. */
  readonly fresh?: boolean;
  /** Set if it deletes the server and makes another, so that the time without writes says nothing about the server. */
  readonly replacesServer?: boolean;
  /** Images that only this fault needs. */
  images?(driver: DriverOf<Trial>): readonly Image[];
  /** Whether the driver has what the fault needs; it has when absent. */
  appliesTo?(driver: DriverOf<Trial>): boolean;
  /** Afterwards the suite asserts that all members are ready and have every confirmed write. */
  run(trial: Trial): Promise<void>;
}

/** A writer that runs one command a second, which writes `$n` and fails unless that is confirmed. */
export function everySecond(command: string): string {
  return `n=$FIRST; while :; do n=$((n + 1)); if { ${command}; } >&2; then echo "$n"; fi; sleep 1; done`;
}
