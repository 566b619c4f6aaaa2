import { Baseline, KnownFinding, stableField } from '../../src/checker/baseline';

const known = (changes: Partial<KnownFinding> = {}): KnownFinding => ({ file: 'deploy/db.yaml', rule: 'pdb-present', object: 'StatefulSet prod/db', field: 'spec.replicas', ...changes });
const FIELDS = ['a', 'b', 'c'].map((field) => known({ field }));
const [A, B, C] = FIELDS;
const read = (text: string) => Baseline.read('b.jsonl', text);

test('the file is a line with its version and one a finding, in the order of their parts', () => {
  const text = `${Baseline.of([known({ file: 'z.yaml' }), known(), known({ rule: 'a-rule' }), known()])}`;
  expect(text.split('\n').slice(1)).toEqual([
    '{"file":"deploy/db.yaml","rule":"a-rule","object":"StatefulSet prod/db","field":"spec.replicas"}',
    '{"file":"deploy/db.yaml","rule":"pdb-present","object":"StatefulSet prod/db","field":"spec.replicas","count":2}',
    '{"file":"z.yaml","rule":"pdb-present","object":"StatefulSet prod/db","field":"spec.replicas"}',
    '',
  ]);
  expect(JSON.parse(text.split('\n')[0]).version).toBe(1);
});

test('what the first release wrote is read', () => {
  const text = '{"version":1,"note":"x"}\n{"file":"-","rule":"pdb-present","object":"StatefulSet db","field":"spec.replicas","count":2}\n';
  expect(read(text).compare([known({ file: '-', object: 'StatefulSet db' })]).old.size).toBe(1);
  expect(read(text).size).toBe(2);
});

test('a baseline is read as it was written, whatever names are like, and by Windows too', () => {
  const odd = Baseline.of([known({ file: 'a "b"/ü\u2028.yaml', object: 'Service \\n', field: 'data["a: b"]' }), known(), known()]);
  expect(read(`${odd}`)).toEqual(odd);
  expect(read(`${odd}`.replace(/\n/g, '\r\n'))).toEqual(odd);
});

test('where two branches recorded, the lines of both are the findings of both', () => {
  const [ours, theirs] = [Baseline.of([A, B, B]), Baseline.of([B, C])];
  expect(read(`${ours}${theirs}`).size).toBe(4);
  expect(`${read(`${ours}${theirs}`)}`).toBe(`${Baseline.of([A, B, B, C])}`);
});

test('findings of the same field are old, in whatever order they come', () => {
  const { old, gone } = Baseline.of([A, B]).compare([C, B, A]);
  expect([...old]).toEqual([B, A]);
  expect(gone.size).toBe(0);
});

test('of one rule and object, a finding of another field takes the place of one that is gone', () => {
  expect([...Baseline.of([A, B]).compare([C, A]).old]).toEqual([A, C]);
  expect([...Baseline.of([A]).compare([{ ...C, object: 'StatefulSet prod/other' }, { ...C, rule: 'other' }, { ...C, file: 'other' }]).old]).toEqual([]);
});

test('as many findings are old as were recorded, and no more', () => {
  const same = [known(), known(), known()];
  expect(Baseline.of(same.slice(1)).compare(same).old.size).toBe(2);
  expect(Baseline.of(same).compare(same.slice(1)).gone.size).toBe(1);
});

test('what is gone can be taken out, and the rest stays', () => {
  const baseline = Baseline.of([A, B, B]);
  expect(baseline.without(baseline.compare([B]).gone)).toEqual(Baseline.of([B]));
});

test.each([
  ['', 'b.jsonl:1:1 the file is empty; delete the file and record again'],
  ['kind: Service\n', 'b.jsonl:1:1 this line is not a JSON object; delete the file and record again'],
  ['{"findings":[]}\n', 'b.jsonl:1:1 this is not a baseline, which begins with its version; name another file, or delete the file and record again'],
  ['{"version":2}\n', 'b.jsonl:1:1 a later release wrote this baseline, and this one reads version 1; install the later one'],
  [`${Baseline.of([A])}<<<<<<< HEAD\n`, 'b.jsonl:3:1 this is a merge conflict marker; keep the lines of both sides, and delete this one'],
  [`${Baseline.of([])}{"file":"a","rule":1}\n`, 'b.jsonl:2:1 a finding has file, rule, object, field, each a text; delete the file and record again'],
])('fails on %j', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('a field is known by the names of list items, and by their numbers where they have none', () => {
  const object = { spec: { containers: [{ name: 'a' }, { name: 'my-db', args: ['x'] }], claims: [{ metadata: { name: 'data' } }] } };
  expect(stableField(object, ['spec', 'containers', 1, 'args', 0])).toBe('spec.containers["my-db"].args[0]');
  expect(stableField(object, ['spec', 'claims', 0, 'spec'])).toBe('spec.claims.data.spec');
  expect(stableField(object, ['spec', 'gone', 2, 'x'])).toBe('spec.gone[2].x');
});
