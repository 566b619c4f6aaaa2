// Runs `rehearse --hard` on a real server, and records what it has reported.
import { availableParallelism, loadavg } from 'os';
import { Stage } from './stage';
import type { Report } from '../../../../src/rehearse/report/report';
import { REHEARSALS_SECTION } from '../../../harness/ledger/ledger';
import type { RecordedRun } from '../../../harness/tables/rehearsals-table';

export interface Words {
  readonly write: string;
  readonly read: string;
  /** The Secrets that the server needs, each with its keys. */
  readonly secrets?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export function wordOptions(stage: Stage, { write, read, secrets = {} }: Words): string[] {
  const files = Object.entries(secrets).map(([name, stringData]) =>
    stage.write(`${name}.json`, JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData })),
  );
  return [`--write=${write}`, `--read=${read}`, ...files.map((file) => `--with=${file}`)];
}

/** The options that make a pass prove less. */
export function tolerances(args: readonly string[]): string[] {
  return args.filter((arg) => /^--(skip|allow-lost-writes)/.test(arg));
}

/** The rehearsals of one scenario. In a recorded run, they replace its reports in the ledger, whatever their results are. */
export class HardRuns {
  private readonly runs: RecordedRun[] = [];

  public constructor(
    private readonly stage: Stage,
    private readonly id: string,
    private readonly title: string,
  ) {}

  public async run(args: readonly string[], line?: string): Promise<Report> {
    const start = performance.now();
    const report = await this.stage.report([0, 1], [...args, '--hard'], line);
    const { result, steps, failure, notChecked } = report;
    this.runs.push({
      date: new Date().toISOString(),
      cpus: availableParallelism(),
      load: Math.round(loadavg()[1]),
      seconds: Math.round((performance.now() - start) / 1000),
      options: tolerances(args),
      result,
      notChecked,
      steps,
      failure: failure && { step: failure.step, object: failure.object, message: failure.message },
    });
    await this.stage.context.recorder?.add(REHEARSALS_SECTION, this.id, { title: this.title, runs: this.runs });
    return report;
  }
}
