import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, Chart, Size, Testing } from 'cdk8s';
import { Validation, ValidationContext } from 'cdk8s-cli/plugins';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { manifest, manifestWithClaim } from './manifests';
import {
  ManifestAssertions,
  ManifestChecker,
  ManifestCheckerProps,
  ManifestDiff,
  ManifestValidation,
  StatefulWorkload,
} from '../../src';
import { manifestParts, objectsOf } from '../../src/diff/private/manifest-parts';
import { renderedServer } from '../servers/every-class';

const BROKEN = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' });

describe('ManifestAssertions', () => {
  const GADGET = { apiVersion: 'example.org/v1', kind: 'Gadget', metadata: { name: 'x' } };
  const set = (replicas: number) => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: {
      replicas,
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: {
        metadata: { labels: { app: 'db' } },
        spec: { restartPolicy: 'Never', containers: [{ name: 'db', image: 'x:1' }] },
      },
    },
  });

  test('accepts valid YAML', () => {
    expect(() => ManifestAssertions.expectNoErrors(manifest())).not.toThrow();
  });

  test('throws for YAML with errors, and lists them with their positions', () => {
    expect(() => ManifestAssertions.expectNoErrors(BROKEN)).toThrow(
      /^the manifests have 1 finding:\n  8:14 error governing-service-headless: Service prod\/db spec\.clusterIP: .+; .+$/,
    );
  });

  test('throws for a warning in expectNoWarnings()', () => {
    expect(() => ManifestAssertions.expectNoWarnings(manifest())).toThrow(/warning pdb-present: StatefulSet prod\/db/);
  });

  test('does not run a rule that its options disable', () => {
    expect(() => ManifestAssertions.expectNoErrors(BROKEN, { disable: ['governing-service-headless'] })).not.toThrow();
  });

  test('finds errors in a Chart, an App, an object and a list of objects', () => {
    const app = new App();
    const chart = new Chart(app, 'test');
    new ApiObject(chart, 'db', set(3));
    for (const manifests of [chart, app, set(3), [set(3)]]) {
      expect(() => ManifestAssertions.expectNoErrors(manifests)).toThrow(/restart-policy-always/);
    }
  });

  test('checks each chart of an app separately, so equal names in two charts do not collide', () => {
    const app = new App();
    for (const id of ['a', 'b']) {
      for (const object of [
        {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'db' },
          spec: { clusterIP: 'None', selector: { app: 'db' }, ports: [{ name: 'x', port: 1 }] },
        },
        {
          ...set(3),
          spec: {
            ...set(3).spec,
            template: { ...set(3).spec.template, spec: { containers: [{ name: 'db', image: 'x:1' }] } },
          },
        },
      ]) {
        new ApiObject(new Chart(app, `${id}-${object.kind.toLowerCase()}`), 'x', object);
      }
    }
    expect(() => ManifestAssertions.expectNoErrors(app)).not.toThrow();
  });

  test('throws for a value that contains no manifests, since nothing would be checked', () => {
    expect(() => ManifestAssertions.expectNoErrors(undefined)).toThrow(
      'undefined contains no manifests, so nothing would be checked; pass a Chart, an App, a YAML string or objects',
    );
    expect(() => ManifestAssertions.expectNoErrors(3)).toThrow('3 contains no manifests');
  });

  test.each<[string, (chart: Chart) => any]>([
    ['a Chart', (chart) => chart],
    ['an App', (chart) => App.of(chart)],
    ['an ApiObject', (chart) => chart.node.findChild('db')],
    ['a YAML string', () => JSON.stringify(set(3))],
    ['a list', () => [set(3)]],
    ['a list in a list', () => [GADGET, [set(3)]]],
    ['a List', () => ({ apiVersion: 'v1', kind: 'List', items: [set(3)] })],
  ])('finds the errors in the second element of an array if the first is valid and the second is %s', (_, broken) => {
    const chart = new Chart(new App(), 'test');
    new ApiObject(chart, 'db', set(3));
    expect(() => ManifestAssertions.expectNoErrors([GADGET, broken(chart)])).toThrow(/restart-policy-always/);
  });

  test('identifies a YAML string in a list by its index', () => {
    expect(() => ManifestAssertions.expectNoErrors([GADGET, [BROKEN]])).toThrow(
      /^the manifests have 1 finding:\n  element 1\[0\]:8:14 error governing-service-headless: /,
    );
  });

  test('checks the elements of a list together, so that one can be the Service of another', () => {
    const [service, statefulSet] = manifest().split('---\n');
    const settings = { closedWorld: true };
    expect(() => ManifestAssertions.expectNoErrors([statefulSet], settings)).toThrow(/governing-service-exists/);
    expect(() => ManifestAssertions.expectNoErrors([statefulSet, [service]], settings)).not.toThrow();
  });

  test('throws an error that names every element of a list that contains no manifest', () => {
    const chart = new Chart(new App(), 'test');
    const construct = new Construct(chart, 'db');
    expect(() =>
      ManifestAssertions.expectNoErrors([GADGET, null, [undefined, 3], {}, '# nothing', construct, () => 1]),
    ).toThrow(
      new Error(
        [
          'element 1 is null',
          'element 2[0] is undefined',
          'element 2[1] is 3',
          'element 3 is {}, an object without a kind',
          'element 5 is the Construct "test/db"',
          'element 6 is the function',
          'element 4 is a string that contains no Kubernetes object',
          'so it would not be checked; pass a Chart, an App, a YAML string or objects, or leave it out',
        ].join('\n'),
      ),
    );
  });

  test('throws for a construct that is not a Chart, an App or an ApiObject, even if it has a kind', () => {
    const chart = new Chart(new App(), 'test');
    const construct = Object.assign(new Construct(chart, 'db'), { apiVersion: 'apps/v1', kind: 'StatefulSet' });
    expect(() => ManifestAssertions.expectNoErrors(construct)).toThrow(
      'the Construct "test/db" contains no manifests, so nothing would be checked; pass a Chart',
    );
  });

  test('throws for manifests without any object, since there is nothing to check', () => {
    const empty = new App();
    new Chart(empty, 'empty');
    for (const manifests of [
      '',
      '# nothing\n',
      '---\na: 1\n',
      [],
      {},
      [[]],
      new Chart(new App(), 'empty'),
      new App(),
      empty,
    ]) {
      for (const assertion of [ManifestAssertions.expectNoErrors, ManifestAssertions.expectNoWarnings]) {
        expect(() => assertion(manifests)).toThrow(
          /^the manifests contain no objects, so there was nothing to check; pass /,
        );
      }
    }
  });

  test('accepts objects of kinds that no rule reads, and an app in which one chart is empty', () => {
    const app = new App();
    new Chart(app, 'empty');
    new ApiObject(new Chart(app, 'gadgets'), 'x', {
      apiVersion: 'example.org/v1',
      kind: 'Gadget',
      metadata: { name: 'x' },
    });
    expect(() => ManifestAssertions.expectNoErrors(app)).not.toThrow();
    expect(() => ManifestAssertions.expectNoErrors('kind: Gadget\n')).not.toThrow();
  });

  test('throws the syntax error for invalid YAML', () => {
    expect(() => ManifestAssertions.expectNoErrors('a: b: c')).toThrow(
      /^the manifests have 1 finding:\n  1:5 error yaml-syntax: this is not valid YAML: /,
    );
  });

  test('throws for an empty chart and for a list that contains itself, even beside valid objects', () => {
    const list: any[] = [GADGET, new Chart(new App(), 'empty')];
    list.push(list);
    expect(() => ManifestAssertions.expectNoErrors(list)).toThrow(
      /^element 1 is the Chart "empty", which contains no objects\nelement 2 is a list that contains itself\n/,
    );
  });

  test('treats an update as safe if it only restarts pods, but not if the API server rejects it or it removes members', () => {
    const changed = (from: string, to: string) => () =>
      ManifestAssertions.expectSafeUpdate(manifestWithClaim(), manifestWithClaim({ [from]: to }));
    expect(changed('db:1.2.3', 'db:1.2.4')).not.toThrow();
    expect(changed('serviceName: db', 'serviceName: x')).toThrow(
      new Error(
        'the manifests have 1 change to review before applying:\n  rejected diff-service-name: StatefulSet prod/db spec.serviceName: the API server rejects the whole StatefulSet: spec.serviceName: Invalid value: null: field is immutable\n    keep the old serviceName and its Service, and add a second Service if clients need the new name\n' +
          '    if kubectl get shows that the cluster already has the new value, add the annotation accept.cdk8s-stateful.dev/diff-service-name-3ea04520: "<reason>"',
      ),
    );
    expect(changed('replicas: 3', 'replicas: 2')).toThrow('hazard diff-replicas-down');
  });

  test('throws in expectNoRestarts() only if pods would restart or the input is invalid', () => {
    const changed = (from: string, to: string) => () =>
      ManifestAssertions.expectNoRestarts([manifest()], manifest({ [from]: to }));
    expect(changed('db:1.2.3', 'db:1.2.4')).toThrow(
      'the manifests have 1 change that would restart pods:\n  rolling-restart diff-template: StatefulSet prod/db spec.template.spec.containers[0].image: pods restart in this order: db-2, db-1, db-0',
    );
    expect(changed('replicas: 3', 'replicas: 5')).not.toThrow();
    expect(() => ManifestAssertions.expectNoRestarts(manifest(), 3)).toThrow(
      'the new manifests: 3 contains no manifests; pass a Chart, an App, a YAML string or objects',
    );
  });
});

describe('ManifestChecker', () => {
  const errors = (findings: any[]) =>
    findings
      .filter(({ severity }) => severity === 'error')
      .map(({ ruleId, file, line, column }) => ({ ruleId, file, line, column }));

  test('reports findings in YAML with their positions and the given file name', () => {
    const checker = new ManifestChecker();
    expect(errors(checker.checkYaml(BROKEN))).toEqual([
      { ruleId: 'governing-service-headless', file: '-', line: 8, column: 14 },
    ]);
    expect(errors(checker.checkYaml(BROKEN, 'deploy.yaml'))).toEqual([
      { ruleId: 'governing-service-headless', file: 'deploy.yaml', line: 8, column: 14 },
    ]);
    expect(errors(checker.checkYaml(manifest()))).toEqual([]);
  });

  test('reports invalid YAML as a finding instead of throwing', () => {
    expect(errors(new ManifestChecker().checkYaml('a: b: c'))).toEqual([
      { ruleId: 'yaml-syntax', file: '-', line: 1, column: 5 },
    ]);
  });

  test('reports findings in objects without positions, and does not modify the objects', () => {
    const objects: any[] = [
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'db', namespace: 'default' },
        spec: { clusterIP: '10.0.0.7', publishNotReadyAddresses: true, selector: { app: 'db' }, ports: [{ port: 1 }] },
      },
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name: 'db' },
        spec: {
          replicas: 2,
          serviceName: 'db',
          selector: { matchLabels: { app: 'db' } },
          template: {
            metadata: { labels: { app: 'db' } },
            spec: { containers: [{ name: 'db', image: 'x:1', args: ['db-0.db'] }] },
          },
        },
      },
    ];
    const before = JSON.stringify(objects);
    expect(errors(new ManifestChecker().checkObjects(objects))).toEqual([
      { ruleId: 'governing-service-headless', file: undefined, line: undefined, column: undefined },
    ]);
    expect(errors(new ManifestChecker().checkObjects([{ kind: 'List', items: objects }]))).toHaveLength(1);
    expect(JSON.stringify(objects)).toBe(before);
  });

  test('ignores values that are not Kubernetes objects', () => {
    expect(new ManifestChecker().checkObjects([null, 3, 'x', [], {}, { kind: 5 }, { kind: '' }])).toEqual([]);
  });

  test('throws if it is not given a string or a list, and says what to pass instead', () => {
    const checker = new ManifestChecker();
    expect(() => checker.checkYaml(undefined as any)).toThrow(
      new Error("checkYaml() was given undefined, which is not a string; write checkYaml(readFileSync(file, 'utf8'))"),
    );
    expect(() => checker.checkYaml(Buffer.from('a: 1') as any)).toThrow(
      'checkYaml() was given a Buffer, which is not a string',
    );
    expect(() => checker.checkObjects({ kind: 'Service' } as any)).toThrow(
      new Error(
        'checkObjects() was given {"kind":"Service"}, which is not a list of objects; write checkObjects([object]), or checkObjects(Testing.synth(chart))',
      ),
    );
    expect(() => checker.checkObjects(new Chart(new App(), 'test') as any)).toThrow(
      'checkObjects() was given the Chart "test", which is not a list of objects',
    );
  });

  test('reports the same findings for the output of a StatefulWorkload as the synth does', () => {
    const chart = new Chart(new App(), 'test', { namespace: 'prod' });
    const workload = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000 });
    workload
      .claim('data', { storage: Size.gibibytes(1) })
      .mount(workload.addContainer({ image: 'example.org/db:1', ports: [{ name: 'sql', number: 5432 }] }), '/data');
    const ids = (findings: readonly any[]) => findings.map(({ ruleId }) => ruleId).sort();
    expect(ids(new ManifestChecker().checkObjects(Testing.synth(chart)))).toEqual(ids(workload.findings));
  });

  test('passes kubernetesVersion, closedWorld and disable on to the rules', () => {
    const [, set] = manifest({
      '          ports:': '          volumeMounts: [{name: gone, mountPath: /x}]\n          ports:',
    }).split('---\n');
    const findings = new ManifestChecker({
      kubernetesVersion: '1.34',
      closedWorld: true,
      disable: ['pdb-present'],
    }).checkYaml(set);
    const found = (id: string) => findings.find(({ ruleId }) => ruleId === id);
    expect([
      found('mount-volume-exists')!.acknowledgeable,
      found('governing-service-exists')!.severity,
      found('pdb-present'),
    ]).toEqual([false, 'error', undefined]);
  });

  test('reports an error and keeps the finding if a disabled rule is one that the API server of that version enforces', () => {
    const text = manifest({
      '          ports:': '          volumeMounts: [{name: gone, mountPath: /x}]\n          ports:',
    });
    const left = (kubernetesVersion: string) =>
      new ManifestChecker({ kubernetesVersion, disable: ['mount-volume-exists'] })
        .checkYaml(text)
        .filter(({ severity }) => severity === 'error')
        .map(({ ruleId, path }) => `${ruleId} ${path}`);
    expect(left('1.28')).toEqual([]);
    expect(left('1.34')).toEqual([
      'acknowledgement disable[0]',
      'mount-volume-exists spec.template.spec.containers[0].volumeMounts[0].name',
    ]);
  });

  test('uses clusterDomain to decide which host names belong to the cluster', () => {
    const text = manifest({
      '          ports:': '          args: [--join=db-0.db.prod.svc.corp.example]\n          ports:',
    });
    const domain = (clusterDomain?: string) =>
      new ManifestChecker({ clusterDomain }).checkYaml(text).some(({ ruleId }) => ruleId === 'peer-list-domain');
    expect([domain(), domain('corp.example'), domain('corp.example.')]).toEqual([true, false, false]);
  });

  test.each([
    [
      { kubernetesVersion: '2' },
      'kubernetesVersion "2" is not a Kubernetes version of 1.27 or later; write a version such as \'1.31\'',
    ],
    [
      { closedworld: true } as any,
      'there is no property "closedworld", for example closedWorld; write any of kubernetesVersion, clusterDomain, closedWorld, platform, disable, rules, images, hideValues',
    ],
    [
      { clusterDomain: 'a b' },
      'clusterDomain "a b" is not a valid domain, so no name under it can resolve; write the cluster domain of the kubelet, for example cluster.local',
    ],
    [{ disable: ['pdb-presnt'] }, 'disable lists pdb-presnt: there is no such rule, for example pdb-present'],
    [
      { disable: 'pdb-present' as any, closedWorld: 1 as any },
      'disable "pdb-present" is not a list of rule ids; write them in a list, for example [pdb-present]\nclosedWorld 1 is neither true nor false; write true or false',
    ],
  ])('throws for the invalid props %j', (props, message) => {
    expect(() => new ManifestChecker(props)).toThrow(message);
  });

  test('loads custom rules from files, and lets users disable and acknowledge them', () => {
    const rules = ['examples/platform-template/platform/rules.js'];
    const found = (disable: string[], text = manifest()) =>
      new ManifestChecker({ rules, disable })
        .checkYaml(text)
        .filter(({ ruleId }) => ruleId.includes('/'))
        .map(({ ruleId, kind }) => `${ruleId} ${kind}`);
    expect(found([])).toEqual(['acme/mandatory-labels Service', 'acme/mandatory-labels StatefulSet']);
    expect(found(['acme/mandatory-labels'])).toEqual([]);
    expect(() => ManifestAssertions.expectNoErrors(manifest(), { rules })).toThrow(
      'error acme/mandatory-labels: Service prod/db metadata.labels: there is no label',
    );
  });

  test('throws for a rules file that cannot be loaded, and for disabling a custom rule that does not exist', () => {
    expect(() => new ManifestChecker({ rules: ['gone.js'], disable: ['acme/x'] })).toThrow(
      /^rules\[0\] gone\.js: there is no such file: .*gone\.js; correct its path\ndisable lists acme\/x: there is no such rule/,
    );
    expect(() => new ManifestChecker({ rules: 'gone.js' as any })).toThrow(
      'rules "gone.js" is not a list of files; write their paths in a list, for example [rules/acme.js]',
    );
  });

  test("honors a StatefulWorkload's acknowledgement of a custom rule that the synth does not know", () => {
    const chart = new Chart(new App(), 'test', { namespace: 'prod' });
    const workload = new StatefulWorkload(chart, 'cache', {
      runAs: 999,
      replicas: 3,
      acknowledge: { 'acme/storage-class': 'filled anew at each start' },
    });
    workload
      .claim('data', { storage: Size.gibibytes(5) })
      .mount(workload.addContainer({ image: 'redis:8.8.0' }), '/data');
    expect(workload.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const ids = new ManifestChecker({ rules: ['examples/platform-template/platform/rules.js'] })
      .checkObjects(Testing.synth(chart))
      .map(({ ruleId }) => ruleId);
    expect([
      ids.includes('acme/storage-class'),
      ids.includes('acme/mandatory-labels'),
      ids.includes('acknowledgement'),
    ]).toEqual([false, true, false]);
  });
});

describe('ManifestDiff', () => {
  const chart = (replicas: number, image = 'example.org/db:1') => {
    const made = new Chart(new App(), 'test', { namespace: 'prod' });
    new StatefulWorkload(made, 'db', { replicas, runAs: 1000 }).addContainer({
      image,
      ports: [{ name: 'sql', number: 5432 }],
      readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
    });
    return made;
  };

  test('compares two YAML strings, and gives each change its position in the new one', () => {
    const { changes, forecasts, notices } = new ManifestDiff().compareYaml(
      manifest(),
      manifest({ 'db:1.2.3': 'db:1.2.4' }),
    );
    expect(changes).toEqual([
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
        line: 31,
        column: 18,
      },
    ]);
    expect([forecasts, notices]).toEqual([[{ namespace: 'prod', name: 'db', restarts: '2, 1, 0' }], []]);
  });

  test('compares the objects that two charts render', () => {
    const { changes } = new ManifestDiff().compareObjects(Testing.synth(chart(3)), Testing.synth(chart(0)));
    expect(changes.map(({ effect, path, from, to }) => [effect, path, from, to])).toContainEqual([
      'hazard',
      'spec.replicas',
      3,
      0,
    ]);
  });

  test('uses the Kubernetes version to decide which changes the API server rejects', () => {
    const effects = (kubernetesVersion: string) =>
      new ManifestDiff({ kubernetesVersion })
        .compareYaml(manifest(), manifest({ 'replicas: 3': 'replicas: 3\n  revisionHistoryLimit: 3' }))
        .changes.map(({ effect }) => effect);
    expect([effects('1.32'), effects('1.33')]).toEqual([['rejected'], ['in-place']]);
  });

  test('throws for input that cannot be compared, and says what to pass instead', () => {
    const diff = new ManifestDiff();
    expect(() => new ManifestDiff({ kubernetesVersion: '2' })).toThrow(
      'kubernetesVersion "2" is not a Kubernetes version of 1.27 or later; write for example \'1.31\'',
    );
    expect(() => diff.compareYaml(manifest(), undefined as any)).toThrow(
      'compareYaml() was given undefined, which is not a string',
    );
    expect(() => diff.compareObjects([], {} as any)).toThrow(
      'compareObjects() was given {}, which is not a list of objects',
    );
    expect(() => diff.compareYaml(manifest(), 'a: b: c')).toThrow('the new manifests, -:1:5: ');
    expect(() => diff.compareYaml('', manifest())).toThrow('the input contains no Kubernetes object');
    expect(() => diff.compareObjects([], [{ kind: 'A' }])).toThrow('the old manifests contain no objects');
  });
});

describe('the cdk8s plugin ManifestValidation', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'validation-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  async function validate(texts: Readonly<Record<string, string>>, props?: ManifestCheckerProps) {
    const files = Object.entries(texts).map(([name, text]) => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    });
    const context = new ValidationContext(files, 'cdk8s-stateful', '1.2.3', { db: { path: 'my-app/db' } });
    const plugin: Validation = new ManifestValidation(props);
    await plugin.validate(context);
    return context.report;
  }

  test('fails the synth on an error, and reports its rule, position, construct and fix', async () => {
    const report = await validate({ 'a.k8s.yaml': manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }) });
    expect(report.success).toBe(false);
    expect(
      report.toJson().violations.find(({ ruleName }) => ruleName === 'governing-service-headless (error)'),
    ).toEqual({
      ruleName: 'governing-service-headless (error)',
      recommendation: expect.stringContaining('is not headless'),
      fix: expect.stringMatching(/^set clusterIP: None.*\(https:.*docs\/rules\/governing-service-headless\.md\)$/),
      violatingConstructs: [
        {
          resourceName: 'db',
          manifestPath: join(folder, 'a.k8s.yaml'),
          locations: ['Service spec.clusterIP (line 8, column 14)'],
          constructPath: 'my-app/db',
        },
      ],
    });
  });

  test('fails for a mistake in cluster DNS', async () => {
    const data = { 'a.server': '.:53 {\n  whoami\n}\n' };
    const metadata = { name: 'coredns-custom', namespace: 'kube-system' };
    const custom = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data };
    const report = await validate({ 'a.k8s.yaml': `${manifest()}\n---\n${JSON.stringify(custom)}\n` });
    expect(report.toJson().violations.map(({ ruleName }) => ruleName)).toContain('corefile-custom-conflict (error)');
    expect(report.success).toBe(false);
  });

  test('fails for a server that was moved to another namespace', async () => {
    const { yaml } = renderedServer('Postgres', { replicas: 2 });
    const report = await validate({ 'a.k8s.yaml': yaml.replaceAll('namespace: prod', 'namespace: staging') });
    expect(report.toJson().violations.map(({ ruleName }) => ruleName)).toContain('service-host-namespace (error)');
    expect(report.success).toBe(false);
  });

  test('reports warnings without failing the synth, and omits infos', async () => {
    const report = await validate({ 'a.k8s.yaml': manifest() });
    expect(report.success).toBe(true);
    const { violations, summary } = report.toJson();
    expect(violations.map(({ ruleName }) => ruleName)).toContain('pdb-present (warning)');
    expect(violations.every(({ ruleName }) => ruleName.endsWith('(warning)'))).toBe(true);
    expect(summary).toMatchObject({
      status: 'success',
      metadata: { errors: '0', warnings: String(violations.length) },
    });
  });

  test.each([
    [['postgres:17'], undefined],
    [['example.com/a:1'], 'example.com/a:1 (user, data directory and settings are not checked)'],
    [
      ['a:1', 'b:1', 'c:1', 'd:1', 'e:1'],
      'a:1, b:1, c:1 and 2 more (user, data directory and settings are not checked)',
    ],
  ])('names those of the images %j that it does not know in its summary', async (images, line) => {
    const containers = images.map((image, index) => ({ name: `server-${index}`, image }));
    const set = {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db' },
      spec: { template: { spec: { containers } } },
    };
    const report = await validate({ 'a.k8s.yaml': JSON.stringify(set) });
    expect(report.toJson().summary.metadata?.['unknown images']).toBe(line);
  });

  test('fails the synth on an error of a custom rule, and adds no link if the rule has no page', async () => {
    const report = await validate(
      { 'a.k8s.yaml': manifest() },
      { rules: ['examples/platform-template/platform/rules.js'] },
    );
    expect(report.success).toBe(false);
    expect(report.toJson().violations.find(({ ruleName }) => ruleName === 'acme/mandatory-labels (error)')?.fix).toBe(
      'declare it in a TeamChart, or write the labels',
    );
  });

  test('checks all manifest files of the app together', async () => {
    const [service, set] = manifest().split('---\n');
    const report = await validate({ 'a.k8s.yaml': set, 'b.k8s.yaml': service }, { closedWorld: true });
    expect(report.success).toBe(true);
  });

  test('passes its properties in cdk8s.yaml on to the rules', async () => {
    const [, set] = manifest().split('---\n');
    expect((await validate({ 'a.k8s.yaml': set }, { closedWorld: true })).success).toBe(false);
    expect(
      (await validate({ 'a.k8s.yaml': set }, { closedWorld: true, disable: ['governing-service-exists'] })).success,
    ).toBe(true);
  });

  test('throws one error that lists all properties that are unknown or of the wrong type', () => {
    const properties: any = {
      kubernetesversion: '1.31',
      kubernetesVersion: 1.3,
      closedWorld: 'yes',
      clusterDomain: 5,
      disable: 'pdb-present',
    };
    expect(() => new ManifestValidation(properties)).toThrow(
      new Error(
        [
          'the properties of ManifestValidation cannot be used:',
          '  there is no property "kubernetesversion", for example kubernetesVersion; write any of kubernetesVersion, clusterDomain, closedWorld, platform, disable, rules, images, hideValues',
          '  kubernetesVersion 1.3 is not a Kubernetes version of 1.27 or later; write it in quotes, because YAML reads 1.30 as 1.3',
          '  closedWorld "yes" is neither true nor false; write true or false',
          '  clusterDomain 5 is not a string; write the cluster domain of the kubelet, for example cluster.local',
          '  disable "pdb-present" is not a list of rule ids; write them in a list, for example [pdb-present]',
        ].join('\n'),
      ),
    );
    expect(() => new ManifestValidation(['1.31'] as any)).toThrow(
      'expected a mapping of properties, got ["1.31"]; write any of kubernetesVersion, clusterDomain, closedWorld, platform, disable, rules, images, hideValues, each with a value',
    );
    expect(() => new ManifestValidation(null as any)).not.toThrow();
  });

  test('prints findings about its own properties to stderr, since the report only covers manifests', async () => {
    const written: string[] = [];
    const stderr = jest.spyOn(process.stderr, 'write').mockImplementation((text) => {
      written.push(String(text));
      return true;
    });
    const report = await validate({ 'a.k8s.yaml': manifest() }, { kubernetesVersion: '1.40' }).finally(() =>
      stderr.mockRestore(),
    );
    expect(written).toEqual([
      expect.stringMatching(
        /^info input-version: Kubernetes 1\.40 is newer than .+ it is assumed to reject what 1\.38 rejects.+\n$/,
      ),
    ]);
    expect(report.success).toBe(true);
  });
});

describe('collecting the manifests that are passed to ManifestAssertions', () => {
  test('flattens nested lists, and reports elements that contain no manifest', () => {
    const app = new App();
    const { objects, texts, apps, problems } = manifestParts([{ kind: 'A' }, [{ kind: 'B' }, 'kind: C'], app, 3, {}]);
    expect([objects, texts, apps]).toEqual([[{ kind: 'A' }, { kind: 'B' }], [['element 1[1]', 'kind: C']], [app]]);
    expect(problems).toEqual(['element 3 is 3', 'element 4 is {}, an object without a kind']);
  });

  test('objectsOf() returns the objects of a Chart, and undefined for an App or a number', () => {
    const app = new App();
    expect([objectsOf(new Chart(app, 'x')), objectsOf(app), objectsOf(3)]).toEqual([[], undefined, undefined]);
  });
});
