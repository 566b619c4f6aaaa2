import { foreignRules } from '../../src/checker/foreign-rules';

const RULE = { id: 'acme/team', severity: 'warning', title: 'every set says whose it is', set: () => undefined };
const read = (exported: unknown) => foreignRules(['rules/acme.js'], () => ({ exported }));
const messages = (exported: unknown) => read(exported).problems.map(({ message }) => message);

test.each([
  ['the rule itself', RULE],
  ['a list', [RULE]],
  ['a name', { team: RULE }],
  ['a default', { default: [RULE] }],
  ['a name beside what is no rule', { CLASSES: ['fast'], limit: 3, isFast: () => true, team: RULE }],
  ['two names for one rule', { team: RULE, default: [RULE] }],
])('a rule is found as %s', (_, exported) => {
  const { rules, problems } = read(exported);
  expect([rules.map(({ id }) => id), problems]).toEqual([['acme/team'], []]);
});

test('its file is the source of a rule that names none', () => {
  expect(read([RULE, { ...RULE, id: 'acme/b', source: 'decision 12' }]).rules.map(({ source }) => source)).toEqual(['rules/acme.js', 'decision 12']);
});

test('how a rule is run is not its own choice', () => {
  expect(Object.keys(read({ ...RULE, scope: 'set', general: true }).rules[0])).not.toEqual(expect.arrayContaining(['scope']));
});

test('a method of a rule finds the rule', () => {
  class Team {
    readonly id = 'acme/team';
    readonly severity = 'error';
    readonly title = 'x';
    readonly seen: string[] = [];
    set() { this.seen.push('set'); }
  }
  const rule = new Team();
  read(rule).rules[0].set!({} as any, () => undefined, {} as any);
  expect(rule.seen).toEqual(['set']);
});

test.each([
  [{ id: 'pdb-present' }, '"pdb-present" is a rule of cdk8s-stateful already; write the name of your organisation in front, for example \'acme/pdb-present\''],
  [{ id: 'team' }, '"team" could be the name of a rule that a later release of cdk8s-stateful brings; write the name of your organisation in front, for example \'acme/team\''],
  [{ id: '../x' }, '"../x" is not an id; write lower-case letters, digits and - on both sides of one /, for example \'acme/storage-class\''],
  [{ id: undefined }, 'id is not set; write the name of your organisation and one of the rule, for example \'acme/storage-class\''],
  [{ severity: 'fatal' }, 'severity is "fatal"; write error, warning, info'],
  [{ title: ' ' }, 'title is " "; write one sentence that is true when all is well'],
  [{ help: 3 }, 'help is 3; write a text, or leave it out'],
  [{ set: 'x' }, 'set is "x"; write a function, or leave it out'],
  [{ set: undefined }, 'it checks nothing; write set: (set, report) => { … } for each StatefulSet, or all: ({ objects }, report) => { … } for every object'],
])('fails on a rule with %j', (change, message) => {
  expect(messages([{ ...RULE, ...change }])).toEqual([expect.stringContaining(message)]);
});

test('everything that is wrong is told at once, with the file and the rule', () => {
  const files = ['a.js', 'b.js', 'gone.js', 'a.js', 'none.js'];
  const modules: Record<string, unknown> = { 'a.js': RULE, 'b.js': [{ ...RULE, severity: 'x', title: 3 }, RULE, 7], 'none.js': { helper: 1 } };
  const { rules, problems } = foreignRules(files, (file) => file in modules ? { exported: modules[file] } : { problem: 'there is no such file' });
  expect(rules.map(({ id }) => id)).toEqual(['acme/team']);
  expect(problems.map(({ index, message }) => `${index} ${message.split(';')[0]}`)).toEqual([
    '1 b.js: acme/team: severity is "x"',
    '1 b.js: acme/team: title is 3',
    '1 b.js: acme/team: a.js exports a rule of this id already',
    '1 b.js: rule 3 of 3: this is 7, not a rule',
    '2 gone.js: there is no such file',
    '3 a.js: the file is in the list already',
    '4 none.js: it exports helper, and no rule',
  ]);
});
