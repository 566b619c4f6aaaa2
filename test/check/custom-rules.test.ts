import { readFileSync } from 'fs';
import { join } from 'path';
import { manifest } from './manifests';
import { catalogue, describe as described } from '../../src/check/engine/catalogue';
import { Check } from '../../src/check/engine/check';
import { foreignRules } from '../../src/check/engine/custom-rules/foreign-rules';
import { INPUT_RULES, inputRule, isUnusable } from '../../src/check/engine/input/input-rules';
import { DEFAULT_SETTINGS } from '../../src/check/engine/settings/settings';
import { RULES } from '../../src/rules/engine';
import { ManifestRule } from '../../src/rules/manifest-rule';

describe('the list of rules', () => {
  test('contains every rule once, including the rules about input files and acknowledgements', () => {
    const ids = catalogue(28).map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).toEqual([
      ...RULES.map(({ id }) => id),
      'acknowledgement',
      'input-unreadable',
      'input-not-text',
      'yaml-syntax',
      'yaml-template',
      'yaml-document-end',
      'yaml-duplicate-key',
      'yaml-odd-letter',
      'yaml-lost-letter',
      'input-kind',
      'input-without-objects',
      'input-kustomization',
      'input-build-failed',
      'input-placeholder',
      'input-version',
    ]);
  });

  test('marks a rule as enforced by the API server only for the Kubernetes versions that enforce it', () => {
    const rejected = (minor: number) => catalogue(minor).find(({ id }) => id === 'mount-volume-exists')!.rejected;
    expect([rejected(28), rejected(34)]).toEqual([false, true]);
  });

  test('describes an unknown rule as an error whose title is its id', () => {
    expect(described('gone')).toMatchObject({ title: 'gone', severity: 'error' });
  });
});

describe('loading custom rules', () => {
  const RULE = { id: 'acme/team', severity: 'warning', title: 'every set says whose it is', set: () => undefined };
  const read = (exported: unknown) => foreignRules(['rules/acme.js'], () => ({ exported }));
  const messages = (exported: unknown) => read(exported).problems.map(({ message }) => message);

  test.each([
    ['the rule itself', RULE],
    ['a list of rules', [RULE]],
    ['the rule under a name', { team: RULE }],
    ['the rule as its default export', { default: [RULE] }],
    ['the rule beside other values', { CLASSES: ['fast'], limit: 3, isFast: () => true, team: RULE }],
    ['the same rule under two names', { team: RULE, default: [RULE] }],
  ])('finds a rule in a module that exports %s', (_, exported) => {
    const { rules, problems } = read(exported);
    expect([rules.map(({ id }) => id), problems]).toEqual([['acme/team'], []]);
  });

  test('uses the path of the file as the source of a rule that gives no source', () => {
    expect(read([RULE, { ...RULE, id: 'acme/b', source: 'decision 12' }]).rules.map(({ source }) => source)).toEqual([
      'rules/acme.js',
      'decision 12',
    ]);
  });

  test('drops the property `constraints` from a custom rule, because it is internal', () => {
    expect(Object.keys(read({ ...RULE, constraints: [], general: true }).rules[0])).not.toEqual(
      expect.arrayContaining(['constraints']),
    );
  });

  test('keeps `this` bound to the rule in its methods', () => {
    class Team {
      readonly id = 'acme/team';
      readonly severity = 'error';
      readonly title = 'x';
      readonly seen: string[] = [];
      set() {
        this.seen.push('set');
      }
    }
    const rule = new Team();
    read(rule).rules[0].set!({} as any, () => undefined, {} as any);
    expect(rule.seen).toEqual(['set']);
  });

  test.each([
    [
      { id: 'pdb-present' },
      '"pdb-present" is already a rule of cdk8s-stateful; prefix it with the name of your organisation, for example \'acme/pdb-present\'',
    ],
    [
      { id: 'team' },
      '"team" could clash with a rule in a later release of cdk8s-stateful; prefix it with the name of your organisation, for example \'acme/team\'',
    ],
    [
      { id: '../x' },
      '"../x" is not a valid id; write lower-case letters, digits and - on both sides of one /, for example \'acme/storage-class\'',
    ],
    [
      { id: undefined },
      "id is not set; write the name of your organisation, a slash and the name of the rule, for example 'acme/storage-class'",
    ],
    [{ severity: 'fatal' }, 'severity is "fatal"; write one of error, warning, info'],
    [{ title: ' ' }, 'title is " "; write one sentence that is true when the rule passes'],
    [{ help: 3 }, 'help is 3; write a string, or leave it out'],
    [{ set: 'x' }, 'set is "x"; write a function, or leave it out'],
    [
      { set: undefined },
      'the rule checks nothing; write set: (set, report) => { … } to check each StatefulSet, or all: ({ objects }, report) => { … } to check all objects',
    ],
  ])('rejects a rule with %j', (change, message) => {
    expect(messages([{ ...RULE, ...change }])).toEqual([expect.stringContaining(message)]);
  });

  test('reports all problems at once, each with its file and its rule', () => {
    const files = ['a.js', 'b.js', 'gone.js', 'a.js', 'none.js'];
    const modules: Record<string, unknown> = {
      'a.js': RULE,
      'b.js': [{ ...RULE, severity: 'x', title: 3 }, RULE, 7],
      'none.js': { helper: 1 },
    };
    const { rules, problems } = foreignRules(files, (file) =>
      file in modules ? { exported: modules[file] } : { problem: 'there is no such file' },
    );
    expect(rules.map(({ id }) => id)).toEqual(['acme/team']);
    expect(problems.map(({ index, message }) => `${index} ${message.split(';')[0]}`)).toEqual([
      '1 b.js: acme/team: severity is "x"',
      '1 b.js: acme/team: title is 3',
      '1 b.js: acme/team: a.js already exports a rule with this id',
      '1 b.js: rule 3 of 3: this is 7, not a rule',
      '2 gone.js: there is no such file',
      '3 a.js: the file is already in the list',
      '4 none.js: it exports helper, and no rule',
    ]);
  });
});

describe('running custom rules', () => {
  const rule = (id: string, rest: Partial<ManifestRule>): ManifestRule => ({
    id,
    severity: 'warning',
    title: 'x',
    ...rest,
  });

  /** What rules of an organisation say of one set and its Service. */
  function check(...exported: ManifestRule[]) {
    const { rules } = foreignRules(['acme.js'], () => ({ exported }));
    const run = new Check({ ...DEFAULT_SETTINGS, rules });
    run.add({ file: 'x.yaml', text: manifest() });
    return run.run().findings.filter(({ ruleId }) => ruleId.startsWith('acme/'));
  }

  const problem = (object: any) => ({ object, path: ['spec'], message: 'a; b', fix: 'c' });

  test('calls set() with a StatefulSet and its Service, calls all() with every object, and adds positions to the findings', () => {
    const all: ManifestRule['all'] = ({ objects, ofKind, find }, report) => {
      for (const object of objects) {
        if (find(object.kind, 'prod', 'db') === ofKind(object.kind)[0]) {
          report({ ...problem(object), severity: 'error' });
        }
      }
    };
    const found = check(
      rule('acme/set', { set: (set, report) => report({ ...problem(set.service), message: set.name }) }),
      rule('acme/all', { docsUrl: 'https://acme.example/all', all }),
    );
    expect(
      found.map(({ ruleId, severity, kind, line, message, docsUrl }) => [
        ruleId,
        severity,
        kind,
        line,
        message,
        docsUrl,
      ]),
    ).toEqual([
      ['acme/set', 'warning', 'Service', expect.any(Number), 'db', undefined],
      ['acme/all', 'error', 'Service', expect.any(Number), 'a; b', 'https://acme.example/all'],
      ['acme/all', 'error', 'StatefulSet', expect.any(Number), 'a; b', 'https://acme.example/all'],
    ]);
  });

  test('makes a finding impossible to acknowledge if rejected() of its rule returns true', () => {
    const [soft, hard] = check(
      rule('acme/soft', { set: (set, report) => report(problem(set.object)) }),
      rule('acme/hard', { rejected: () => true, set: (set, report) => report(problem(set.object)) }),
    );
    expect([soft.acknowledgeable, hard.acknowledgeable]).toEqual([true, false]);
  });

  test.each<[Partial<ManifestRule>, string]>([
    [
      { set: ({ object }) => object.metadata.gone.team },
      "acme.js: acme/x: it throws for StatefulSet prod/db: Cannot read properties of undefined (reading 'team'); any field of a manifest may be missing, so read fields with ?.",
    ],
    [
      {
        all: () => {
          throw new Error('no budget');
        },
      },
      'acme.js: acme/x: it throws: no budget; correct the rule, or remove its file from the rules setting',
    ],
    [
      {
        all: () => {
          throw undefined;
        },
      },
      'acme.js: acme/x: it throws: undefined; correct',
    ],
    [
      {
        all: async () => {
          throw new Error('late');
        },
      },
      'acme.js: acme/x: it is asynchronous, so its findings arrive too late; remove async',
    ],
    [
      { all: (_, report) => report('x' as any) },
      'it reports a problem that is "x"; write report({ object, path, message, fix })',
    ],
    [
      { all: ({ objects }, report) => objects.forEach((object) => report(problem({ ...object }))) },
      'it reports a problem whose object is not among the checked objects, and 1 more time; pass the object that the rule received',
    ],
    [
      { set: ({ object }, report) => report({ ...problem(object), path: 'spec.replicas' as any }) },
      'it reports a problem whose path is "spec.replicas"; write the keys and indices',
    ],
    [
      { set: ({ object }, report) => report({ ...problem(object), fix: undefined as any }) },
      'it reports a problem whose fix is not set; write a string for fix',
    ],
    [
      { set: ({ object }, report) => report({ ...problem(object), severity: 'fatal' as any }) },
      'it reports a problem whose severity is "fatal"; write one of error, warning, info',
    ],
  ])('throws an error for the faulty rule %o', (rest, message) => {
    expect(() => check(rule('acme/x', rest))).toThrow(message);
  });

  test('reports all rules that throw in one error', () => {
    expect(() =>
      check(
        rule('acme/a', {
          set: () => {
            throw new Error('1');
          },
        }),
        rule('acme/b', {
          all: () => {
            throw new Error('2');
          },
        }),
      ),
    ).toThrow(/acme\/a.*\n.*acme\/b/);
  });
});

describe('the rules about input files', () => {
  test('each have a section in the guide to checking', () => {
    const guide = readFileSync(join(__dirname, '../../docs/guides/checking.md'), 'utf8');
    expect([...guide.matchAll(/^### ((?:input|yaml)-.+)$/gm)].map(([, id]) => id)).toEqual(
      INPUT_RULES.map(({ id }) => id),
    );
  });

  test('have the severity error if their finding means that some objects could not be checked', () => {
    expect(INPUT_RULES.filter(({ unusable, severity }) => unusable && severity !== 'error')).toEqual([]);
  });

  test('are found by inputRule(), which returns nothing for a rule about objects', () => {
    expect([inputRule('yaml-syntax')?.unusable, inputRule('pdb-present')]).toEqual([true, undefined]);
  });

  test('count a YAML syntax error as making the input unusable, but not a duplicate key', () => {
    expect(['yaml-syntax', 'yaml-duplicate-key', 'pdb-present'].map((ruleId) => isUnusable({ ruleId }))).toEqual([
      true,
      false,
      false,
    ]);
  });
});
