// Writes the lists of scenarios into docs/measured/scenarios.md, with their entries in the ledger.
import '../build/own-sources';
import { Guide, guideWith, markdownTable, withSection } from './guide-section';
import { LAST_RUN_HEAD, lastRunCells } from './last-run';
import { bringFiles } from '../../../scripts/owned-files';
import { SCENARIOS } from '../../scenarios/core';
import { Scenario } from '../../scenarios/runner/scenario';
import { Entry, Ledger, SCENARIOS_SECTION } from '../ledger/ledger';

const COMMAND = 'npx tsx e2e/harness/tables/scenario-lists.ts';

type Listed = Pick<Scenario, 'name' | 'description' | 'system'>;
type Entries = Readonly<Record<string, Entry>>;

/** The scenarios that run no real server. */
export function coreList(scenarios: readonly Listed[], entries: Entries): string {
  const core = scenarios.filter(({ system }) => system === undefined);
  return markdownTable(
    ['Scenario', 'What it asserts', ...LAST_RUN_HEAD],
    core.map(({ name, description }) => [`\`${name}\``, description, ...lastRunCells(entries[name])]),
  );
}

/** The scenarios that run a real server, grouped by system. */
export function systemsList(scenarios: readonly Listed[], entries: Entries): string {
  const systems = [...new Set(scenarios.flatMap(({ system }) => system ?? []))];
  const rowsOf = (system: string) =>
    scenarios
      .filter((scenario) => scenario.system === system)
      .map(({ name, description }) => [system, `\`${name}\``, description, ...lastRunCells(entries[name])]);
  return markdownTable(['System', 'Scenario', 'What it asserts', ...LAST_RUN_HEAD], systems.flatMap(rowsOf));
}

export function scenariosPage(): Guide {
  const entries = new Ledger().of(SCENARIOS_SECTION);
  const [path, text] = guideWith('../measured/scenarios.md', 'generated core', coreList(SCENARIOS, entries));
  return [path, withSection(text, 'generated servers', systemsList(SCENARIOS, entries))];
}

export function writeScenariosPage(check = false): number {
  return bringFiles([scenariosPage()], COMMAND, check);
}

if (require.main === module) process.exitCode = writeScenariosPage(process.argv.includes('--check'));
