import { compared } from './reports/compared';
import { needsManualSteps } from '../../src/changes/change';
import { jsonChanges } from '../../src/changes/reports/json';
import { markdownChanges, MARKER } from '../../src/changes/reports/markdown';
import { partsOf } from '../../src/changes/reports/parts';
import { totalsOf } from '../../src/changes/reports/report';
import { rowsOf } from '../../src/changes/reports/rows';
import { scriptOf } from '../../src/changes/reports/script';
import { textChanges } from '../../src/changes/reports/text';
import { valuesOf } from '../../src/changes/reports/values';

describe('json', () => {
  test('one object: changes with their places, forecasts, and what is to be known beside them', () => {
    expect(JSON.parse(jsonChanges(compared({ 'db:1.2.3': 'db:1.2.4' }, { notices: ['n'] })))).toEqual({
      changes: [
        {
          ruleId: 'diff-template',
          severity: 'info',
          effect: 'rolling-restart',
          kind: 'StatefulSet',
          namespace: 'prod',
          name: 'db',
          path: 'spec.template.spec.containers[0].image',
          from: 'example.org/db:1.2.3',
          to: 'example.org/db:1.2.4',
          message: 'pods restart in this order: db-2, db-1, db-0',
          procedure: [],
          file: 'new.yaml',
          line: 31,
          column: 18,
        },
      ],
      forecasts: [{ namespace: 'prod', name: 'db', restarts: '2, 1, 0' }],
      notices: ['n'],
      notJudged: [],
      procedures: [],
      kubernetesVersion: '1.37',
    });
  });
});

describe('markdown', () => {
  test('a comment begins with its mark, and tells what needs a person before restarts and harmless changes', () => {
    expect(
      markdownChanges(
        compared({ 'db:1.2.3': 'db:1.2.4', 'replicas: 3': 'replicas: 2', 'port: 5432}\n---': 'port: 5433}\n---' }),
      ),
    ).toBe(`${MARKER}
**0 rejected changes, 1 hazard, 1 rolling restart**: 1 of 1 StatefulSet changed, checked for Kubernetes 1.37

**Needs action before it is applied**

- StatefulSet \`prod/db\`: removes db-2; their PVCs are kept (data-db-2), so scaling up later brings the old data back; there are no tested steps for this change (\`diff-replicas-down\`)
  - \`spec.replicas\`: \`3 → 2\` (\`new.yaml:22\`)
  - to accept it, add this to the annotations of the StatefulSet: \`accept.cdk8s-stateful.dev/diff-replicas-down-9d2ae564: "<reason>"\`
  - or add this to acceptedHazards in .cdk8s-stateful.yaml: \`diff-replicas-down-9d2ae564: "<reason>"\`

**Changes to review**

- StatefulSet \`prod/db\`
  - \`Service db, spec.ports\`: port 5432 changes or is removed; clients and peers that use its old number or name no longer reach the pods

**Rolling restarts**

- StatefulSet \`prod/db\`: pods restart in this order: db-1, db-0 (\`diff-template\`)
  - \`container db, image\`: \`"example.org/db:1.2.3" → "example.org/db:1.2.4"\` (\`new.yaml:31\`)

<details><summary>Changes without a restart: 1</summary>

- StatefulSet \`prod/db\`: takes effect immediately; no pod restarts (\`diff-service\`)
  - \`Service spec.ports[sql].port\`: \`5432 → 5433\` (\`new.yaml:12\`)

</details>
`);
  });

  test('a comment never grows longer than GitHub takes; hazards come first, and what is left out is counted', () => {
    const report = compared({ 'db:1.2.3': 'db:1.2.4' });
    const [change] = report.changes;
    const changes = Array.from({ length: 2000 }, (_, i) => ({
      ...change,
      name: `s${i}`,
      message: `${i} ${'x'.repeat(i % 90)}`,
      effect: i < 1990 ? ('none' as const) : ('hazard' as const),
    }));
    const text = markdownChanges({ ...report, changes, setOf: () => undefined });
    expect(text.length).toBeLessThanOrEqual(65536);
    expect(text.length).toBeGreaterThan(64000);
    expect(text.match(/prod\/s199\d`/g)).toHaveLength(10);
    expect(text).toMatch(
      /<\/details>\n\n\d+ more changes did not fit into this comment\. Run `cdk8s-stateful diff` without `--format markdown` to see everything\.\n$/,
    );
  });

  test('nothing that was given is markup, calls somebody or links an issue', () => {
    const text = markdownChanges(compared({ 'db:1.2.3': 'db:`<b>' }, { notices: ['<img> @team #12 *x*'] }));
    expect(text).toContain('> \\<img\\> @<!-- -->team #<!-- -->12 \\*x\\*');
    expect(text).toContain('`` "example.org/db:1.2.3" → "example.org/db:`<b>" ``');
  });

  test('a procedure is folded below the changes that need it, in a block that can be copied', () => {
    const text = markdownChanges(compared({ 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel' }));
    expect(text).toMatch(
      /\n\n<details><summary>StatefulSet prod\/db: manual steps<\/summary>\n\n```sh\n# before: [^]+\nkubectl apply -f new\.yaml\n[^]+\n```\n\n<\/details>\n\n$/,
    );
  });

  test('procedures take no room from the refusals of other sets, and those that do not fit are counted', () => {
    const names = Array.from({ length: 60 }, (_, i) => `s${i}`);
    const report = compared({ 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel' }, {}, names);
    const text = markdownChanges({
      ...report,
      changes: report.changes.map((change, i) => ({ ...change, message: `refusal ${i}` })),
      setOf: () => undefined,
    });
    expect(text.match(/^- StatefulSet /gm)).toHaveLength(60);
    expect(text.length).toBeLessThanOrEqual(65536);
    expect(text).toContain(`\n${60 - text.match(/^```sh$/gm)!.length} more scripts did not fit into this comment.`);
  });
});

describe('parts', () => {
  test('what needs a person comes first, and changes of which the same is said are one point', () => {
    const [part] = partsOf(
      compared({
        'db:1.2.3': 'db:1.2.4',
        'serviceName: db': 'serviceName: other',
        'containerPort: 5432': 'containerPort: 5433',
      }),
    );
    expect([part.title, part.restarts]).toEqual(['StatefulSet prod/db', 'none']);
    expect(part.entries.map(({ ruleId, effect, changes }) => `${effect} ${ruleId} ${changes.length}`)).toEqual([
      'rejected diff-service-name 1',
      'rolling-restart diff-template 2',
    ]);
  });

  test('sets that differ by their name alone are told once, whatever words have the name in them', () => {
    const parts = partsOf(compared({ 'db:1.2.3': 'db:1.2.4' }, {}, ['db', 'es', 'a']));
    expect(parts.map(({ title, sameChanges }) => [title, sameChanges])).toEqual([
      ['StatefulSet prod/db', ['StatefulSet prod/es', 'StatefulSet prod/a']],
    ]);
  });

  test('a refusal and a hazard need a person', () => {
    expect(
      (['none', 'in-place', 'rolling-restart', 'rejected', 'hazard'] as const).filter((effect) =>
        needsManualSteps({ effect }),
      ),
    ).toEqual(['rejected', 'hazard']);
  });

  test('the signature of sets leaves out their commands, and a point without a tried way says so', () => {
    const [part, ...others] = partsOf(compared({ 'serviceName: db': 'serviceName: other' }, {}, ['db', 'es']));
    expect([
      part.procedure?.name,
      part.sameChanges,
      others,
      part.entries.map(({ lacksProcedure }) => lacksProcedure),
    ]).toEqual(['db', ['StatefulSet prod/es'], [], [false]]);
    const [selector] = partsOf(
      compared({
        'matchLabels: {app: db}\n  template:\n    metadata:\n      labels: {app: db}':
          'matchLabels: {app: x}\n  template:\n    metadata:\n      labels: {app: x}',
      }),
    );
    expect([selector.procedure, selector.entries[0].lacksProcedure]).toEqual([undefined, true]);
  });
});

describe('report', () => {
  test('totals count refusals, hazards and sets whose pods restart', () => {
    const report = compared({ 'replicas: 3': 'replicas: 2', 'db:1.2.3': 'db:1.2.4' }, {}, ['db', 'es']);
    expect(totalsOf(report, partsOf(report))).toEqual({
      counts: '0 rejected changes, 2 hazards, 2 rolling restarts',
      seen: '2 of 2 StatefulSets changed',
    });
  });

  test('a change is shown with field, values and place; of a neighbour its kind, and its name where that is another one', () => {
    const report = compared({ 'port: 5432}\n---': 'port: 5433}\n---' });
    const [point] = partsOf(report)[0].entries;
    expect(rowsOf(point, 'db', report)).toEqual([
      { file: 'new.yaml', line: 12, column: 25, field: 'Service spec.ports[sql].port', values: '5432 → 5433' },
    ]);
    expect(rowsOf(point, 'x', report)[0].field).toBe('Service db spec.ports[sql].port');
    const whole = { ...point.changes[0], kind: 'StatefulSet', path: '', from: null, to: null, file: undefined };
    expect(textChanges({ ...report, changes: [whole], notJudged: [], setOf: () => undefined })).toMatch(
      /\n {4}StatefulSet\n$/,
    );
    const copy = { name: 'copy', image: 'busybox', command: ['sh', '-c', 'x'.repeat(80)] };
    expect(valuesOf({ from: [copy], to: null })).toBe('removed: copy');
    expect(valuesOf({ from: null, to: [copy] })).toBe('new: copy');
    expect(valuesOf({ from: null, to: 4 })).toBe('new: 4');
    expect(valuesOf({ from: ['-a', '-b', '-c'], to: ['-a', '-d', '-c'] })).toBe('["-b"] → ["-d"]');
    expect(valuesOf({ from: ['-a'], to: ['-a', '-b'] })).toBe('gains ["-b"]');
    expect(valuesOf({ from: ['-a', '-b'], to: ['-a'] })).toBe('loses ["-b"]');
    expect(valuesOf({ from: ['-a', '-b'], to: ['-b', '-a'] })).toBe('["-a","-b"] → ["-b","-a"]');
  });
});

describe('script', () => {
  test('a procedure is a script: each command below a comment that says what it is for, and each check below what it must print', () => {
    const step = { what: 'do it', command: 'a', check: 'b', prints: 'c' };
    expect(
      scriptOf({
        namespace: 'prod',
        name: 'db',
        ruleIds: [],
        before: [
          { what: 'nobody else is there' },
          { what: 'all is well', command: 'd', prints: 'e' },
          { what: 'this is no harm', command: 'f' },
        ],
        steps: [step],
        back: [step],
      }),
    ).toEqual([
      '# before: nobody else is there',
      '# before: all is well; check that the output ends with: e',
      'd',
      '# before: this is no harm',
      'f',
      '# 1. do it',
      'a',
      '# check that the output ends with: c',
      'b',
      '# to roll back from any step:',
      '# do it',
      'a',
      '# check that the output ends with: c',
      'b',
    ]);
  });
});

describe('text', () => {
  test('totals first, then each set with its forecast, and what needs a person before what does not', () => {
    expect(textChanges(compared({ 'db:1.2.3': 'db:1.2.4', 'replicas: 3': 'replicas: 2' }, { notices: ['half of it'] })))
      .toBe(`0 rejected changes, 1 hazard, 1 rolling restart: 1 of 1 StatefulSet changed
checked for Kubernetes 1.37
note: half of it

StatefulSet prod/db, restarts db-1, db-0
  hazard diff-replicas-down: removes db-2; their PVCs are kept (data-db-2), so scaling up later brings the old data back; there are no tested steps for this change
    new.yaml:22:13 spec.replicas: 3 → 2
    to accept it, add this to the annotations of the StatefulSet:
      accept.cdk8s-stateful.dev/diff-replicas-down-9d2ae564: "<reason>"
    or add this to acceptedHazards in .cdk8s-stateful.yaml:
      diff-replicas-down-9d2ae564: "<reason>"
  rolling-restart diff-template: pods restart in this order: db-1, db-0
    new.yaml:31:18 container db, image: "example.org/db:1.2.3" → "example.org/db:1.2.4"
`);
  });

  test('without a change there are the totals, and how to name a version', () => {
    expect(textChanges(compared({}, { isChosen: false }))).toBe(
      '0 rejected changes, 0 hazards, 0 rolling restarts: 0 of 1 StatefulSet changed\nno hazard found\nchecked for Kubernetes 1.37 (set another version with --kubernetes-version)\n',
    );
  });

  test('a terminal gets lines that fit, colours, and a few of many names', () => {
    const names = Array.from({ length: 20 }, (_, i) => `s${i}`);
    const text = textChanges(
      compared({ 'serviceName: db': 'serviceName: other' }, { width: 60, colours: true }, names),
    );
    const prose = text.split('\n').filter((line) => !/new\.yaml|^ *(kubectl|grep|\(set) /.test(line));
    expect(prose.every((line) => line.length <= 70)).toBe(true);
    expect(text).toContain('\u001b[31mrejected\u001b[0m diff-service-name');
    expect(text.replace(/\n +/g, ' ')).toContain(
      'the same changes apply to prod/s1, prod/s2, prod/s3, prod/s4, prod/s5, prod/s6, prod/s7, prod/s8, … and 11 more; --format json lists all of them',
    );
  });

  test('nothing that was given commands a terminal or a log', () => {
    expect(textChanges(compared({ 'db:1.2.3': '"::error::\\e[31m"' }))).not.toMatch(/\u001b|^\s*::error/m);
  });

  test('a procedure stands once below the changes that need it, as lines for a shell', () => {
    const text = textChanges(
      compared(
        { 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel\n  revisionHistoryLimit: 3' },
        { minor: 28 },
      ),
    );
    expect(text.match(/manual steps:\n/g)).toHaveLength(1);
    expect(text).toContain(
      '\n    # 3. delete the StatefulSet but keep its pods running\n' +
        '    kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found\n',
    );
    expect(text).not.toContain('there are no tested steps for this change');
  });
});

describe('for a reviewer', () => {
  test('the image comes before other fields, and labels share a line', () => {
    const report = compared({
      'db:1.2.3': 'db:1.2.4\n          args: [-v]',
      'db}\n    spec:': 'db, chart: b, version: c}\n    spec:',
    });
    expect(
      rowsOf(partsOf(report)[0].entries[0], 'db', report).map(({ field, values }) => `${field}: ${values}`),
    ).toEqual([
      'container db, image: "example.org/db:1.2.3" → "example.org/db:1.2.4"',
      'container db, args: new: ["-v"]',
      'labels and annotations: chart, version',
    ]);
  });

  test('a long value keeps its beginning and its difference, and an argument its flag', () => {
    const [from, to] = ['1', '2'].map((digit) => `--peers=${'a'.repeat(99)}${digit}${'z'.repeat(99)}`);
    expect(valuesOf({ from, to })).toMatch(/^"--peers=a{11}…a{20}1z{20}… → "--peers=a{11}…a{20}2z{20}…$/);
    expect(valuesOf({ from: ['-v', '--port', '1'], to: ['-v', '--port', '2'] })).toBe(
      '["--port","1"] → ["--port","2"]',
    );
  });

  test('of many pods the first three and the last are named', () => {
    const report = compared({ 'db:1.2.3': 'db:1.2.4' });
    const forecasts = [{ ...report.forecasts[0], restarts: '10+9, 8, 7, 6, 5, 4, 3, 2, 1, 0' }];
    expect(textChanges({ ...report, forecasts })).toContain('prod/db, restarts db-10+db-9, db-8, db-7, …, db-0\n');
  });

  describe.each([
    ['text', textChanges],
    ['Markdown', markdownChanges],
  ])('%s', (_, format) => {
    const report = compared({ 'db:1.2.3': 'db:1.2.4' }, { setOf: () => undefined });
    const hazard = { ...report.changes[0], effect: 'hazard' as const };

    test('has the lines that accept a hazard', () => {
      const text = format({ ...report, changes: [{ ...hazard, accept: { annotation: 'a: b', setting: '- c' } }] });
      expect(text).toMatch(
        /annotations of the StatefulSet:\s+`?a: b[^]+acceptedHazards in .cdk8s-stateful.yaml:\s+`?- c/,
      );
      expect(text).not.toContain('no hazard found');
    });

    test('says what was accepted and why, and what was not judged', () => {
      const text = format({
        ...report,
        changes: [{ ...hazard, accepted: 'restored' }],
        notJudged: [{ namespace: 'prod', name: 'db', topic: 'version', field: 'image', message: 'no version' }],
      });
      expect(text).toContain('1 hazard accepted, no others found, but 1 change to review');
      expect(text).toContain('reason: restored');
      expect(text).toMatch(/prod\/db`?\n[ -]+`?image`?: no version/);
    });
  });
});
