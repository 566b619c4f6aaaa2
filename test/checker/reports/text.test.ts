import { BROKEN, SOUND, TEXTS, UNKNOWN_VERSION, written, writtenWith } from './written';
import { manifest } from '../manifests';

test('findings and their summary look like this', () => {
  expect(written('text', TEXTS)).toMatchSnapshot();
});

test('no findings look like this', () => {
  expect(written('text', SOUND)).toMatchSnapshot();
});

test('a finding is place, severity, rule, object and what is wrong in one line; then the source, a caret, why it hurts, and the fix', () => {
  const lines = written('text', BROKEN).split('\n');
  const at = lines.findIndex((text) => text.includes('governing-service-headless'));
  expect(lines[at]).toBe('./deploy/x.yaml:8:14 error governing-service-headless Service prod/db: clusterIP is "10.0.0.7", so "db" is not headless');
  expect(lines.slice(at + 1, at + 3)).toEqual(['    clusterIP: 10.0.0.7', '               ^']);
  expect(lines[at + 3]).toMatch(/^  its name resolves to one virtual IP /);
  expect(lines[at + 4]).toMatch(/^  fix: set clusterIP: None, /);
  expect(lines[at + 5]).toBe('');
});

test('on a terminal what is wrong stands below the place, and prose is broken at its width', () => {
  const lines = written('text', BROKEN, false, {}, undefined, 60).split('\n');
  const at = lines.findIndex((text) => text.includes('governing-service-headless'));
  expect(lines.slice(at, at + 6)).toEqual([
    './deploy/x.yaml:8:14 error governing-service-headless Service prod/db',
    '    clusterIP: 10.0.0.7',
    '               ^',
    '  clusterIP is "10.0.0.7", so "db" is not headless',
    '  its name resolves to one virtual IP instead of the pods,',
    '    and whether a single pod has a name is left to the DNS',
  ]);
});

test('a terminal that is narrower than words are long is written to as one of 40 columns', () => {
  expect(written('text', BROKEN, false, {}, undefined, 3)).toBe(written('text', BROKEN, false, {}, undefined, 40));
});

const gadgets = (count: number, key = () => 'a') => Object.fromEntries(Array.from({ length: count }, (_, i) => [`${i}.yaml`, `kind: Gadget\nmetadata: {name: g${i}}\n${key()}: 1\n${key()}: 2\n`]));
const PLACE = /^(\d+)\.yaml:4:1 warning yaml-duplicate-key Gadget g\1(?:: (.*))?$/;

test('findings that say the same are told once, and each further place in a line that begins as any finding does', () => {
  const lines = written('text', gadgets(30)).split('\n');
  expect(lines.filter((line) => line.startsWith('  fix: '))).toEqual(['  fix: remove one of the two']);
  expect(lines).toContain('  the same at 29 more places:');
  expect(lines.flatMap((line) => PLACE.exec(line)?.[2] ?? [])).toEqual(Array.from({ length: 30 }, () => 'the key "a" appears twice in one mapping'));
});

test('findings whose texts name their own object say the same', () => {
  const sets = ['a', 'b'].map((name) => manifest().split('---\n')[1].replace(/\bdb\b/g, name)).join('---\n');
  const lines = written('text', { 'x.yaml': sets }).split('\n');
  expect(lines.filter((line) => line.includes('render a headless Service'))).toEqual([expect.stringContaining('Service "a" beside the set')]);
  expect(lines.filter((line) => line.includes('no Service "b" is rendered')).length).toBe(1);
});

test('what is wrong at one place for a set that is there twice is told once', () => {
  const [service, set] = manifest({ 'selector: {app: db}': 'selector: {app: other}' }).split('---\n');
  const lines = written('text', { 'service.yaml': service, 'a.yaml': set, 'b.yaml': set }).split('\n');
  expect(lines.filter((line) => line.startsWith('service.yaml:'))).toEqual([expect.stringContaining('error service-selector-matches-template Service prod/db: ')]);
});

test('on a terminal a long list of places is cut, with the number of what is left, and has what is its own', () => {
  let made = 0;
  const lines = written('text', gadgets(30, () => made++ < 40 ? 'a' : 'b'), false, {}, undefined, 100).split('\n');
  const places = lines.filter((line) => PLACE.test(line));
  expect(places.length).toBe(9);
  expect(places[8]).toBe('8.yaml:4:1 warning yaml-duplicate-key Gadget g8');
  expect(lines).toContain('  … and at 21 more; --format json lists all of them');
  const ten = written('text', gadgets(10), false, {}, undefined, 100);
  expect(ten.split('\n').filter((line) => PLACE.test(line)).length).toBe(10);
  made = 0;
  expect(written('text', gadgets(2, () => made++ < 2 ? 'a' : 'b'), false, {}, undefined, 100)).toContain('\n1.yaml:4:1 warning yaml-duplicate-key Gadget g1: key "b"\n');
});

test('where the fix is one line, that line is shown as it should stand', () => {
  const lines = written('text', { 'x.yaml': manifest({ 'clusterIP: None': 'clusterIP: none # no address' }) }).split('\n');
  const fix = lines.indexOf('  fix: write clusterIP: None with a capital N');
  expect(lines[fix + 1]).toBe('+   clusterIP: None # no address');
});

test('colours change nothing but colours', () => {
  // eslint-disable-next-line no-control-regex
  expect(written('text', BROKEN, true).replace(/\u001b\[[0-9]+m/g, '')).toBe(written('text', BROKEN));
  expect(written('text', BROKEN, true)).toContain('\u001b[31merror\u001b[0m');
});

test('tabs before the column stay tabs, so that the caret stands below it', () => {
  expect(written('text', { 'x.yaml': '{\n\t"kind": "A", "kind": "B"}\n' })).toContain('  \t"kind": "A", "kind": "B"}\n  \t             ^');
});

test.each([
  ['日本語', 6], ['ひらカナ한글', 12], ['，（）', 6], ['𠮷😀', 4], ['ｶﾅ', 2], ['é', 1], ['e\u0301', 1], ['ж→', 2],
])('letters as wide as in %s count as many columns as a terminal gives them, so that the caret stands below the key', (letters, columns) => {
  const [, source, caret] = written('text', { 'x.yaml': `{kind: A, x: "${letters}", y: 1, y: 2}\n` }).split('\n');
  expect(source).toBe(`  {kind: A, x: "${letters}", y: 1, y: 2}`);
  expect(caret).toBe(`${' '.repeat('  {kind: A, x: "", y: 1, '.length + columns)}^`);
});

test('a very long line is shown around the column', () => {
  const shown = written('text', { 'x.yaml': `{kind: A, x: "${'a'.repeat(500)}", y: 1, y: 2, z: "${'b'.repeat(500)}"}\n` }).split('\n');
  expect(shown[1].length).toBeLessThanOrEqual(142);
  expect(shown[1][shown[2].indexOf('^')]).toBe('y');
});

test('a line that a terminal would break is shown around the column, so that the caret stands below it', () => {
  const text = `{kind: A, x: "${'a'.repeat(100)}", y: 1, y: 2}\n`;
  const shown = written('text', { 'x.yaml': text }, false, {}, undefined, 60).split('\n');
  expect(shown[1].length).toBeLessThanOrEqual(60);
  expect(shown[1][shown[2].indexOf('^')]).toBe('y');
  expect(written('text', { 'x.yaml': text }).split('\n')[1]).toBe(`  ${text.trimEnd()}`);
});

test('nothing that a terminal obeys gets out of a manifest', () => {
  // eslint-disable-next-line no-control-regex
  expect(written('text', { 'x.yaml': 'kind: "\\e[31mA"\nx: 1\nx: 2\n' })).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/);
});

test('what is said of the settings stands in no file', () => {
  expect(written('text', SOUND, false, UNKNOWN_VERSION)).toMatch(/^kubernetesVersion info input-version: 1\.40 is newer /);
});

test('the line of the counts says how many findings are in the baseline', () => {
  const counts = (baseline: number) => writtenWith('text', baseline).split('\n').at(-3);
  expect([0, 1, 2].map(counts)).toEqual(['', '; 1 more finding in the baseline', '; 2 more findings in the baseline'].map((more) =>
    `2 errors, 1 warning, 0 infos: 0 StatefulSets among 1 object in 2 files${more}; not all of it could be read`));
});
