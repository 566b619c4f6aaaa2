import { readFileSync } from 'fs';
import { join } from 'path';
import { SCENARIOS } from '../e2e/scenarios/cases';
import { RULES } from '../src/rules';

const read = (file: string) => readFileSync(join(__dirname, '..', file), 'utf8');

test('every common claim is shown by a scenario, a rule or a command that exists', () => {
  const known = new Set([
    ...SCENARIOS.map(({ name }) => name),
    ...RULES.map(({ id }) => id),
    ...Object.keys(JSON.parse(read('package.json')).scripts).map((script) => `npm run ${script}`),
  ]);
  const rows = read('docs/guides/common-claims.md').match(/^\| (?!claim \|).*/gm)!;
  expect(rows.filter((row) => !row.split('|')[3].match(/`[^`]+`/g)?.every((name) => known.has(name.slice(1, -1))))).toEqual([]);
});
