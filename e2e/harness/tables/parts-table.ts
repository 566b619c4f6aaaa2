// Writes docs/measured/parts.md from the ledger.
import { resolve } from 'path';
import { Guide, markdownTable } from './guide-section';
import { LAST_RUN_HEAD, lastRunCells } from './last-run';
import { RECORDED_PARTS } from '../../../projenrc/test-parts';
import { bringFiles } from '../../../scripts/owned-files';
import { CANNOT_RUN } from '../ledger/cannot-run';
import { Ledger, PARTS_SECTION } from '../ledger/ledger';

const COMMAND = 'npx tsx e2e/harness/tables/parts-table.ts';
const PAGE = resolve(__dirname, '../../../docs/measured/parts.md');

function cannotRunSection(reasons: Readonly<Record<string, string>>): string {
  const rows = Object.entries(reasons).map(([id, reason]) => [`\`${id}\``, reason]);
  return rows.length === 0 ? '' : `\n## What cannot run here\n\n${markdownTable(['Test', 'Reason'], rows)}`;
}

export function partsPage(ledger: Pick<Ledger, 'of'> = new Ledger(), cannotRun = CANNOT_RUN): Guide {
  const entries = ledger.of(PARTS_SECTION);
  const rows = RECORDED_PARTS.map(({ name, about }) => [`\`${name}\``, about, ...lastRunCells(entries[name])]);
  const text = `<!-- Generated from docs/measured/ledger. Do not edit: run ${COMMAND} -->

# The last run of each part

These are the parts of \`npm run test:all\`, as [the ledger](../contributing/slow-tests.md#the-ledger) records them. The [scenarios](scenarios.md) and the [faults](faults.md) have their own pages.
Each time is that of one run on two cores, and includes the programs that this run had to install.

${markdownTable(['Part', 'What it tests', ...LAST_RUN_HEAD], rows)}${cannotRunSection(cannotRun)}`;
  return [PAGE, text];
}

export function writePartsPage(check = false): number {
  return bringFiles([partsPage()], COMMAND, check);
}

if (require.main === module) process.exitCode = writePartsPage(process.argv.includes('--check'));
