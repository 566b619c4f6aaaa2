/**
 * Walks the scenarios with the real library and without a cluster, which finds those that no longer match the library.
 *
 *   --only WORDS   the scenarios that have one of these words in their names
 *   --core, --others   the scenarios that plain `npm run test:e2e` runs, or the rest
 *   --file FILE    the scenarios that this file exports as SCENARIOS, instead of ours
 */
import '../../harness/build/own-sources';
import { createRequire } from 'module';
import { resolve } from 'path';
import { parseArgs } from 'util';
import { DryRun } from './walk';
import { SCENARIOS } from '../core';
import { choose } from '../runner/choice';
import { exitWith } from '../runner/result';
import type { Scenario } from '../runner/scenario';
import { FROM_LAST_RELEASE } from '../servers/faults/from-release';
import { faultScenarios } from '../servers/faults/suite';

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
    core: { type: 'boolean' },
    others: { type: 'boolean' },
    file: { type: 'string' },
  },
});

/** The upgrade from the last release is the one fault whose program changes with every release. */
function ourScenarios(): Scenario[] {
  const upgrades = faultScenarios({ servers: 'all', faults: FROM_LAST_RELEASE.name });
  return [...SCENARIOS, ...upgrades.map((scenario) => ({ ...scenario, slow: true }))];
}

function chosenScenarios(): readonly Scenario[] {
  const all: Scenario[] = options.file ? createRequire(__filename)(resolve(options.file)).SCENARIOS : ourScenarios();
  const { scenarios: core } = choose(all, {}, true);
  const { scenarios: named } = choose(all, { only: options.only, all: true }, true);
  return named.filter((scenario) => (core.includes(scenario) ? !options.others : !options.core));
}

/** The first lines of the stack that are in a scenario. */
function placeOf({ stack = '' }: Error): string[] {
  const places = stack.match(/(test\/)?e2e\/scenarios\/(?!dry-run|runner)[^)\n]+/g) ?? [];
  return places.slice(0, 3).map((place) => `at ${place}`);
}

async function main(): Promise<number> {
  const scenarios = chosenScenarios();
  const dryRun = new DryRun();
  Error.stackTraceLimit = 50;
  let failures = 0;
  for (const scenario of scenarios) {
    if (scenario.whyNoDryRun !== undefined) {
      console.log(`skipped ${scenario.name}: ${scenario.whyNoDryRun}`);
      continue;
    }
    try {
      await dryRun.walk(scenario);
      console.log(`walked ${scenario.name}`);
    } catch (error) {
      failures++;
      const lines = [`FAILED ${scenario.name}: ${(error as Error).message}`, ...placeOf(error as Error)];
      console.log(lines.join('\n').replaceAll('\n', '\n  '));
    }
  }
  return failures === 0 ? 0 : 1;
}

// A scenario that awaits something which never comes leaves nothing to do, and Node would then exit with 0.
process.exitCode = 1;
exitWith(main());
