/** A time that a scenario has measured. */
export interface Measured {
  readonly what: string;
  readonly seconds: number;
  /** The limit in seconds, above which the scenario fails. */
  readonly most?: number;
}

/** The result of one scenario. */
export interface Result {
  readonly scenario: string;
  readonly description: string;
  readonly passed: boolean;
  /** The duration of the last attempt. */
  readonly seconds: number;
  /** 2 if the scenario was retried because its pods did not start. */
  readonly tries: number;
  readonly measured: readonly Measured[];
  /** The server that the scenario ran. This field and `programs` are also set if the scenario failed. */
  readonly system?: string;
  readonly programs?: Readonly<Record<string, string>>;
  /** The error message of a failed scenario. */
  readonly why?: string;
}

/** A run, as `--json` writes it. */
export interface Run {
  readonly date: string;
  /** The versions of the cluster's components. */
  readonly versions: Readonly<Record<string, string>>;
  /** The number of nodes that each scenario had. */
  readonly nodes: number;
  /** How many scenarios ran in parallel. */
  readonly atOnce?: number;
  readonly machine: { readonly node: string; readonly cpus: number };
  readonly seconds: number;
  /** The skipped scenarios, each with the reason. */
  readonly left: readonly { readonly scenario: string; readonly why: string }[];
  readonly results: readonly Result[];
}

/** One line for each result, followed by the versions of its programs and its error. */
export function report(results: readonly Result[]): string {
  const width = Math.max(...results.map(({ scenario }) => scenario.length));
  return results
    .flatMap(({ scenario, description, passed, seconds, tries, programs = {}, why }) => [
      `${passed ? 'passed' : 'FAILED'}  ${scenario.padEnd(width)}  ${seconds.toFixed(0).padStart(4)} s  ${description}${tries > 1 ? ' (second try)' : ''}`,
      ...Object.entries(programs).map(([program, version]) => `        with ${program} ${version}`),
      ...(why ? [`        ${why.replace(/\n/g, '\n        ')}`] : []),
    ])
    .join('\n');
}

/** The last line of a run's output. */
export function summary(results: readonly Result[]): string {
  const passed = results.filter((each) => each.passed).length;
  return `${passed} passed, ${results.length - passed} failed`;
}

/** A run without any scenario counts as a failure. */
export function exitCode(results: readonly Result[]): number {
  return results.length > 0 && results.every(({ passed }) => passed) ? 0 : 1;
}

/** Exits with the code of a run, even if a scenario has left a timer or a connection open. */
export function exitWith(run: Promise<number>): void {
  run.then(
    (code) => process.exit(code),
    (error) => {
      console.error(`error: ${error.message}`);
      process.exit(1);
    },
  );
}
