import { resolve } from 'path';
import { bringFiles } from '../../scripts/owned-files';
import { DRIVERS } from '../scenarios/servers/drivers';
import { faultsOf, whySkipped } from '../scenarios/servers/faults';
import { FaultRecord, FaultRecords } from '../scenarios/servers/records';
import { serverHash } from '../scenarios/servers/server-hash';
import type { Driver, Fault } from '../scenarios/servers/trial';

const COMMAND = 'npx ts-node -T -P e2e/tsconfig.json e2e/tables/faults-table.ts';
const PAGE = resolve(__dirname, '..', '..', 'docs', 'guides', 'server-faults.md');

const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;

function isCurrent(driver: Driver, result: FaultRecord): boolean {
  return result.hash === serverHash(driver);
}

function markOf(driver: Driver, result: FaultRecord): string {
  if (isCurrent(driver, result)) return result.passed ? '✓' : '**failed**';
  return result.passed ? 'out of date' : '**failed**, out of date';
}

/** The table server × fault, with its notes below. */
export function faultsTable(drivers: readonly Driver[], records: (id: string) => Record<string, FaultRecord>): string {
  const notes: string[] = [];
  const noted = (mark: string, note?: string) => {
    if (note === undefined) return mark;
    if (!notes.includes(note)) notes.push(note);
    return `${mark} (${notes.indexOf(note) + 1})`;
  };
  const cell = (driver: Driver, fault: Fault) => {
    const [result, skipped] = [records(driver.id)[fault.name], whySkipped(driver, fault)];
    if (skipped || !faultsOf(driver).some(({ name }) => name === fault.name)) return noted('–', skipped);
    if (!result) return 'not run';
    const pause = result.pause === undefined ? '' : ` ${result.pause} s`;
    return noted(markOf(driver, result) + pause, result.note);
  };
  const versions = (field: 'version' | 'kubernetes') =>
    drivers.map(({ id }) =>
      [...new Set(Object.values(records(id)).map((result) => result[field]))].filter(Boolean).join(', '),
    );
  const faults = drivers
    .flatMap(faultsOf)
    .filter((fault, index, all) => all.findIndex(({ name }) => name === fault.name) === index);
  const rows = faults.map((fault) =>
    row([`\`${fault.name}\`: ${fault.title}`, ...drivers.map((driver) => cell(driver, fault))]),
  );
  return [
    row(['fault', ...drivers.map(({ title, page }) => `[${title}](../software/${page})`)]),
    `|${'---|'.repeat(drivers.length + 1)}`,
    row(['version', ...versions('version')]),
    row(['Kubernetes', ...versions('kubernetes')]),
    ...rows,
    '',
    ...notes.map((note, index) => `${index + 1}. ${note}`),
  ].join('\n');
}

/** The rows for a declaration that is known to fail. */
export function controlRows(driver: Driver, records: Record<string, FaultRecord>): string[] {
  return faultsOf(driver)
    .filter(({ name }) => name in records)
    .map(({ name, title }) => {
      const result = records[name];
      const failure = result.note ? `failed: a ready member ${result.note}` : 'failed';
      const outcome = result.passed ? 'passed' : failure;
      return row([
        driver.title,
        `\`${name}\`: ${title}`,
        isCurrent(driver, result) ? outcome : `${outcome}; out of date`,
      ]);
    });
}

export function faultsPage(): string {
  const records = new FaultRecords();
  const tableOf = (wanted: (driver: Driver) => boolean) =>
    faultsTable(
      DRIVERS.filter((driver) => !driver.control && wanted(driver)),
      (id) => records.of(id),
    );
  return `<!-- Generated from docs/measured/servers. Do not edit: run ${COMMAND} -->

# What the servers survive

Each [server class](servers.md) runs as real pods with a password and TLS, while a client writes all the time. ✓ means that after the fault
all members became ready, new writes were confirmed, and every member had every confirmed write. – means that the fault does not apply.
Commands for a person are read from the page of the server.

The seconds say when writes resumed: they are the longest wait for a confirmed write in that run. Where the test keeps a fault in place, such as a full disk,
and no write succeeds meanwhile, they count from its end. They come from one run on a busy machine with two cores, and include the client's timeout,
the kubelet's delay before a restart, and any steps of the page. The client writes once a second, so 1 s or 2 s means that it noticed nothing.

Each [result](../measured/servers) carries a hash of the scripts and the pod templates that it ran with, including those of backups and restores.
"Out of date" means that the last run passed, but its hash is missing or differs from today's.

## One member

These servers have \`replicas: 1\`, so the only member is the primary. Writes fail whenever it is away.

${tableOf(({ replicas }) => replicas === 1)}

## Three members

${tableOf(({ replicas }) => replicas !== 1)}

## Deprecated declarations

The same tests with the deprecated \`software:\`, and the steps that the pages give those who stay with it:

| declaration | fault | result |
|---|---|---|
${DRIVERS.filter(({ control }) => control)
  .flatMap((driver) => controlRows(driver, records.of(driver.id)))
  .join('\n')}

## Limits

- The images are built from packages of the servers, under the published names. The published images themselves did not run.
- SIGKILL is not a power cut: \`zeros\` only imitates what one can leave. The client's load is light.
- The test cluster enforces no network policy, and has no load balancers, CSI snapshots, cert-manager or Prometheus Operator. A real API server validates
  the \`Certificate\` and the \`PodMonitor\` against the CRDs of cert-manager 1.19.6 and Prometheus Operator 0.93.0 (\`npm run test:all -- cert-manager\`).

To run one cell: \`npm run test:e2e -- --servers redis --faults kill-all\`. Add \`--record\` to store the result and rewrite this page.
See [Scenarios](../../e2e/scenarios/README.md).
`;
}

export function writeFaultsPage(): void {
  bringFiles([[PAGE, faultsPage()]], COMMAND, false);
}

if (require.main === module) {
  process.exitCode = bringFiles([[PAGE, faultsPage()]], COMMAND, process.argv.includes('--check'));
}
