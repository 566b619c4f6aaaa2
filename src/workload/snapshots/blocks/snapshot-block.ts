import { type IdentityRow, aligned } from './identity-table';

/** One labelled statement about an object. Each further value is printed on a line of its own. */
export interface Fact {
  readonly label: string;
  readonly values: readonly string[];
}

/** What the complete form of an identity snapshot says about one object. */
export interface SnapshotBlock {
  readonly kind: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly facts: readonly Fact[];
  readonly pods?: readonly IdentityRow[];
}

/** Labels are padded to a fixed width, so that a new fact does not move the other lines. */
const LABEL_WIDTH = 'headless Service'.length;

export function fact(label: string, ...values: string[]): Fact {
  return { label, values };
}

/** Formats the blocks as stable text, with an empty line between them. */
export function blocksText(blocks: readonly SnapshotBlock[]): string {
  return blocks.map(blockText).join('\n');
}

function blockText({ kind, namespace, name, facts, pods }: SnapshotBlock): string {
  const fullName = namespace ? `${namespace}/${name}` : name;
  const heading = fullName === undefined ? kind : `${kind} ${fullName}`;
  const lines = [...facts.flatMap(factLines), ...(pods ? podLines(pods) : [])];
  return `${[heading, ...lines.map((line) => `  ${line}`)].join('\n')}\n`;
}

function factLines({ label, values }: Fact): string[] {
  return values.map((value, i) => `${(i === 0 ? label : '').padEnd(LABEL_WIDTH)}  ${value}`);
}

function podLines(pods: readonly IdentityRow[]): string[] {
  const rows = pods.map(({ ordinal, scaled, pod, fqdn, claims }) => [
    `${ordinal}${scaled ? '+' : ''}`,
    pod,
    fqdn,
    claims.join(' ') || '-',
  ]);
  return aligned([['#', 'pod', 'fqdn', 'claims'], ...rows]);
}

/** Sorts by code unit, so that the order does not depend on the locale. */
export function sortedBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...items].sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}
