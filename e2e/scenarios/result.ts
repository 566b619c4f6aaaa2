/** A time that a scenario has measured. */
export interface Measured {
  readonly what: string;
  readonly seconds: number;
  /** What is promised. */
  readonly most?: number;
}

/** What has come of one scenario. */
export interface Result {
  readonly scenario: string;
  readonly description: string;
  readonly passed: boolean;
  /** Of the last try. */
  readonly seconds: number;
  /** 2 if the pods came up only the second time. */
  readonly tries: number;
  readonly measured: readonly Measured[];
  /** The real system that ran, with the versions of its programs, also before a failure. */
  readonly system?: string;
  readonly programs?: Readonly<Record<string, string>>;
  /** Why it failed. */
  readonly why?: string;
}

/** A run, as `--json` writes it. */
export interface Run {
  readonly date: string;
  /** Of the cluster's components. */
  readonly versions: Readonly<Record<string, string>>;
  /** Of each scenario. */
  readonly nodes: number;
  /** How many scenarios ran beside each other. */
  readonly atOnce?: number;
  readonly machine: { readonly node: string; readonly cpus: number };
  readonly seconds: number;
  /** Those that were not run, with the reason. */
  readonly left: readonly { readonly scenario: string; readonly why: string }[];
  readonly results: readonly Result[];
}

/** The results, one a line; the versions of the programs and what is wrong follow below. */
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

/** The last line. */
export function summary(results: readonly Result[]): string {
  const passed = results.filter((each) => each.passed).length;
  return `${passed} passed, ${results.length - passed} failed`;
}

/** Nothing that ran is a failure too. */
export function exitCode(results: readonly Result[]): number {
  return results.length > 0 && results.every(({ passed }) => passed) ? 0 : 1;
}

/** Exits with the code of a run, even if a scenario has left a timer or a connection open. */
export function exitWith(run: Promise<number>): void {
  run.then(
    (code) => process.exit(code),
    (error) => {
      console.error(`error: ${error.message}`);
      console.log('0 passed, 1 failed');
      process.exit(1);
    },
  );
}
