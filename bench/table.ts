import { styleText } from 'node:util';
import { Cell, LOADERS, LOADING, VARIANTS } from './cells';
import { Verdict } from './goals';
import { median } from './median';
import { Quantity, Samples, Spread } from './samples';

const PAIRS = [
  ['ours', 'raw'],
  ['ours', 'plus'],
  ['fast', 'plus'],
] as const;

/** Ratios of all that was measured; the absolute figures belong to this machine and this moment only. */
export function table(cells: readonly Cell[], samples: Samples): string {
  const head = [
    'layout',
    'N',
    ...PAIRS.flatMap(([one, other]) => [`CPU ${one}/${other}`, `memory ${one}/${other}`]),
    dim(`CPU ms ${VARIANTS.join(' ')}`),
  ];
  const rows = cells.map((cell) => [
    cell.layout,
    String(cell.count),
    ...PAIRS.flatMap((pair) => [compared(samples, pair, cell, 'cpu'), compared(samples, pair, cell, 'memory')]),
    dim(VARIANTS.map((variant) => milliseconds(samples, variant, cell)).join(' ')),
  ]);
  const loading = samples.spread(
    LOADERS.map((loader) => [loader, LOADING]),
    (ours, plus) => ours.cpu / plus.cpu,
  );
  return [...aligned([head, ...rows]), '', `loading ours / cdk8s-plus-28, CPU: ${shown(loading)}`].join('\n');
}

export function goalLines(verdicts: readonly Verdict[]): string {
  return verdicts
    .map(({ goal, spread, met }) => {
      const state = spread === undefined ? 'not measured' : met ? 'met' : 'MISSED';
      return `${state.padEnd(12)} ${goal.name}: ${shown(spread)} (goal <= ${goal.limit})`;
    })
    .join('\n');
}

function compared(samples: Samples, [one, other]: readonly [string, string], cell: Cell, quantity: Quantity): string {
  return shown(
    samples.spread(
      [
        [one, cell],
        [other, cell],
      ],
      (ours, theirs) => ours[quantity] / theirs[quantity],
    ),
  );
}

function shown(spread: Spread | undefined): string {
  return spread
    ? `${spread.median.toFixed(2)} (${spread.min.toFixed(2)}–${spread.max.toFixed(2)}, ${spread.rounds})`
    : '-';
}

function milliseconds(samples: Samples, variant: string, cell: Cell): string {
  const runs = samples.of(variant, cell);
  return runs.length === 0 ? '-' : median(runs.map((sample) => sample.cpu)).toFixed(0);
}

function aligned(rows: readonly string[][]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row
      .map((text, column) => text.padEnd(widths[column]))
      .join('  ')
      .trimEnd(),
  );
}

function dim(text: string): string {
  return process.stdout.isTTY ? styleText('dim', text) : text;
}
