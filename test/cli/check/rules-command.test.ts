import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { listRules } from '../../../src/cli/check/list-rules';
import { RULES } from '../../../src/rules/engine';
import { manifest } from '../../check/manifests';
import { ran } from '../terminal';

describe('listing the rules', () => {
  test('prints a line for every rule, and marks those that the API server enforces', () => {
    const lines = listRules('text', undefined).split('\n');
    for (const { id, severity, title } of RULES) {
      expect(lines.find((line) => line.startsWith(`${id} `))).toMatch(
        new RegExp(`^${id} +${severity} +${RegExp.escape(title)}( \\*)?$`),
      );
    }
    expect(lines[lines.length - 2]).toMatch(
      /^\d+ rules; \* marks what the API server of Kubernetes 1\.38 also rejects$/,
    );
  });

  test('names the tested Kubernetes versions if the requested version is newer', () => {
    expect(listRules('text', '1.40')).toMatch(
      / of Kubernetes 1\.40 also rejects, based on tests with 1\.28 to 1\.38\n$/,
    );
  });

  test('includes the Kubernetes version in the JSON', () => {
    const { kubernetesVersion, rules } = JSON.parse(listRules('json', 'v1.34.2'));
    expect(kubernetesVersion).toBe('1.34');
    expect(rules.find(({ id }: any) => id === 'mount-volume-exists').rejected).toBe(true);
  });

  test.each([
    ['yaml', undefined, '--format yaml is neither text nor json'],
    [
      'text',
      '1.2',
      '--kubernetes-version 1.2 is not a Kubernetes version of 1.27 or later; write a version such as 1.31',
    ],
  ])(
    'fails for the format %s with the Kubernetes version %s, and says which is invalid',
    (format, version, message) => {
      expect(() => listRules(format, version)).toThrow(message);
    },
  );
});

describe('custom rules', () => {
  /** What a platform team writes: claims of a known class, and a label on every Service. */
  const RULES = `module.exports = [
  {
    id: 'acme/team-label',
    severity: 'error',
    title: 'every set says whose it is',
    help: '## Why\\n\\nNobody is called for a set without a team.',
    set: (set, report) => set.labels.team || report({ object: set.object, path: ['metadata', 'labels'], message: 'there is no label team; nobody is called', fix: 'write the label team' }),
  },
  {
    id: 'acme/service-team',
    severity: 'warning',
    title: 'every Service says whose it is',
    all: (all, report) => all.ofKind('Service').filter((one) => !one.metadata?.labels?.team)
      .forEach((object) => report({ object, path: ['metadata', 'labels'], message: 'there is no label team; nobody is called', fix: 'write the label team' })),
  },
];
`;

  let folder: string;
  const before = process.cwd();

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'own-rules-')));
    process.chdir(folder);
    write('platform/rules.js', RULES);
    write('.cdk8s-stateful.yaml', 'rules: [platform/rules.js]\n');
    write('x.yaml', manifest());
  });
  afterEach(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });

  function write(name: string, text: string) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }

  async function found(line = 'check x.yaml') {
    const { status, out } = await ran(`${line} --format json`);
    return [
      status,
      JSON.parse(out)
        .findings.filter(({ ruleId }: any) => /^(acme|ack)/.test(ruleId))
        .map(({ ruleId, severity, line: at }: any) => `${at} ${severity} ${ruleId}`),
    ];
  }

  const BOTH = ['6 warning acme/service-team', '19 error acme/team-label'];

  test.each(['text', 'json', 'sarif', 'junit', 'github'])(
    'have their findings printed in the format %s',
    async (format) => {
      const { status, out } = await ran(`check x.yaml --format ${format}`);
      expect([status, out]).toEqual([1, expect.stringContaining('acme/team-label')]);
      expect(out).toContain('there is no label team');
    },
  );

  test('make check fail, also when it runs in a subdirectory of the settings file', async () => {
    expect(await found()).toEqual([1, BOTH]);
    mkdirSync(join(folder, 'team'));
    process.chdir(join(folder, 'team'));
    expect(await found('check ../x.yaml')).toEqual([1, BOTH]);
  });

  test('can be silenced like built-in rules: by annotation, suppression, severity, option and baseline', async () => {
    write(
      'x.yaml',
      manifest({
        '  labels: {app: db}\nspec:\n  serviceName':
          "  labels: {app: db}\n  annotations: {cdk8s-stateful.dev/ignore: 'acme/team-label: a test'}\nspec:\n  serviceName",
      }),
    );
    expect(await found()).toEqual([0, BOTH.slice(0, 1)]);
    write('x.yaml', manifest());
    write(
      '.cdk8s-stateful.yaml',
      'rules: [platform/rules.js]\nseverities: {acme/service-team: info}\nsuppressions: [{rule: acme/team-label, reason: a test}]\n',
    );
    expect(await found()).toEqual([0, ['6 info acme/service-team']]);
    write('.cdk8s-stateful.yaml', 'rules: [platform/rules.js]\ndisable: [acme/service-team]\n');
    expect(await found('check x.yaml --disable acme/team-label')).toEqual([0, []]);
    const stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(await found('check x.yaml --record-rule acme/team-label')).toEqual([0, []]);
    expect(await found()).toEqual([0, []]);
    stderr.mockRestore();
  });

  test('with the prefix acme/ make it an error to acknowledge an unknown acme/ rule, but not an unknown rule with another prefix', async () => {
    const annotated = (id: string) =>
      manifest({
        '  labels: {app: db}\nspec:\n  serviceName': `  labels: {app: db, team: a}\n  annotations: {cdk8s-stateful.dev/ignore: '${id}: a test'}\nspec:\n  serviceName`,
      });
    write('x.yaml', annotated('acme/team-labl'));
    expect(await found()).toEqual([1, [BOTH[0], '20 error acknowledgement']]);
    write('x.yaml', annotated('other/team-labl'));
    expect(await found()).toEqual([0, [BOTH[0]]]);
  });

  test('appear in the list of rules, and --explain prints their own help', async () => {
    expect((await ran('rules')).out).toMatch(/^acme\/team-label +error +every set says whose it is$/m);
    expect((await ran('check --explain acme/team-label')).out).toBe(
      'acme/team-label (error)\n\nevery set says whose it is\n\n## Why\n\nNobody is called for a set without a team.\n\nsource: platform/rules.js\n',
    );
    expect(await ran('check --explain acme/team')).toMatchObject({
      status: 2,
      err: expect.stringContaining(
        'there is no rule acme/team; write an id that cdk8s-stateful rules lists, for example acme/team-label',
      ),
    });
  });

  test('that cannot be loaded make check exit with 2, list every reason and write nothing', async () => {
    write(
      '.cdk8s-stateful.yaml',
      'rules:\n  - platform/rules.js\n  - platform/gone.js\n  - platform/none.js\nclosedWorld: maybe\n',
    );
    write('platform/none.js', 'module.exports = 3;');
    const { status, out, err } = await ran('check x.yaml --record-baseline');
    expect([status, out, existsSync(join(folder, '.cdk8s-stateful-baseline.jsonl'))]).toEqual([2, '', false]);
    expect(err).toContain('.cdk8s-stateful.yaml:3:5 rules[1]: platform/gone.js: there is no such file');
    expect(err).toContain('.cdk8s-stateful.yaml:4:5 rules[2]: platform/none.js: it exports no rule');
    expect(err).toContain('closedWorld: "maybe" is neither true nor false');
  });

  test('that throw make check exit with 2 and write nothing', async () => {
    write('platform/rules.js', RULES.replace('set.labels.team', 'set.object.metadata.gone.team'));
    const { status, out, err } = await ran('check x.yaml --record-baseline');
    expect([status, out, existsSync(join(folder, '.cdk8s-stateful-baseline.jsonl'))]).toEqual([2, '', false]);
    expect(err).toContain(
      "platform/rules.js: acme/team-label: it throws for StatefulSet prod/db: Cannot read properties of undefined (reading 'team') (line 7); any field of a manifest may be missing, so read fields with ?.",
    );
  });

  test('are not loaded by diff, although it reads the same settings', async () => {
    write('platform/rules.js', 'throw new Error("run");');
    expect(await ran('diff x.yaml x.yaml')).toMatchObject({ status: 0, err: '' });
  });
});

describe('the rules command', () => {
  test('lists the rules as text and as JSON', async () => {
    const { status, out } = await ran('rules');
    expect([status, out.split('\n').some((line) => /^pdb-quorum +error +/.test(line))]).toEqual([0, true]);
    expect(JSON.parse((await ran('rules --format json')).out).rules.length).toBeGreaterThan(100);
  });

  test('exits with 2 for an invalid version or format', async () => {
    expect(await ran('rules --format yaml')).toMatchObject({
      status: 2,
      out: '',
      err: expect.stringContaining('error: --format yaml is neither text nor json'),
    });
    expect(await ran('rules --kubernetes-version 1')).toMatchObject({ status: 2, out: '' });
  });
});
