import { manifest } from './manifests';
import { Check } from '../../src/check/engine/check';
import { DEFAULT_SETTINGS, Settings } from '../../src/check/engine/settings/settings';
import type { Finding } from '../../src/rules/finding';

function check(texts: string | Readonly<Record<string, string>>, settings: Partial<Settings> = {}) {
  const run = new Check({ ...DEFAULT_SETTINGS, ...settings });
  for (const [file, text] of Object.entries(typeof texts === 'string' ? { 'x.yaml': texts } : texts)) {
    run.add({ file, text });
  }
  return run.run();
}

const line = ({ file, line: number, column, severity, ruleId, kind, namespace, name, path }: Finding) =>
  `${file}:${number}:${column} ${severity} ${ruleId} ${kind} ${namespace}/${name} ${path}`;
const errors = (texts: Parameters<typeof check>[0], settings: Partial<Settings> = {}) =>
  check(texts, settings)
    .findings.filter(({ severity }) => severity === 'error')
    .map(line);

const closed = { target: { ...DEFAULT_SETTINGS.target, closedWorld: true } };
const at = (minor: number) => ({ target: { clusterDomain: 'cluster.local', minor } });

test('check reports no error for a valid StatefulSet and its Service', () => {
  expect(errors(manifest())).toEqual([]);
  expect(check(manifest()).summary).toMatchObject({ files: 1, objects: 2, statefulSets: 1, errors: 0 });
});

test('a finding has the file, line and column of the wrong value', () => {
  expect(errors(manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }))).toEqual([
    'x.yaml:8:14 error governing-service-headless Service prod/db spec.clusterIP',
  ]);
});

test('a finding about a missing field points at the nearest parent field', () => {
  expect(errors(manifest({ '  clusterIP: None\n': '' }))).toEqual([
    'x.yaml:7:1 error governing-service-headless Service prod/db spec.clusterIP',
  ]);
});

test('a finding has the right line and column in a file with a byte order mark and CRLF line endings', () => {
  const { findings, lineOf } = check(
    `\uFEFF${manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }).replace(/\n/g, '\r\n')}`,
  );
  const found = findings.find(({ ruleId }) => ruleId === 'governing-service-headless')!;
  expect([found.line, found.column, lineOf(found)]).toEqual([8, 14, '  clusterIP: 10.0.0.7']);
});

test("a finding about an item of a List has the line and column of that item's field", () => {
  const text = `apiVersion: v1\nkind: List\nitems:\n${manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' })
    .split('---\n')
    .map((document) =>
      document
        .trimEnd()
        .split('\n')
        .map((written, i) => `${i === 0 ? '- ' : '  '}${written}`)
        .join('\n'),
    )
    .join('\n')}\n`;
  expect(errors(text)).toEqual(['x.yaml:11:16 error governing-service-headless Service prod/db spec.clusterIP']);
});

test('check finds the Service of a StatefulSet in another file', () => {
  const [service, set] = manifest().split('---\n');
  const missing = (texts: Parameters<typeof check>[0]) =>
    check(texts).findings.some(({ ruleId }) => ruleId === 'governing-service-exists');
  expect([missing(set), missing({ 'a.yaml': set, 'b.yaml': service })]).toEqual([true, false]);
});

test('a governing Service that is not in the manifests is a warning, and an error with closedWorld', () => {
  const [, set] = manifest({ '1.2.3\n': '1.2.3\n          args: [--join=db-0.db]\n' }).split('---\n');
  const severity = (settings: Partial<Settings>) =>
    check(set, settings).findings.find(({ ruleId }) => ruleId === 'governing-service-exists')!.severity;
  expect([severity({}), severity(closed)]).toEqual(['warning', 'error']);
});

test('a governing Service in another namespace is reported as misplaced, not as missing, with or without closedWorld', () => {
  const text = manifest({ 'namespace: prod': 'namespace: other' });
  for (const [world, expected] of [
    [{}, 'warning'],
    [closed, 'error'],
  ] as const) {
    const found = check(text, world).findings.filter(({ ruleId }) => ruleId.startsWith('governing-service'));
    expect(found.map(({ ruleId, severity }) => [ruleId, severity])).toEqual([
      ['governing-service-namespace', expected],
    ]);
  }
});

test('a StatefulSet without a namespace matches a Service in the namespace default', () => {
  const text = manifest({ 'namespace: prod': 'namespace: default', '  namespace: prod\n': '' });
  const { findings } = check(text);
  expect(findings.filter(({ ruleId }) => ruleId === 'governing-service-exists')).toEqual([]);
  expect(findings.filter(({ kind }) => kind === 'StatefulSet').map(({ namespace }) => namespace)).toContain('');
});

test('an object without a namespace is assumed to be in the namespace of the other objects, if they all use the same one', () => {
  const omitted = {
    'namespace: prod\n  labels: {app: db}\nspec:\n  serviceName': 'labels: {app: db}\nspec:\n  serviceName',
  };
  const found = (text: string) =>
    check(text)
      .findings.filter(({ ruleId }) => ruleId.startsWith('governing-service'))
      .map(({ ruleId, severity }) => [ruleId, severity]);
  expect(found(manifest(omitted))).toEqual([]);
  const beside = '\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: x, namespace: other}\n';
  expect(found(manifest(omitted) + beside)).toEqual([]);
  // One namespace for all that omit it does not suit two Services in different ones.
  const another = `\n---\n${manifest(omitted).replaceAll('db', 'mq').replaceAll('prod', 'other')}`;
  expect(found(manifest(omitted) + another)).toEqual(Array(2).fill(['governing-service-namespace', 'warning']));
});

test('a mount of a missing volume can be acknowledged on Kubernetes 1.28, but not on 1.34', () => {
  const text = manifest({
    '          ports:': '          volumeMounts: [{name: gone, mountPath: /x}]\n          ports:',
  });
  const acknowledgeable = (minor: number) =>
    check(text, at(minor)).findings.find(({ ruleId }) => ruleId === 'mount-volume-exists')!.acknowledgeable;
  expect([acknowledgeable(28), acknowledgeable(34)]).toEqual([true, false]);
});

test('a finding links to the documentation page of its rule', () => {
  const { findings } = check(manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }));
  expect(findings.find(({ ruleId }) => ruleId === 'governing-service-headless')!.docsUrl).toBe(
    'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/rules/governing-service-headless.md',
  );
});

describe('an acknowledgement in the ignore annotation', () => {
  const ignoring = (...lines: string[]) =>
    manifest({
      'clusterIP: None': 'clusterIP: 10.0.0.7',
      '  labels: {app: db}\nspec:\n  clusterIP': `  labels: {app: db}\n  annotations:\n    cdk8s-stateful.dev/ignore: |\n${lines.map((text) => `      ${text}\n`).join('')}spec:\n  clusterIP`,
    });

  test('hides the finding if it gives a reason', () => {
    expect(errors(ignoring('governing-service-headless: a proxy in front'))).toEqual([]);
  });

  test('is an error, and hides nothing, if it gives no reason', () => {
    expect(errors(ignoring('governing-service-headless'))).toEqual([
      'x.yaml:8:5 error acknowledgement Service prod/db metadata.annotations["cdk8s-stateful.dev/ignore"]',
      'x.yaml:11:14 error governing-service-headless Service prod/db spec.clusterIP',
    ]);
  });

  test('is an error that suggests the closest rule id if its rule does not exist', () => {
    const found = check(ignoring('governing-service-headles: typo')).findings.find(
      ({ ruleId }) => ruleId === 'acknowledgement',
    )!;
    expect(found.fix).toBe('write the id exactly as the finding shows it, for example governing-service-headless');
  });

  test('is an error if the API server would reject the object anyway', () => {
    const text = manifest({
      'name: db\n  namespace: prod\n  labels: {app: db}\nspec:\n  serviceName':
        'name: DB\n  namespace: prod\n  annotations:\n    cdk8s-stateful.dev/ignore: "sts-name-dns-label: we like capitals"\n  labels: {app: db}\nspec:\n  serviceName',
    });
    expect(
      check(text)
        .findings.filter(({ severity }) => severity === 'error')
        .map(({ ruleId }) => ruleId),
    ).toEqual(expect.arrayContaining(['acknowledgement', 'sts-name-dns-label']));
  });

  test('is reported with an empty namespace, not an assumed one, if it is invalid and its object sets no namespace', () => {
    const [found] = check(`${ignoring('governing-service-headless').replace('  namespace: prod\n', '')}`).findings;
    expect([found.ruleId, found.namespace, found.name]).toEqual(['acknowledgement', '', 'db']);
  });

  test('may name a rule that only runs during synth, so that synthesized manifests pass check', () => {
    expect(errors(ignoring('governing-service-headless: x', 'bootstrap-range-unstated: y'))).toEqual([]);
  });

  test('can hide the warning about a duplicate YAML key in its object', () => {
    const twice = (annotation: string) =>
      check(
        `kind: A\nmetadata:\n  annotations: {cdk8s-stateful.dev/ignore: '${annotation}'}\nx: 1\nx: 2\n`,
      ).findings.map(({ ruleId }) => ruleId);
    expect([twice('yaml-duplicate-key: generated'), twice('')]).toEqual([[], ['yaml-duplicate-key']]);
  });
});

test('a duplicate YAML key gets a warning with its position and the object that contains it', () => {
  const { findings, unusable } = check(manifest({ 'replicas: 3': 'replicas: 3\n  replicas: 5' }));
  expect(findings.map(line)).toContain('x.yaml:23:3 warning yaml-duplicate-key StatefulSet prod/db ');
  expect(unusable).toBe(false);
});

test('invalid YAML is an error, and marks the result as incomplete', () => {
  const { findings, unusable } = check(`${manifest()}---\na: b: c\n`);
  expect(findings.map(line)).toContain('x.yaml:35:5 error yaml-syntax  / ');
  expect(unusable).toBe(true);
});

test('findings are sorted by file, line and column', () => {
  const broken = manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7', 'replicas: 3': 'replicas: 0' });
  const places = check({ 'b.yaml': broken, 'a.yaml': 'x: [\n' }).findings.map(({ file, line: number, column }) => [
    file === 'b.yaml' ? 0 : 1,
    number!,
    column!,
  ]);
  expect(places).toEqual([...places].sort((a, b) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2]));
  expect(places.length).toBeGreaterThan(2);
});

test('check warns that nothing was checked only if none of the files contains a Kubernetes object', () => {
  const said = (texts: Parameters<typeof check>[0]) =>
    check(texts)
      .findings.filter(({ ruleId }) => ruleId === 'input-without-objects')
      .map(({ severity, file, line: number, message }) => [severity, file, number, message]);
  for (const text of ['', '# later\n', 'replicas: 3\n', '{"kind":}']) {
    expect(said(text)).toEqual([
      [
        'warning',
        'x.yaml',
        1,
        'the input contains no Kubernetes object (with apiVersion and kind): nothing was checked',
      ],
    ]);
  }
  expect(said({ 'a.yaml': '', 'b.yaml': 'a: 1\n' })).toEqual([
    [
      'warning',
      'a.yaml',
      1,
      'none of the 2 inputs contains a Kubernetes object (with apiVersion and kind): nothing was checked',
    ],
  ]);
  expect([said({ 'a.yaml': '', 'b.yaml': manifest() }), said('a: b: c\n')]).toEqual([[], []]);
});

describe('disabling a rule', () => {
  const without = (...ids: string[]) => ({ disabled: new Map(ids.map((id) => [id, { path: '--disable' }])) });
  const said = ({ findings }: ReturnType<typeof check>) =>
    findings.filter(({ severity }) => severity === 'error').map(({ ruleId, path }) => `${ruleId} ${path}`);

  test('hides its findings', () => {
    expect(
      errors(manifest({ 'clusterIP: None': 'clusterIP: 10.0.0.7' }), without('governing-service-headless')),
    ).toEqual([]);
  });

  test('is an error on a Kubernetes version whose API server rejects what the rule reports', () => {
    const text = manifest({
      '          ports:': '          volumeMounts: [{name: gone, mountPath: /x}]\n          ports:',
    });
    const left = (minor: number) => said(check(text, { ...at(minor), ...without('mount-volume-exists') }));
    expect(left(28)).toEqual([]);
    expect(left(34)).toEqual([
      'acknowledgement --disable',
      'mount-volume-exists spec.template.spec.containers[0].volumeMounts[0].name',
    ]);
  });

  test('does not hide a YAML syntax error', () => {
    expect(said(check('a: b: c\n', without('yaml-syntax')))).toEqual(['acknowledgement --disable', 'yaml-syntax ']);
  });

  test('does not make another rule report the mistake instead, such as an invalid operator in a toleration', () => {
    const text = manifest({ '      containers:': '      tolerations: [{key: a, operator: Exist}]\n      containers:' });
    expect(said(check(text, without('template-pod-valid')))).toEqual([]);
  });
});

test('a finding about a host name in a multi-line string points at the line with that name, also in a ConfigMap', () => {
  const text = manifest({
    '          ports:':
      '          args:\n            - |\n              exec server\n              --join db-0.db.prod.svc,\n              db-7.db.prod.svc\n          envFrom: [{configMapRef: {name: peers}}]\n          ports:',
  });
  const configMap =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: peers, namespace: prod}\ndata:\n  peers.txt: |\n    db-0.db.prod.svc\n    db-8.db.prod.svc\n';
  const run = new Check();
  run.add({ file: 'x.yaml', text });
  run.add({ file: 'y.yaml', text: configMap });
  const { findings, lineOf } = run.run();
  expect(
    findings
      .filter(({ ruleId }) => ruleId === 'peer-list-ordinals')
      .map((finding) => lineOf(finding).slice(finding.column! - 1)),
  ).toEqual(['db-7.db.prod.svc', 'db-8.db.prod.svc']);
});

describe('check, given a Kustomize directory,', () => {
  const judged = (
    kustomization: string,
    patch = 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec: {replicas: 5}\n',
  ) => {
    const run = new Check();
    for (const [file, text] of [
      ['k8s/db.yaml', manifest()],
      ['k8s/kustomization.yaml', kustomization],
      ['k8s/replicas.yaml', patch],
    ]) {
      run.add({ file, text });
    }
    return run.run();
  };
  const reported = ({ findings }: ReturnType<typeof judged>) =>
    findings
      .filter(({ severity, ruleId }) => severity === 'error' || ruleId === 'input-kustomization')
      .map((found) =>
        `${found.file}:${found.line}:${found.column} ${found.severity} ${found.ruleId} ${found.kind}`.trim(),
      );
  const KUSTOMIZATION = 'kind: Kustomization\nresources: [db.yaml]\npatches: [{path: replicas.yaml}]\n';

  test('skips the patch files, and suggests checking the output of kustomize build', () => {
    const result = judged(KUSTOMIZATION);
    expect(reported(result)).toEqual(['k8s/kustomization.yaml:1:1 info input-kustomization Kustomization']);
    expect(result.findings.find(({ ruleId }) => ruleId === 'input-kustomization')!.fix).toBe(
      'build the files yourself: kustomize build k8s | cdk8s-stateful check -',
    );
    expect(result.summary).toMatchObject({ statefulSets: 1, files: 3 });
  });

  test('checks a patch file as a complete manifest if the kustomization lists it under resources', () => {
    const { findings } = judged('resources: [db.yaml, replicas.yaml]\n');
    // It has neither a selector nor an image, so its errors are warnings.
    expect(findings.find(({ ruleId }) => ruleId === 'selector-not-empty')).toMatchObject({
      file: 'k8s/replicas.yaml',
      severity: 'warning',
    });
  });

  test('does not suggest kustomize build if the kustomization acknowledges that finding', () => {
    const accepted =
      "metadata: {annotations: {cdk8s-stateful.dev/ignore: 'input-kustomization: judged when built too'}}\n";
    expect(reported(judged(`${KUSTOMIZATION}${accepted}`))).toEqual([]);
  });

  test('warns that nothing was checked if the directory contains only patches', () => {
    const run = new Check();
    for (const [file, text] of [
      ['k8s/kustomization.yaml', 'patches: [{path: replicas.yaml}]\n'],
      ['k8s/replicas.yaml', manifest()],
    ]) {
      run.add({ file, text });
    }
    expect(
      run
        .run()
        .findings.map(({ severity, ruleId }) => `${severity} ${ruleId}`)
        .sort(),
    ).toEqual(['info input-kustomization', 'warning input-without-objects']);
  });

  test('marks the result as incomplete if a patch is invalid YAML', () => {
    expect(judged(KUSTOMIZATION, 'a: b: c').unusable).toBe(true);
  });
});

test('a StatefulSet and its Service that both appear twice get a single finding, about the StatefulSet', () => {
  expect(errors({ 'a.yaml': manifest(), 'b.yaml': manifest() }, closed)).toEqual([
    'b.yaml:17:9 error duplicate-object StatefulSet prod/db metadata.name',
  ]);
});

test('the fix for a duplicate mentions clusters only if the two objects are in different files', () => {
  const fixFor = (texts: Parameters<typeof check>[0]) =>
    check(texts).findings.find(({ ruleId }) => ruleId === 'duplicate-object')?.fix;
  expect(fixFor(`${manifest()}---\n${manifest()}`)).toBe('give each its own name, or merge them into one');
  expect(fixFor({ 'eu.yaml': manifest(), 'us.yaml': manifest() })).toBe(
    'give each its own name, or merge them into one; if the files are for different clusters, check each cluster by itself, ' +
      'as node_modules/cdk8s-stateful/docs/reference/synthesizing.md#render-for-several-clusters describes',
  );
});

test('check reports a duplicate Service if the settings suppress the finding about its duplicate StatefulSet', () => {
  const suppressions = [
    { rule: 'duplicate-object', kind: 'StatefulSet', reason: 'two clusters', at: { path: 'suppressions[0]' } },
  ];
  expect(errors({ 'a.yaml': manifest(), 'b.yaml': manifest() }, { ...closed, suppressions })).toEqual([
    'b.yaml:4:9 error duplicate-object Service prod/db metadata.name',
  ]);
});
