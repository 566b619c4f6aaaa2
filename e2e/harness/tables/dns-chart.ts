// Draws the chart of the guide about cluster DNS. dns-table.ts chooses the rows and writes the file.

/** Seconds until a new pod's name resolves, with a platform's own Corefile and with the patch. */
export interface ChartRow {
  readonly label: string;
  readonly before: number;
  readonly after: number;
}

const TITLE = 'Seconds until a new pod is found by a client that asked too early';
const WIDTH = 760;
const LEFT = 260;
const TOP = 72;
const ROW_HEIGHT = 36;
const BAR_HEIGHT = 13;
const LONGEST_BAR = 440;
/** The minimum length of a bar, so that a very short wait is still visible. */
const SHORTEST_BAR = 2;
const BEFORE = '#d9822b';
const AFTER = '#1f6feb';

/** A pair of bars for each row, as SVG. */
export function dnsChart(rows: readonly ChartRow[], format: (seconds: number) => string): string {
  const height = TOP + rows.length * ROW_HEIGHT + 8;
  const longest = Math.max(...rows.flatMap(({ before, after }) => [before, after]));
  const widthOf = (seconds: number) => Math.max(SHORTEST_BAR, Math.round((seconds / longest) * LONGEST_BAR));
  const bars = rows.flatMap(({ label, before, after }, index) => {
    const y = TOP + index * ROW_HEIGHT;
    return [
      `<text x="${LEFT - 10}" y="${y + 18}" text-anchor="end">${escaped(label)}</text>`,
      bar(LEFT, y, widthOf(before), BEFORE, format(before)),
      bar(LEFT, y + BAR_HEIGHT + 1, widthOf(after), AFTER, format(after)),
    ];
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="sans-serif" font-size="12">`,
    '<rect width="100%" height="100%" rx="6" fill="#fff"/>',
    `<text x="${WIDTH / 2}" y="26" text-anchor="middle" font-size="15" font-weight="bold">${TITLE}</text>`,
    bar(LEFT, 42, BAR_HEIGHT, BEFORE, 'default Corefile'),
    bar(LEFT + 140, 42, BAR_HEIGHT, AFTER, 'with the patch'),
    ...bars,
    '</svg>\n',
  ].join('\n');
}

function bar(x: number, y: number, width: number, colour: string, label: string): string {
  return `<rect x="${x}" y="${y}" width="${width}" height="${BAR_HEIGHT}" fill="${colour}"/><text x="${x + width + 6}" y="${y + 11}">${escaped(label)}</text>`;
}

function escaped(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;');
}
