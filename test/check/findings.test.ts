import { manifest } from './manifests';
import { Check } from '../../src/check/engine/check';
import { made, named } from '../../src/check/engine/findings/made-finding';
import { summaryOf } from '../../src/check/engine/findings/summary';
import { versionNotice } from '../../src/check/engine/findings/version-notice';
import { load } from '../../src/check/engine/input/load';
import { PositionFinder } from '../../src/check/engine/input/place';
import { Lines } from '../../src/check/engine/input/source';
import { DEFAULT_SETTINGS } from '../../src/check/engine/settings/settings';
import { isOnLocalCluster } from '../../src/rules/runner/local-cluster';

describe('a finding', () => {
  test('identifies its object by kind, namespace and name, even if those fields are malformed', () => {
    expect(named({ kind: 'Service', metadata: { name: 'db', namespace: 'prod' } })).toEqual({
      kind: 'Service',
      namespace: 'prod',
      name: 'db',
    });
    expect(named({ kind: 1, metadata: null })).toEqual({ kind: '', namespace: '', name: '' });
  });

  test('has the object, the field, the position and the documentation page of its rule', () => {
    const said = { ruleId: 'yaml-syntax', severity: 'error', message: 'm', fix: 'f', acknowledgeable: false } as const;
    expect(
      made({ apiVersion: 'v1', kind: 'Service' }, ['spec', 'ports', 0], said, { file: 'a.yaml', line: 2, column: 3 }),
    ).toMatchObject({
      ...said,
      apiVersion: 'v1',
      kind: 'Service',
      path: 'spec.ports[0]',
      file: 'a.yaml',
      line: 2,
      column: 3,
      docsUrl: expect.stringContaining('yaml-syntax'),
    });
  });
});

describe('manifests in a path that names a single-node cluster, such as minikube or kind', () => {
  const mild = (ruleId: string, file?: string) =>
    isOnLocalCluster(ruleId, file === undefined ? [] : [file], (path) => path);

  test('get only an info for a missing PodDisruptionBudget or for pods that are not spread over nodes', () => {
    expect(
      ['minikube/db.yaml', 'deploy/overlays/kind/db.yaml', 'rabbitmq-kind.yaml', 'k3d-dev/x.yml'].map((file) =>
        mild('pdb-present', file),
      ),
    ).toEqual([true, true, true, true]);
    expect(mild('spread-present', 'minikube/db.yaml')).toBe(true);
  });

  test('get no lower severity for a missing governing Service, and a path such as mankind.yaml does not count as naming a cluster', () => {
    expect(mild('governing-service-exists', 'minikube/db.yaml')).toBe(false);
    expect(
      ['prod/db.yaml', 'by-kind/db.yaml', 'kinds/db.yaml', 'mankind.yaml', 'kind-service.yaml', undefined].map((file) =>
        mild('pdb-present', file),
      ),
    ).toEqual(Array(6).fill(false));
  });
});

describe('positions in a file', () => {
  const source = {
    file: 'x.yaml',
    text: 'kind: A\nspec: {x: 1}\n---\nkind: List\nitems:\n- kind: B\n  spec:\n    y: 2\n',
  };

  test('the line and column of a field are found in any YAML document of the file, whichever is looked up first', () => {
    const places = new PositionFinder();
    const [a, b] = load(source).objects;
    expect([
      places.ofField(b, ['spec', 'y']),
      places.ofField(a, ['spec', 'x']),
      places.ofField(b, ['spec', 'z']),
    ]).toEqual([
      { line: 8, column: 8 },
      { line: 2, column: 11 },
      { line: 7, column: 3 },
    ]);
  });

  test('looking up a line by its number returns its text without the line ending', () => {
    expect([new Lines(source.text).line(3), new Lines(source.text).line(99)]).toEqual(['---', '']);
  });

  test('a word in a multi-line string gets the position of the line that contains it', () => {
    const text = { file: 'x.yaml', text: 'kind: A\n---\nkind: B\nargs:\n- |\n  a\n  --x db-7.db\n' };
    const [, b] = load(text).objects;
    expect([
      new PositionFinder().ofField(b, ['args', 0], 'db-7.db'),
      new PositionFinder().ofField(b, ['args', 0]),
    ]).toEqual([
      { line: 7, column: 7 },
      { line: 5, column: 3 },
    ]);
  });
});

describe('the summary of check', () => {
  test('counts the findings by severity, and the StatefulSets among the objects', () => {
    const findings: any[] = ['error', 'warning', 'warning', 'info'].map((severity) => ({ severity }));
    expect(summaryOf(findings, 3, [{ kind: 'StatefulSet' }, { kind: 'Service' }])).toEqual({
      files: 3,
      objects: 2,
      statefulSets: 1,
      errors: 1,
      warnings: 2,
      infos: 1,
      unknownImages: [],
    });
  });
});

describe('an invisible character', () => {
  function reported(changes: Readonly<Record<string, string>>): string[][] {
    const run = new Check(DEFAULT_SETTINGS);
    run.add({ file: 'x.yaml', text: manifest(changes) });
    return run
      .run()
      .findings.filter(({ message, fix }) => `${message}${fix}`.includes('U+'))
      .map(({ severity, ruleId, fix }) => [severity, ruleId, fix]);
  }

  test('after a number gives one error, whose fix is to remove the character', () => {
    expect(reported({ 'replicas: 3': 'replicas: 3\u00a0' })).toEqual([
      [
        'error',
        'integer-fields',
        'remove the no-break space (U+00A0) from "3\\u00a0": it is invisible, but Kubernetes reads it',
      ],
    ]);
  });

  test('in a kind is reported once', () => {
    expect(reported({ 'kind: StatefulSet': 'kind: StatefulSet\u200b' })).toEqual([
      [
        'error',
        'api-version-served',
        'remove the zero-width space (U+200B) from "StatefulSet\\u200b": it is invisible, but Kubernetes reads it',
      ],
    ]);
  });

  test('gets its own warning if no other rule reports the value', () => {
    expect(
      reported({ 'example.org/db:1.2.3': 'example.org/db:1.2.3\u200b' }).map(
        ([severity, rule]) => `${severity} ${rule}`,
      ),
    ).toEqual(['warning yaml-odd-letter']);
  });
});

describe('the notice about the Kubernetes version', () => {
  test('is not given for a version that the rules were tested against', () => {
    expect([28, 30, 38].flatMap(versionNotice)).toEqual([]);
  });

  test('says that an older or a newer version is treated like the closest tested one', () => {
    expect(
      [27, 39].flatMap(versionNotice).map(({ severity, ruleId, message }) => `${severity} ${ruleId}: ${message}`),
    ).toEqual([
      'info input-version: Kubernetes 1.27 is older than the versions that the rules were tested against (1.28 to 1.38): it is assumed to reject what 1.28 rejects, and features that it lacks may not be reported',
      'info input-version: Kubernetes 1.39 is newer than the versions that the rules were tested against (1.28 to ' +
        '1.38): it is assumed to reject what 1.38 rejects, and anything else that it rejects may not be reported; ' +
        'every finding can be acknowledged, because this version may accept what earlier ones rejected',
    ]);
  });

  test('is reported by check unless the rule input-version is disabled', () => {
    const said = (disabled: ReadonlyMap<string, { readonly path: string }>) => {
      const check = new Check({ ...DEFAULT_SETTINGS, target: { clusterDomain: 'cluster.local', minor: 40 }, disabled });
      check.add({ file: 'x.yaml', text: manifest() });
      return check
        .run()
        .findings.filter(({ ruleId }) => ruleId === 'input-version')
        .map(({ file, path }) => [file, path]);
    };
    expect(said(new Map())).toEqual([[undefined, 'kubernetesVersion']]);
    expect(said(new Map([['input-version', { path: '--disable' }]]))).toEqual([]);
  });
});
