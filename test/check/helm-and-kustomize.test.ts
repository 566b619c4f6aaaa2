import { oncePerChart } from '../../src/check/engine/chart-templates';
import { Check } from '../../src/check/engine/check';
import { withoutNotes } from '../../src/check/engine/helm-output';
import { kustomized } from '../../src/check/engine/kustomization';
import { addLabels, labelsOf } from '../../src/check/engine/kustomize-labels';
import { load } from '../../src/check/engine/load';
import { isTemplated, templateProblem } from '../../src/check/engine/template-text';
import { partsOf } from '../../src/text/message';

describe('chart templates', () => {
  const problems = (...files: string[]) =>
    oncePerChart(files.flatMap((file) => load({ file, text: 'kind: {{ .x }}\n' }).problems)).map(
      ({ source, problem }) => [source.file, partsOf(problem.message).what, problem.fix.split(';')[0]],
    );
  const ONE = 'this is a template, not the YAML that is applied';

  test('all templates of a chart are one problem, with the command that renders it', () => {
    expect(
      problems('charts/redis/templates/a.yaml', 'charts/redis/templates/b.yaml', 'charts/redis/templates/x/c.yaml'),
    ).toEqual([
      [
        'charts/redis/templates/a.yaml',
        `${ONE}, and so are 2 more files of the chart`,
        'render the chart first: helm template RELEASE charts/redis | cdk8s-stateful check -',
      ],
    ]);
  });

  test('each chart is reported, and each template of no chart', () => {
    expect(
      problems('templates/a.yaml', 'b/templates/a.yaml', 'c.yaml', 'd.yaml').map(([file, message]) => [file, message]),
    ).toEqual([
      ['templates/a.yaml', ONE],
      ['b/templates/a.yaml', ONE],
      ['c.yaml', ONE],
      ['d.yaml', ONE],
    ]);
  });
});

describe('helm output', () => {
  const HEADER = 'NAME: db\nLAST DEPLOYED: today\nSTATUS: pending-install\nMANIFEST:\n---\nkind: A\n';

  test('the notes behind the manifests of a dry run are cut off', () => {
    expect(withoutNotes(`${HEADER}NOTES:\n1. {{ x }}\n`)).toBe(HEADER);
    expect(withoutNotes(`${HEADER}NOTES: \r\n1. x\n`)).toBe(HEADER);
  });

  test('a dry run without notes, and a key of that name in any other text, stay', () => {
    for (const text of [HEADER, 'kind: A\nNOTES:\n  x: 1\n', `${HEADER}x:\n  NOTES:\n`]) {
      expect(withoutNotes(text)).toBe(text);
    }
  });
});

describe('kustomization', () => {
  /** The files that are left out, and what is said. */
  function ask(texts: Record<string, string>) {
    const { patches, notice } = kustomized(Object.entries(texts).map(([file, text]) => ({ file, text })));
    return {
      left: [...patches].map(({ file }) => file),
      at: notice?.source.file,
      message: notice?.problem.message.toString(),
      fix: notice?.problem.fix,
    };
  }

  const HEAD = 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n';

  test('files that a kustomization names as patches are left out, however they are named', () => {
    expect(
      ask({
        'k8s/kustomization.yaml': `${HEAD}resources: [db.yaml]\npatches: [{path: a.yaml}, {path: ./sub/../b.yaml}, {patch: "x"}]\npatchesStrategicMerge: [c.yaml, "kind: X\\nspec: {}"]\npatchesJson6902: [{path: d.yaml}]\n`,
        'k8s/a.yaml': '',
        'k8s/b.yaml': '',
        'k8s/c.yaml': '',
        'k8s/d.yaml': '',
        'k8s/db.yaml': '',
        'a.yaml': '',
        'other/a.yaml': '',
      }),
    ).toEqual({
      left: ['k8s/a.yaml', 'k8s/b.yaml', 'k8s/c.yaml', 'k8s/d.yaml'],
      at: 'k8s/kustomization.yaml',
      message:
        'this directory contains Kustomize sources, which are read as they are written, without the 4 patches that are listed there: the manifests that are applied may have different names, namespaces, labels and values',
      fix: 'pass the output of Kustomize instead: kustomize build k8s | cdk8s-stateful check -',
    });
  });

  test.each(['kustomization.yaml', './kustomization.yml', 'Kustomization'])(
    '%s is one, with neither apiVersion nor kind',
    (file) => {
      expect(ask({ [file]: 'patches: [{path: a.yaml}]\n', 'a.yaml': '' })).toMatchObject({
        left: ['a.yaml'],
        at: file,
        fix: 'pass the output of Kustomize instead: kustomize build . | cdk8s-stateful check -',
      });
    },
  );

  test('paths are followed from folder to folder, up too, with either slash', () => {
    const patches = 'patches: [{path: ../../base/a.yaml}]\n';
    for (const root of ['', './', '/srv/', '../']) {
      expect(ask({ [`${root}x/over/prod/kustomization.yaml`]: patches, [`${root}x/base/a.yaml`]: '' }).left).toEqual([
        `${root}x/base/a.yaml`,
      ]);
    }
    expect(ask({ 'x\\over\\kustomization.yaml': 'patches: [{path: a.yaml}]', 'x\\over\\a.yaml': '' })).toMatchObject({
      left: ['x\\over\\a.yaml'],
      fix: expect.stringContaining('build x/over |'),
    });
    expect(ask({ '../kustomization.yaml': 'patches: [{path: ../a.yaml}]', '../../a.yaml': '' }).left).toEqual([
      '../../a.yaml',
    ]);
  });

  test('what no other one builds upon is the one to build, and what a component patches is left out too', () => {
    expect(
      ask({
        'app/base/kustomization.yaml': 'resources: [db.yaml]\n',
        'app/base/db.yaml': '',
        'app/parts/kustomization.yaml':
          'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [{path: p.yaml}]\n',
        'app/parts/p.yaml': '',
        'app/prod x/kustomization.yaml': 'resources: [../base]\ncomponents: [../parts/]\n',
      }),
    ).toEqual({
      left: ['app/parts/p.yaml'],
      at: 'app/prod x/kustomization.yaml',
      message:
        'this directory and 2 more contain Kustomize sources, which are read as they are written, without the patch that is listed there: the manifests that are applied may have different names, namespaces, labels and values',
      fix: "pass the output of Kustomize instead: kustomize build 'app/prod x' | cdk8s-stateful check -",
    });
  });

  test('a file that is a resource as well stays, and one that builds upon itself is reported all the same', () => {
    expect(
      ask({ 'kustomization.yaml': 'resources: [a.yaml, .]\npatches: [{path: a.yaml}]\n', 'a.yaml': '' }),
    ).toMatchObject({ left: [], at: 'kustomization.yaml' });
  });

  test.each([
    [
      'kustomization.yaml',
      'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\npatches: [{path: a.yaml}]\n',
    ],
    ['my-kustomization.yaml', `${HEAD}patches: [{path: a.yaml}]\n`],
    ['kustomization.yaml', 'a: b: c'],
    ['kustomization.yaml', 'kind: StatefulSet\npatches: [{path: a.yaml}]\n'],
  ])('%s with %j is none', (file, text) => {
    expect(ask({ [file]: text, 'a.yaml': '' })).toEqual({
      left: [],
      at: undefined,
      message: undefined,
      fix: undefined,
    });
  });

  test('junk in the place of lists and paths names nothing', () => {
    expect(
      ask({
        'kustomization.yaml':
          'patches: {path: a.yaml}\npatchesJson6902: [3, null, {path: [a.yaml]}]\npatchesStrategicMerge: a.yaml\nresources: 5\n',
        'a.yaml': '',
      }).left,
    ).toEqual([]);
  });

  test.each([
    ["it's", "'it'\\''s'"],
    ['-x', './-x'],
    ['a b', "'a b'"],
  ])('the folder %s is named as a shell reads it', (folder, expected) => {
    expect(ask({ [`${folder}/kustomization.yaml`]: 'patches: []\n' }).fix).toBe(
      `pass the output of Kustomize instead: kustomize build ${expected} | cdk8s-stateful check -`,
    );
  });

  test('an apiVersion that is not a string makes no kustomization, and throws nothing', () => {
    expect(ask({ 'kustomization.yaml': 'apiVersion: {toString: 1}\n' }).fix).toBeUndefined();
  });
});

describe('kustomize labels', () => {
  const BASE = `apiVersion: v1
kind: Service
metadata: { name: db }
spec: { clusterIP: None, ports: [{ port: 5432 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  template:
    spec: { containers: [{ name: db, image: "example/db:1" }] }
`;

  const errors = (files: Record<string, string>) => {
    const check = new Check();
    for (const [file, text] of Object.entries(files)) check.add({ file, text });
    return check
      .run()
      .findings.filter(({ severity }) => severity === 'error')
      .map(({ ruleId }) => ruleId);
  };

  test('a base without labels is judged with those that its kustomization adds, or one that builds upon it', () => {
    expect(errors({ 'db.yaml': BASE })).toEqual(['selector-not-empty']);
    expect(
      errors({ 'kustomization.yaml': 'commonLabels: { app: db }\nresources: [db.yaml]\n', 'db.yaml': BASE }),
    ).toEqual([]);
    expect(
      errors({
        'kustomization.yaml': 'labels: [{ pairs: { app: db }, includeSelectors: true }]\nresources: [db.yaml]\n',
        'db.yaml': BASE,
      }),
    ).toEqual([]);
    expect(
      errors({
        'base/kustomization.yaml': 'resources: [db.yaml]\n',
        'base/db.yaml': BASE,
        'prod/kustomization.yaml': 'commonLabels: { app: db }\nresources: [../base]\n',
      }),
    ).toEqual([]);
  });

  test('labels that no selector gets, and those of files that are not listed, change nothing', () => {
    expect(
      errors({ 'kustomization.yaml': 'labels: [{ pairs: { app: db } }]\nresources: [db.yaml]\n', 'db.yaml': BASE }),
    ).toEqual(['selector-not-empty']);
    expect(
      errors({ 'kustomization.yaml': 'commonLabels: { app: db }\nresources: [other.yaml]\n', 'db.yaml': BASE }),
    ).toEqual(['selector-not-empty']);
  });

  const added = (object: any, kustomization: any = { commonLabels: { app: 'db' } }) => {
    for (const each of labelsOf(kustomization)) addLabels(object, each);
    return object;
  };

  test('the selector of a budget and those of spread get labels only where they are written, as Kustomize has it', () => {
    expect(added({ kind: 'PodDisruptionBudget', spec: { maxUnavailable: 1 } })).toEqual({
      kind: 'PodDisruptionBudget',
      spec: { maxUnavailable: 1 },
    });
    expect(
      added({ kind: 'PodDisruptionBudget', spec: { selector: { matchLabels: { app: 'x', tier: 'y' } } } }).spec,
    ).toEqual({ selector: { matchLabels: { app: 'db', tier: 'y' } } });
    const term = (matchLabels: any) => ({
      kind: 'StatefulSet',
      spec: { template: { spec: { topologySpreadConstraints: [{ labelSelector: { matchLabels } }, {}] } } },
    });
    expect(added(term({ tier: 'y' })).spec.template.spec.topologySpreadConstraints).toEqual([
      { labelSelector: { matchLabels: { tier: 'y', app: 'db' } } },
      {},
    ]);
  });

  test('labels for templates alone leave selectors as they are, and what is no object stays', () => {
    const set = { kind: 'StatefulSet', spec: { selector: { matchLabels: { app: 'db' } }, template: {} } };
    expect(added(set, { labels: [{ pairs: { tier: 'y' }, includeTemplates: true }] }).spec).toEqual({
      selector: { matchLabels: { app: 'db' } },
      template: { metadata: { labels: { tier: 'y' } } },
    });
    expect(added({ kind: 'StatefulSet', spec: null })).toMatchObject({ kind: 'StatefulSet' });
    expect(added({ kind: 'Service', spec: { selector: 'app=db' } }).spec).toEqual({ selector: 'app=db' });
  });
});

describe('placeholders', () => {
  const found = (text: string) => {
    const check = new Check();
    check.add({ file: 'db.yaml', text });
    return check
      .run()
      .findings.filter(({ severity, ruleId }) => severity === 'error' || ruleId === 'input-placeholder')
      .map(({ ruleId, line, message }) => `${line} ${ruleId}: ${message}`);
  };

  const set = (
    fields: { name?: string; replicas?: string; image?: string; size?: string; command?: string; app?: string } = {},
  ) => `apiVersion: v1
kind: Service
metadata: { name: db }
spec: { clusterIP: None, selector: { app: "${fields.app ?? 'db'}" }, ports: [{ port: 5432 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${fields.name ?? 'db'}
spec:
  replicas: ${fields.replicas ?? 1}
  serviceName: db
  selector: { matchLabels: { app: "${fields.app ?? 'db'}" } }
  template:
    metadata: { labels: { app: "${fields.app ?? 'db'}" } }
    spec:
      containers: [{ name: db, image: "${fields.image ?? 'postgres:17'}", command: ["${fields.command ?? 'postgres'}"], volumeMounts: [{ name: data, mountPath: /data }] }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: "${fields.size ?? '1Gi'}" } } }
`;

  const SAID = 'the final value is not checked, and no API server accepts the placeholder';

  test('a set without placeholders is valid', () => {
    expect(found(set())).toEqual([]);
  });

  test('values that are filled in before the file is applied are reported once, and not as an error each', () => {
    expect(found(set({ name: '${NAME}', replicas: '${REPLICAS}', size: '${SIZE:-10Gi}', app: '${NAME}' }))).toEqual([
      `4 input-placeholder: app, name, replicas, … contain placeholders: ${SAID}`,
    ]);
  });

  test.each([
    '$(REPLICAS)',
    '__REPLICAS__',
    '"@REPLICAS@"',
    '"%REPLICAS%"',
    '<number of replicas>',
    '$REPLICAS',
    '${{REPLICAS}}',
    'YOUR_REPLICAS',
  ])('%s is a placeholder', (replicas) => {
    expect(found(set({ replicas }))).toEqual([`11 input-placeholder: replicas contains a placeholder: ${SAID}`]);
  });

  test.each(['three', 'MY_REPLICAS', '<nil>', '"<no value>"'])('%s is a mistake', (replicas) => {
    expect(found(set({ replicas })).map((line) => line.split(':')[0])).toEqual(['11 integer-fields']);
  });

  test('words in the data of a Secret that can be no base 64 stand for it, and other values are a mistake', () => {
    const secret = (value: string) =>
      found(
        `${set()}---\napiVersion: v1\nkind: Secret\nmetadata: { name: db }\ndata: { tls.crt: "${value}" }\n`.replace(
          'name: db, image',
          'name: db, envFrom: [{ secretRef: { name: db } }], image',
        ),
      );
    expect([secret('CA_BUNDLE'), secret('${CA_BUNDLE}')]).toEqual(
      Array(2).fill([`25 input-placeholder: tls.crt contains a placeholder: ${SAID}`]),
    );
    expect(secret('my password!')).toEqual([
      '25 field-types: tls.crt has a value that is not shown here, which the API server cannot read; it rejects the Secret',
    ]);
  });

  test('a text whose placeholders no API server takes is an error, so that a run in which they were not filled in does not pass', () => {
    const severities = (text: string) => {
      const check = new Check();
      check.add({ file: 'db.yaml', text });
      return check
        .run()
        .findings.filter(({ ruleId }) => ruleId === 'input-placeholder')
        .map(({ severity }) => severity);
    };
    expect([severities(set({ replicas: '${REPLICAS}' })), severities(set({ image: 'postgres:${TAG}' }))]).toEqual([
      ['error'],
      [],
    ]);
  });
});

describe('template text', () => {
  test('a text with an action is a template, and the place of the first is reported', () => {
    expect([
      templateProblem('a: {{ .x }}')?.offset,
      templateProblem('{% if x %}')?.offset,
      templateProblem('a: {b: {c: d}}'),
    ]).toEqual([3, 0, undefined]);
  });

  test('an object is a template where what names it is; elsewhere braces are text', () => {
    expect(isTemplated({ kind: 'A', metadata: { name: '{{ .x }}' } })).toBe(true);
    expect(isTemplated({ kind: 'A', metadata: { name: 'a', namespace: 'x-{{ y }}' } })).toBe(true);
    expect(
      isTemplated({
        kind: 'A',
        metadata: { name: 'a', annotations: { x: '{{ y }}' } },
        data: { z: '{{ $labels.x }}' },
      }),
    ).toBe(false);
    expect(isTemplated({ kind: 'A', metadata: null })).toBe(false);
  });
});
