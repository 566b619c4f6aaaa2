import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

const PROGRAM = join(__dirname, '../../assets/mysql/dump-changes.awk');

/** The creation times of tables, the IDs of their storage, and the server's counts of statements. */
type Catalog = Partial<Record<'times' | 'ids' | 'counts', Record<string, number | undefined>>>;

const BEFORE: Catalog = {
  times: { заказы: 100, отзывы: 100, events: 100 },
  ids: { 'заказы': 1, 'отзывы': 2, 'events#p#low': 3, 'events#p#high': 4 },
  counts: { alter_table: 0, rename_table: 0, optimize: 0, truncate: 0, create_index: 0, drop_index: 0 },
};

function printed(changes: Catalog): string {
  const entries = (kind: keyof Catalog) =>
    Object.entries({ ...BEFORE[kind], ...changes[kind] }).filter(([, value]) => value !== undefined);
  return [
    ...entries('counts').map(([name, count]) => `Com_${name}\t${count}\n`),
    ...entries('times').map(([name, time]) => `table\tapp/${name}\t${time}\t${name}\n`),
    ...entries('ids').map(([name, id]) => `storage\tapp/${name}\t${id}\n`),
  ].join('');
}

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'changes-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const DROPPED = { times: { заказы: undefined }, ids: { заказы: undefined } };
const REBUILT = { times: { заказы: 101 }, ids: { заказы: 9 } };

test.each<[string, string[], Catalog]>([
  ['no change', [], {}],
  ['a new table', [], { times: { added: 101 }, ids: { added: 9 } }],
  ['a dropped table', [], DROPPED],
  ['a dropped table and an ALTER', ['заказы'], { ...DROPPED, counts: { alter_table: 1 } }],
  ['a dropped table and a RENAME', ['заказы'], { ...DROPPED, counts: { rename_table: 1 } }],
  ['a dropped table and a new one', ['заказы'], { ...DROPPED, times: { заказы: undefined, added: 101 } }],
  [
    'a new and a dropped index',
    [],
    { times: { заказы: 101, отзывы: 101 }, counts: { create_index: 1, drop_index: 1 } },
  ],
  ['a new index and an ALTER', ['заказы'], { times: { заказы: 101 }, counts: { create_index: 1, alter_table: 1 } }],
  [
    'more changes than new indexes',
    ['заказы', 'отзывы'],
    { times: { заказы: 101, отзывы: 101 }, counts: { create_index: 1 } },
  ],
  ['a TRUNCATE', [], { ids: { заказы: 9 }, counts: { truncate: 5 } }],
  ['a single rebuild', [], { ...REBUILT, counts: { alter_table: 1 } }],
  ['a rebuild and a further ALTER', ['заказы'], { ...REBUILT, counts: { alter_table: 2 } }],
  ['a rebuild and a RENAME', ['заказы'], { ...REBUILT, counts: { optimize: 1, rename_table: 1 } }],
  ['an ALTER in place', ['заказы'], { times: { заказы: 101 } }],
  ['a swap', ['заказы', 'отзывы'], { ids: { заказы: 2, отзывы: 1 } }],
  ['a dropped partition', ['events'], { ids: { 'events#p#low': undefined } }],
  ['an exchanged partition', ['events', 'заказы'], { ids: { 'events#p#low': 1, 'заказы': 3 } }],
])('after %s, the check of a MySQL dump names %j', (_, names, changes) => {
  writeFileSync(join(folder, 'before'), printed({}));
  writeFileSync(join(folder, 'after'), printed(changes));
  const output = execFileSync('awk', ['-F', '\t', '-f', PROGRAM, 'before', 'after'], { cwd: folder, encoding: 'utf8' });
  expect([...new Set(output.split('\n').filter(Boolean))].sort()).toEqual(names);
});
