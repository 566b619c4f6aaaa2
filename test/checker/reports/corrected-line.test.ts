import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { Check } from '../../../src/checker/check';
import type { CheckResult } from '../../../src/checker/check-result';
import { correctedLine } from '../../../src/checker/reports/corrected-line';

const PAGES = join(__dirname, '../../../docs/rules');

function judged(text: string): CheckResult {
  const check = new Check();
  check.add({ file: 'x.yaml', text });
  return check.run();
}

/** Every example of a violation whose fix is one line, with the text that has this line. */
const corrected = readdirSync(PAGES).flatMap((page) => {
  const [, text] = /^## Incorrect\n[^]*?```yaml\n([^]*?)^```$/m.exec(readFileSync(join(PAGES, page), 'utf8')) ?? [];
  if (text === undefined) return [];
  const result = judged(text);
  return result.findings.flatMap((finding) => {
    const line = correctedLine(finding, result);
    if (line === undefined) return [];
    const lines = text.split('\n');
    // A key without a value gets another line below it.
    const isAdded = /^\s*\w+:$/.test(lines[finding.line! - 1]);
    lines.splice(finding.line! - (isAdded ? 0 : 1), isAdded ? 0 : 1, line);
    return [{ id: finding.ruleId, path: finding.path, line: line.trim(), text: lines.join('\n') }];
  });
});

test('many fixes are one line', () => {
  expect(corrected.length).toBeGreaterThan(25);
  expect(corrected.map(({ id, line }) => `${id} ${line}`)).toEqual(expect.arrayContaining([
    'cluster-ip-none-case clusterIP: None', 'pdb-never-evictable maxUnavailable: 1', 'unknown-field minReadySeconds: 10',
    'pdb-unhealthy-policy unhealthyPodEvictionPolicy: AlwaysAllow', 'text-fields env: [{ name: MYSQL_TCP_PORT, value: "3306" }]',
  ]));
});

test.each(corrected)('with $line the finding of $id is gone', ({ id, path, text }) => {
  expect(judged(text).findings.filter((finding) => finding.ruleId === id && finding.path === path)).toEqual([]);
});

test('no line is shown that is too long to read, as of JSON without line ends', () => {
  const line = (blanks: number) => correctedLine({ message: '"a" is wrong', fix: 'write b', path: 'x' } as any, { lineOf: () => `x: a${' '.repeat(blanks)}` });
  expect([line(0), line(1000)]).toEqual(['x: b', undefined]);
});

test.each([
  ['the fix is more than a line', 'spec:\n  clusterIP: 10.0.0.7\n', 'write clusterIP: None, and a second Service', 'spec.clusterIP'],
  ['the value has parts below it', 'spec:\n  clusterIP:\n    a: 1\n', 'write clusterIP: None', 'spec.clusterIP'],
  ['the map that it belongs to is written in one line', 'spec: {a: 1}\n', 'write clusterIP: None', 'spec.clusterIP'],
])('no line is shown where %s', (_, text, fix, path) => {
  const lines = text.split('\n');
  const at = Math.max(lines.findIndex((line) => line.includes('clusterIP')), 0);
  const column = /[a-z]\w*:(?: (?=\d))?/.exec(lines[at])!;
  const finding: any = { fix, path, message: '', line: at + 1, column: column.index + 1 + (column[0].endsWith(' ') ? column[0].length : 0) };
  expect(correctedLine(finding, { lineOf: ({ line }) => lines[line! - 1] ?? '' })).toBeUndefined();
});

test('a name is corrected where it stands alone, and not one of a list whose others are as wrong', () => {
  const line = (source: string) => correctedLine({ message: '"a-0.old.svc": gone', fix: 'write a-0.new', path: 'spec.x[0]' } as any, { lineOf: () => source });
  expect([line('- --host=a-0.old.svc:80'), line('- a-0.old.svc,a-1.old.svc')]).toEqual(['- --host=a-0.new:80', undefined]);
});

test.each([
  ['podManagementPolicy: parallel', 'podManagementPolicy: Parallel'],
  ['updateStrategy: { type: "onDelete" }', 'updateStrategy: { type: OnDelete }'],
])('%s is corrected to the value that was meant, not to the first valid one', (written, line) => {
  const result = judged(`apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: a }\nspec:\n  ${written}\n`);
  expect(result.findings.filter((finding) => finding.line === 5).map((finding) => correctedLine(finding, result))).toEqual([`  ${line}`]);
});
