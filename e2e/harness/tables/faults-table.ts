import '../build/own-sources';
import { resolve } from 'path';
import { bringFiles } from '../../../scripts/owned-files';
import { DRIVERS } from '../../scenarios/servers/faults/drivers';
import { FAULTS_WITH_DNS_CACHE } from '../../scenarios/servers/faults/drivers/selections';
import { faultsOf, whySkipped } from '../../scenarios/servers/faults/faults';
import type { FaultRecord } from '../../scenarios/servers/faults/records';
import { serverHash } from '../../scenarios/servers/faults/server-hash';
import type { Driver, Fault } from '../../scenarios/servers/faults/test-bed';
import { Ledger, faultsSection } from '../ledger/ledger';

const COMMAND = 'npx tsx e2e/harness/tables/faults-table.ts';
const PAGE = resolve(__dirname, '../../../docs/measured/faults.md');

const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;

/** The records keep the short notes that their runs wrote. These are the words for readers. */
const WORDING: ReadonlyArray<readonly [RegExp, string]> = [
  [/^by the steps of the page$/, "this needs the manual steps on the server's page"],
  [/^by the steps of the page, which give up/, "this needs the manual steps on the server's page, which discard"],
  [/^by the steps of `diff`$/, 'this needs the manual steps that `diff` prints'],
  [/^not ready until the steps of the page$/, "the replica is not ready until you run the steps on the server's page"],
  [/^may lose the last (\d+) s$/, 'up to $1 s of confirmed writes may be lost'],
  [/^may lose the writes since the copy$/, 'writes that are newer than that disk may be lost'],
  [/^loses the writes that the old primary takes, for (.+)$/, 'the old primary accepts writes for $1, which are lost'],
  [/^the zeros replace a confirmed write$/, 'the test overwrites a confirmed write with zeros'],
  [/^from (\d)/, 'the update starts from version $1'],
  [/^into (\d)/, 'the backup is restored into version $1'],
  [/^refused before the disk is touched$/, 'the pod rejects this password before it writes to its disk'],
  [/^as another user, with node ports$/, 'this run also uses another user ID and node ports'],
];

/** A note has parts with semicolons between them. Each becomes a sentence. */
export function noteInSentences(note: string): string {
  return [...new Set(note.split('; '))]
    .map((part) => WORDING.reduce((text, [short, plain]) => text.replace(short, plain), part))
    .map((part) => `${part.charAt(0).toUpperCase()}${part.slice(1)}.`)
    .join(' ');
}

function isCurrent(driver: Driver, result: FaultRecord): boolean {
  return result.hash === serverHash(driver);
}

function markOf(driver: Driver, result: FaultRecord): string {
  if (isCurrent(driver, result)) return result.passed ? '✓' : '**failed**';
  return result.passed ? 'out of date' : '**failed**, out of date';
}

function versionOf({ release }: FaultRecord): string {
  return release === undefined ? '' : ` with ${release}`;
}

/**
 * The table server × fault, with its notes below.
 *
 * @param only the names of the faults to show. By default, all are shown.
 */
export function faultsTable(
  drivers: readonly Driver[],
  records: (id: string) => Record<string, FaultRecord>,
  only?: readonly string[],
): string {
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
    return noted(markOf(driver, result) + pause + versionOf(result), result.note);
  };
  const versions = (field: 'version' | 'kubernetes') =>
    drivers.map(({ id }) =>
      [...new Set(Object.values(records(id)).map((result) => result[field]))].filter(Boolean).join(', '),
    );
  const faults = drivers
    .flatMap(faultsOf)
    .filter(({ name }) => only?.includes(name) ?? true)
    .filter((fault, index, all) => all.findIndex(({ name }) => name === fault.name) === index);
  const rows: string[] = [];
  const notApplying: string[] = [];
  for (const fault of faults) {
    const cells = drivers.map((driver) => cell(driver, fault));
    const isSkippedAlike = cells[0].startsWith('–') && new Set(cells).size === 1;
    if (isSkippedAlike) notApplying.push(cells[0].replace('–', `\`${fault.name}\``));
    else rows.push(row([`\`${fault.name}\`: ${fault.title}`, ...cells]));
  }
  return [
    row(['Fault', ...drivers.map(({ title, page }) => `[${title}](../software/${page})`)]),
    `|${'---|'.repeat(drivers.length + 1)}`,
    row(['Version', ...versions('version')]),
    row(['Kubernetes', ...versions('kubernetes')]),
    ...rows,
    '',
    ...(notApplying.length > 0 ? [`These faults do not apply: ${notApplying.join(', ')}.`, ''] : []),
    ...notes.map((note, index) => `${index + 1}. ${noteInSentences(note)}`),
  ].join('\n');
}

/** The rows for a declaration that is known to fail. */
export function controlRows(driver: Driver, records: Record<string, FaultRecord>): string[] {
  return faultsOf(driver)
    .filter(({ name }) => name in records)
    .map(({ name, title }) => {
      const result = records[name];
      const failure = result.note ? `failed: a ready member ${result.note}` : 'failed';
      const outcome = (result.passed ? 'passed' : failure) + versionOf(result);
      return row([
        driver.title,
        `\`${name}\`: ${title}`,
        isCurrent(driver, result) ? outcome : `${outcome}; out of date`,
      ]);
    });
}

const OUT_OF_DATE =
  "- **Out of date** means that the server's scripts or objects have changed since the recorded run.\n";

export function faultsPage(ledger: Pick<Ledger, 'of'> = new Ledger()): string {
  const records = (id: string) => ledger.of<FaultRecord>(faultsSection(id));
  const usual = DRIVERS.filter(({ control, needsDnsCache }) => !control && !needsDnsCache);
  const oneMember = faultsTable(
    usual.filter(({ replicas }) => replicas === 1),
    records,
  );
  const threeMembers = faultsTable(
    usual.filter(({ replicas }) => replicas !== 1),
    records,
  );
  const withCache = faultsTable(
    DRIVERS.filter(({ needsDnsCache }) => needsDnsCache),
    records,
    FAULTS_WITH_DNS_CACHE,
  );
  const controls = DRIVERS.filter(({ control }) => control)
    .flatMap((driver) => controlRows(driver, records(driver.id)))
    .join('\n');
  const isAnyOutOfDate = [oneMember, threeMembers, withCache, controls].some((table) => table.includes('out of date'));
  return `<!-- Generated from docs/measured/ledger. Do not edit: run ${COMMAND} -->

# Results of the fault suite

These tables show whether each server class survived each fault, and how long writes paused. [What the servers survive](../reference/server-faults.md) sums them up for users, and [What has been tested](../tested.md) lists the limits of the tests.

## How to read the tables

Each server runs in real pods with a password and TLS, while a client writes to it.

- **✓** means that all members became ready again, accepted new writes, and had every confirmed write. **–** means that the fault does not apply. Numbers in parentheses refer to the notes below the table.
- **The seconds** are the longest wait for a confirmed write. The client writes once a second, so 1 s or 2 s means no interruption. The times come from one run on a busy machine with two cores, and include the
  client's timeout, the kubelet's restart delay and any manual steps. If a lasting fault such as a full disk blocks all writes, the time counts from its end.
- **The version** is that of this package in the last run. A result without one is older than 0.17.0.
${isAnyOutOfDate ? OUT_OF_DATE : ''}
## One member

These servers have \`replicas: 1\`, so writes fail whenever the pod is down.

${oneMember}

## Three members

${threeMembers}

## With a DNS cache

The tables above use the Corefile of kubeadm 1.34, which does not cache the cluster's names. Here, CoreDNS caches every answer for 30 seconds, also "no such name", and has no \`CoreDnsPatch\`.

${withCache}

## The control

This Redis has none of our scripts. It must lose writes in two faults, which shows that the suite notices a loss.

| Declaration | Fault | Result |
|---|---|---|
${controls}

To repeat one test, run \`npm run test:e2e -- --servers redis --faults kill-all\`. See [How the project is tested](../contributing/testing.md).
`;
}

export function writeFaultsPage(check = false): number {
  return bringFiles([[PAGE, faultsPage()]], COMMAND, check);
}

if (require.main === module) process.exitCode = writeFaultsPage(process.argv.includes('--check'));
