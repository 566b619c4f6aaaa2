import { Context, NotStarted } from './context';
import { Result } from './result';
import { Scenario } from './scenario';
import { Schedule } from './schedule';

type Tell = (line: string) => void;

/** Provides the namespaces in which scenarios run. */
export interface Place {
  /**
   * Creates the namespace for one attempt of a scenario.
   *
   * @param lane the index of the parallel worker, from 0; each worker runs one scenario at a time
   */
  enter(scenario: Scenario, attempt: number, lane: number, tell: Tell): Promise<Context>;
  /**
   * Deletes the scenario's namespace.
   *
   * @param failed whether the scenario failed, in which case its events and logs are saved first
   */
  leave(context: Context, failed: boolean): Promise<void>;
}

export interface RunnerOptions {
  /**
   * How many scenarios run in parallel.
   *
   * @default 1
   */
  readonly atOnce?: number;
  /**
   * Whether a scenario needs the whole cluster for itself.
   *
   * @default - true for scenarios with `alone: 'cluster'`
   */
  readonly everything?: (scenario: Scenario) => boolean;
  /**
   * Whether the run was interrupted, after which no further scenario starts.
   *
   * @default - never
   */
  readonly isAsked?: () => boolean;
  /**
   * No scenario starts after this time.
   *
   * @default - there is no limit
   */
  readonly until?: Date;
  /** Gets each result as soon as its scenario has ended, unless the run was interrupted. */
  readonly onResult?: (result: Result) => Promise<void>;
}

const TRIES = 2;

/**
 * Runs scenarios in parallel, each in its own namespace. A failed scenario does not stop the others.
 *
 * @returns the results in the order of the scenarios, without those that have not begun
 */
export async function runAll(
  scenarios: readonly Scenario[],
  place: Place,
  tell: Tell,
  options: RunnerOptions = {},
): Promise<Result[]> {
  const { atOnce = 1, everything, isAsked = () => false, until, onResult } = options;
  const isTimeUp = () => until !== undefined && new Date() > until;
  const schedule = new Schedule(scenarios, everything);
  const results = new Map<Scenario, Result>();
  let begun = 0;
  const width = Math.max(0, ...scenarios.map(({ name }) => name.length));
  const lane = async (number: number) => {
    for (let scenario = await schedule.next(); scenario; scenario = await schedule.next()) {
      const say = labelled(scenario, width, tell);
      if (!isAsked() && !isTimeUp()) {
        say(`[${++begun}/${scenarios.length}] ${scenario.description}`);
        const result = await runOne(scenario, place, number, say, isAsked);
        results.set(scenario, result);
        if (!isAsked()) await onResult?.(result);
      }
      schedule.ended(scenario);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, (_, number) => lane(number)));
  return scenarios.flatMap((scenario) => results.get(scenario) ?? []);
}

/** Prefixes each line with the scenario's name and the seconds since the scenario started. */
function labelled({ name }: Scenario, width: number, tell: Tell): Tell {
  const start = performance.now();
  return (line) =>
    tell(`${name.padEnd(width)} ${((performance.now() - start) / 1000).toFixed(0).padStart(4)} s  ${line}`);
}

/** Runs a scenario, and retries it once if its pods did not start. */
async function runOne(
  scenario: Scenario,
  place: Place,
  lane: number,
  tell: Tell,
  isAsked: () => boolean,
): Promise<Result> {
  for (let tries = 1; ; tries++) {
    const { error, ...rest } = await attempt(scenario, place, tries, lane, tell);
    if (error instanceof NotStarted && tries < TRIES && !isAsked()) {
      tell(`once more: ${error.message}`);
      continue;
    }
    tell(`${error ? `FAILED: ${error.message}` : 'passed'} after ${rest.seconds.toFixed(1)} s`);
    const { name, description, system } = scenario;
    return {
      scenario: name,
      description,
      passed: !error,
      tries,
      ...rest,
      ...(system && { system }),
      ...(error && { why: error.message }),
    };
  }
}

type Attempt = Pick<Result, 'seconds' | 'measured' | 'programs'> & { readonly error?: Error };

async function attempt(scenario: Scenario, place: Place, tries: number, lane: number, tell: Tell): Promise<Attempt> {
  const start = performance.now();
  const done = (
    error?: Error,
    { measured = [], programs }: Partial<Pick<Context, 'measured' | 'programs'>> = {},
  ): Attempt => ({
    error,
    measured,
    ...(scenario.system && { programs }),
    seconds: Math.round((performance.now() - start) / 100) / 10,
  });
  let context: Context;
  try {
    context = await place.enter(scenario, tries, lane, tell);
  } catch (error) {
    return done(new NotStarted((error as Error).message));
  }
  const result = await scenario.run(context).then(
    () => done(undefined, context),
    (error: Error) => done(error, context),
  );
  try {
    await place.leave(context, result.error !== undefined);
    return result;
  } catch (error) {
    return { ...result, error: result.error ?? (error as Error) };
  }
}
