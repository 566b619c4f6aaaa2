import {
  besideSet,
  exampleSets,
  generatedSets,
  KINDS,
  wholeSet,
} from '../../../e2e/linter/oracle/manifests/fields/bases';
import { combinations } from '../../../e2e/linter/oracle/manifests/fields/combinations';
import { compare } from '../../../e2e/linter/oracle/manifests/fields/compare';
import { edits } from '../../../e2e/linter/oracle/manifests/fields/edits';
import {
  fieldAt,
  placesOf,
  shownField,
  valueAt,
  withValue,
} from '../../../e2e/linter/oracle/manifests/fields/field-path';
import { madeByController } from '../../../e2e/linter/oracle/manifests/fields/made-by-controller';
import {
  chanceMistakes,
  eachMistake,
  placesByField,
  withChanges,
} from '../../../e2e/linter/oracle/manifests/fields/mutants';
import { shapes, strictSet } from '../../../e2e/linter/oracle/manifests/fields/pod-shapes';
import { randomOf } from '../../../e2e/linter/oracle/manifests/fields/random';
import { Reads } from '../../../e2e/linter/oracle/manifests/fields/reads';
import {
  chanceRelations,
  mutantOf,
  pairs,
  placeOf,
  relationsOf,
  twins,
  unions,
} from '../../../e2e/linter/oracle/manifests/fields/relations';
import { SETTINGS } from '../../../e2e/linter/oracle/manifests/fields/settings';
import { MEMBERS } from '../../../e2e/linter/oracle/manifests/fields/unions';
import { strangeFields, typeAt, unknownIn } from '../../../e2e/linter/oracle/manifests/fields/unknown';
import { RULES } from '../../../src/rules';
import { judge } from '../../../src/rules/runner/run';
import { sampleSize } from '../../sample';

describe('the base manifests that the field fuzzer mutates', () => {
  test.each([28, 36])('have no errors of their own on Kubernetes 1.%i', async (minor) => {
    const errors = [wholeSet(), besideSet(), ...exampleSets(), ...(await generatedSets(sampleSize(20), 7))]
      .flatMap((objects) => judge(objects, RULES, { minor, clusterDomain: 'cluster.local' }))
      .filter(({ finding }) => finding.severity === 'error')
      .map(({ finding }) => `${finding.ruleId} ${finding.name} ${finding.path}`);
    expect(errors).toEqual([]);
  });

  test('together contain every kind that is tested against the API server', () => {
    expect(new Set([...wholeSet(), ...besideSet()].map(({ kind }) => kind))).toEqual(KINDS);
  });
});

describe("the fuzzer's random combinations of field changes", () => {
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: { ports: [{ port: 1 }] } };
  const other = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } };

  const made = (seed: number) =>
    Array.from(
      { length: 200 },
      (
        (all) => () =>
          all.next().value!
      )(combinations([other, service], randomOf(seed))),
    );

  test('change two to four fields of one object, and skip the kinds whose fields do not depend on each other', () => {
    const all = made(1);
    expect(
      all.every(
        ({ changed, fields, objects }) =>
          changed === 1 && fields.length >= 2 && fields.length <= 4 && objects[0] === other,
      ),
    ).toBe(true);
    expect(new Set(all.flatMap(({ fields }) => fields)).size).toBeGreaterThan(10);
  });

  test('change a parent field before the fields inside it', () => {
    const both = made(2).filter(
      ({ fields }) => fields.includes('Service.spec.ports') && fields.includes('Service.spec.ports[].port'),
    );
    expect(both.length).toBeGreaterThan(0);
    expect(
      both.every(({ fields }) => fields.indexOf('Service.spec.ports') < fields.indexOf('Service.spec.ports[].port')),
    ).toBe(true);
  });

  test('are the same for the same seed', () => {
    expect(made(3).map(({ what }) => what)).toEqual(made(3).map(({ what }) => what));
  });
});

describe("comparing findings with the API server's verdict", () => {
  const finding = (ruleId: string, severity: string, acknowledgeable: boolean) =>
    ({ ruleId, severity, acknowledgeable }) as any;

  test('counts a rejected manifest as agreement only if the rules report an error that users cannot acknowledge', () => {
    expect(compare([finding('a', 'error', false), finding('b', 'error', true)], 'no')).toEqual({ kind: 'agreed' });
    expect(compare([finding('a', 'error', true)], 'no')).toEqual({ kind: 'understated', said: 'no', rules: ['a'] });
    expect(compare([finding('a', 'warning', true)], 'no')).toEqual({ kind: 'missed', said: 'no' });
  });

  test('rates an error about an accepted manifest as "stricter" if users can acknowledge it, and as "wrong" if they cannot', () => {
    expect(compare([finding('a', 'error', false), finding('b', 'error', true)], undefined)).toEqual({
      kind: 'wrong',
      rules: ['a'],
    });
    expect(compare([finding('b', 'error', true), finding('b', 'error', true)], undefined)).toEqual({
      kind: 'stricter',
      rules: ['b'],
    });
    expect(compare([finding('b', 'info', true)], undefined)).toEqual({ kind: 'agreed' });
  });
});

describe('random edits for testing diff against the API server', () => {
  test('are the same for the same seed, never change a kind or a name, and cover over 300 fields in 1,200 edits', async () => {
    const first = async (seed: number) => (await edits(seed)).take(1200).toArray();
    const found = await first(1);
    expect((await first(1)).map(({ what }) => what)).toEqual(found.map(({ what }) => what));
    expect(found.every(({ old, now }) => old.kind === now.kind)).toBe(true);
    expect(found.filter(({ fields }) => fields.some((field) => /^\w+\.(?:kind|metadata\.name)$/.test(field)))).toEqual(
      [],
    );
    expect(new Set(found.flatMap(({ fields }) => fields)).size).toBeGreaterThan(300);
  });
});

describe('field paths in the fuzzer', () => {
  const shown = (kind: string, ...place: Array<string | number>) => shownField(fieldAt(kind, place));

  test('all items of a list count as one field, and so do all keys of a map such as labels', () => {
    expect(shown('StatefulSet', 'spec', 'template', 'spec', 'containers', 3, 'name')).toBe(
      'StatefulSet.spec.template.spec.containers[].name',
    );
    expect(shown('StatefulSet', 'metadata', 'labels', 'a.b/c')).toBe('StatefulSet.metadata.labels{}');
  });

  test('the selector of a Service counts as a map of labels, but that of a StatefulSet does not', () => {
    expect(shown('Service', 'spec', 'selector', 'app')).toBe('Service.spec.selector{}');
    expect(shown('StatefulSet', 'spec', 'selector', 'matchLabels')).toBe('StatefulSet.spec.selector.matchLabels');
  });

  test('every path in a value is listed, starting with the root', () => {
    expect(placesOf({ a: [{ b: 1 }], c: null })).toEqual([[], ['a'], ['a', 0], ['a', 0, 'b'], ['c']]);
  });

  test('setting a value does not modify the original, and setting undefined removes the field', () => {
    const original = { a: [1, 2], b: { c: 3 } };
    expect(withValue(original, ['a', 0], undefined)).toEqual({ a: [2], b: { c: 3 } });
    expect(withValue(original, ['b', 'c'], undefined)).toEqual({ a: [1, 2], b: {} });
    expect(withValue(original, ['b', 'd'], 4)).toEqual({ a: [1, 2], b: { c: 3, d: 4 } });
    expect(original).toEqual({ a: [1, 2], b: { c: 3 } });
  });

  test('setting an item beyond the end of a list fills the gap with null, since JSON has no holes', () => {
    expect(withValue({ list: [1] }, ['list', 3], 2)).toEqual({ list: [1, null, null, 2] });
  });
});

describe('simulating the StatefulSet controller', () => {
  test('creates the PVCs and the pod of the first ordinal, and the PVCs replace volumes of the same name', () => {
    const made = madeByController({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db', namespace: 'prod' },
      spec: {
        serviceName: 'peers',
        ordinals: { start: 5 },
        selector: { matchLabels: { app: 'db' } },
        template: {
          metadata: { labels: { app: 'db' } },
          spec: {
            volumes: [
              { name: 'data', emptyDir: {} },
              { name: 'tmp', emptyDir: {} },
            ],
          },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }],
      },
    });
    expect(made).toMatchObject([
      { kind: 'PersistentVolumeClaim', metadata: { name: 'data-db-5', namespace: 'prod', labels: { app: 'db' } } },
      {
        kind: 'Pod',
        metadata: { name: 'db-5', labels: { 'app': 'db', 'statefulset.kubernetes.io/pod-name': 'db-5' } },
        spec: {
          hostname: 'db-5',
          subdomain: 'peers',
          volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-5' } }, { name: 'tmp' }],
        },
      },
    ]);
  });

  test('uses the last of two volume claim templates with the same name', () => {
    const claim = (mode: string) => ({ metadata: { name: 'data' }, spec: { accessModes: [mode] } });
    const made = madeByController({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db' },
      spec: { template: {}, volumeClaimTemplates: [claim('ReadWriteOnce'), claim('ReadWriteMany')] },
    });
    expect(made.map(({ kind, spec }) => [kind, spec.accessModes ?? spec.volumes])).toEqual([
      ['PersistentVolumeClaim', ['ReadWriteMany']],
      ['Pod', [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }]],
    ]);
  });
});

describe('the mutated manifests of the field fuzzer', () => {
  const set = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'prod' },
    spec: { replicas: 3 },
  };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: {} };

  test('cover the existing fields, plus each absent field that a rule reads if its parent exists', () => {
    const places = placesByField(set, [
      ['StatefulSet', 'spec', 'paused'],
      ['StatefulSet', 'spec', 'template', 'spec'],
      ['Service', 'spec', 'type'],
    ]);
    expect([...places.keys()]).toEqual([
      'StatefulSet.apiVersion',
      'StatefulSet.kind',
      'StatefulSet.metadata',
      'StatefulSet.metadata.name',
      'StatefulSet.spec',
      'StatefulSet.spec.replicas',
      'StatefulSet.spec.paused',
    ]);
  });

  test('apply every wrong value to every field of every object, one at a time', () => {
    const mutants = [...eachMistake([service, set], [])];
    const of = (what: string) => mutants.filter((mutant) => mutant.what === what);
    expect(of('StatefulSet db spec.replicas = "3"')).toMatchObject([
      { changed: 1, fields: ['StatefulSet.spec.replicas'], objects: [service, { spec: { replicas: '3' } }] },
    ]);
    expect(of('StatefulSet db spec.replicas = nothing')[0].objects[1]).toEqual({ ...set, spec: {} });
    expect(of('StatefulSet db spec.replicas = 3')).toEqual([]);
  });

  test('are the same for the same seed, and differ for another seed', () => {
    const first = (seed: number) =>
      Array.from(
        { length: 20 },
        (
          (made) => () =>
            made.next().value!.what
        )(chanceMistakes([service, set], randomOf(seed))),
      );
    expect(first(1)).toEqual(first(1));
    expect(first(1)).not.toEqual(first(2));
  });

  test('equal the original if no change is given', () => {
    expect(withChanges([service, set], 1, [])).toEqual({
      objects: [service, set],
      changed: 1,
      fields: [],
      what: 'StatefulSet db as it is',
    });
  });
});

describe('the pod variants for testing Pod Security Standards', () => {
  const { alone, together } = shapes();

  test('begin with the unchanged StatefulSet that meets the restricted level', () => {
    expect(withChanges([strictSet('a')], 0, alone[0].changes).objects).toEqual([strictSet('a')]);
  });

  test('include at least 200 distinct ones, which change only the pod template', () => {
    const made = alone.map(({ changes }) =>
      JSON.stringify(changes, (_key, value) => (value === undefined ? 'nothing' : value)),
    );
    expect(new Set(made.slice(0, 200)).size).toBe(200);
    for (const { changes } of alone) {
      for (const { place } of changes) expect(place.slice(0, 2)).toEqual(['spec', 'template']);
    }
  });

  test('combine two values only if they are for different fields', () => {
    expect(together.length).toBeGreaterThan(1000);
    for (const {
      changes: [one, two],
    } of together) {
      expect(one.place).not.toEqual(two.place);
    }
  });
});

describe('recording which fields the rules read', () => {
  test('records the fields that are read, even absent ones, and no others', () => {
    const reads = new Reads();
    const object = reads.watched({
      kind: 'StatefulSet',
      spec: { replicas: 3, containers: [{ name: 'a', image: 'b' }] },
      status: {},
    });
    expect(object.spec.containers.map((each: any) => each.name)).toEqual(['a']);
    expect(object.spec.minReadySeconds).toBeUndefined();
    expect([...reads.fields.keys()].sort()).toEqual([
      'StatefulSet.spec',
      'StatefulSet.spec.containers',
      'StatefulSet.spec.containers[]',
      'StatefulSet.spec.containers[].name',
      'StatefulSet.spec.minReadySeconds',
    ]);
  });
});

describe('fuzzing fields that depend on each other', () => {
  const POD = ['spec', 'template', 'spec'];
  const whole = wholeSet();
  const set = whole.find(({ kind }) => kind === 'StatefulSet');

  test('tries each value of a setting alone and with each value of every other setting', () => {
    const made = [
      ...pairs([
        ['pod.a', 1, 2],
        ['pod.b', 3],
      ]),
    ].map(({ kind, changes }) => [kind, ...changes.map(({ value }) => value)]);
    expect(made).toEqual([
      ['setting', 1],
      ['pair', 1, 3],
      ['setting', 2],
      ['pair', 2, 3],
      ['setting', 3],
    ]);
  });

  test('expands a shorthand path such as sidecar.ports.0.hostPort to the full path in the StatefulSet', () => {
    expect(placeOf('sidecar.ports.0.hostPort')).toEqual([...POD, 'initContainers', 1, 'ports', 0, 'hostPort']);
  });

  test('adds near-duplicates of a list item, such as a port, to its own list, and copies the item into other containers', () => {
    const ports = [{ name: 'a', containerPort: 80 }];
    const made = [...twins({ kind: 'StatefulSet', spec: { template: { spec: { containers: [{ ports }] } } } })].filter(
      ({ changes }) => changes[0].place.at(-1) === 'ports',
    );
    expect(made.filter(({ kind }) => kind === 'twin').map(({ changes: [{ value }] }) => (value as any[])[1])).toEqual([
      { name: 'a', containerPort: 80 },
      { name: 'ax', containerPort: 80 },
      { name: 'a', containerPort: 81 },
      { name: 'a', containerPort: 81 },
      { name: 'ax', containerPort: 80 },
    ]);
    expect(
      new Set(
        made.filter(({ kind }) => kind === 'neighbour').map(({ changes: [{ place }] }) => place.slice(3).join('.')),
      ),
    ).toEqual(new Set(['containers.1.ports', 'initContainers.0.ports', 'initContainers.1.ports']));
  });

  test('adds each missing alternative to a one-of field, such as the handler of a probe', () => {
    const probe = {
      kind: 'StatefulSet',
      spec: { template: { spec: { containers: [{ readinessProbe: { exec: {} } }] } } },
    };
    const members = [...unions(probe)]
      .filter(({ changes: [{ place }] }) => place.at(-2) === 'readinessProbe')
      .map(({ changes: [{ place }] }) => place.at(-1));
    expect(members).toEqual(['httpGet', 'tcpSocket', 'grpc']);
  });

  test('starts from a StatefulSet that already has every list item and one-of field that the fuzzer changes', () => {
    const holders = Object.values(SETTINGS)
      .flat()
      .map(([field]) => placeOf(field).slice(0, -1));
    const made = new Set(
      [...unions(set)].map(({ changes: [{ place }] }) =>
        place
          .slice(0, -1)
          .map((key) => (typeof key === 'number' ? '[]' : key))
          .join('.')
          .replace(/\.\[\]/g, '[]')
          .replace('initContainers', 'containers'),
      ),
    );
    // What only a setting makes: a hook of a sidecar, keys of a term, and the like, have their holder in the set.
    expect(holders.filter((place) => typeof place.at(-1) === 'number' && valueAt(set, place) === undefined)).toEqual(
      [],
    );
    expect([...MEMBERS.keys()].filter((key) => !made.has(key.replace('StatefulSet.', '')))).toEqual([]);
  });

  test('makes the same choices for the same seed, and others for another seed', () => {
    const relations = relationsOf(set);
    const first = (seed: number) =>
      Array.from(
        { length: 20 },
        (
          (made) => () =>
            made.next().value!.what
        )(chanceRelations([whole], relations, randomOf(seed))),
      );
    expect(first(1)).toEqual(first(1));
    expect(first(1)).not.toEqual(first(2));
  });

  test('applies a change to the StatefulSet in a list of manifests, and describes it by field path and value', () => {
    const { what, changed, objects } = mutantOf(whole, {
      kind: 'setting',
      changes: [{ place: [...POD, 'hostPID'], value: true }],
    });
    expect(what).toBe('setting: StatefulSet db spec.template.spec.hostPID = true');
    expect(objects[changed].spec.template.spec.hostPID).toBe(true);
  });
});

describe('probing the API server for unknown fields', () => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'a', labels: { app: 'a' } },
    spec: { ports: [{ port: 80 }], selector: { app: 'a' } },
  };

  test('finds the API type at a path, and none for user-defined keys or unknown kinds', () => {
    expect(typeAt(service, [])).toBe('v1/Service');
    expect(typeAt(service, ['spec', 'ports', 0])).toBe('ServicePort');
    expect(typeAt(service, ['metadata', 'labels'])).toBeUndefined();
    expect(typeAt({ apiVersion: 'example.org/v1', kind: 'Service' }, [])).toBeUndefined();
  });

  test('adds every possible field name and one invented name to each object, and keeps the existing fields', () => {
    const [{ object, added }] = strangeFields(service);
    expect(added).toContain('spec.ports[0].nodePort');
    expect(added).toContain('spec.trafficDistribution');
    expect(added.filter((path) => path.endsWith('fieldThatNobodyHas'))).toEqual([
      'fieldThatNobodyHas',
      'metadata.fieldThatNobodyHas',
      'spec.fieldThatNobodyHas',
      'spec.ports[0].fieldThatNobodyHas',
    ]);
    expect(object.spec).toMatchObject({
      ports: [{ port: 80, nodePort: null }],
      selector: { app: 'a' },
      trafficDistribution: null,
    });
  });

  test("extracts the unknown fields from the API server's error message", () => {
    expect(unknownIn('strict decoding error: unknown field "spec.a", unknown field "spec.b[0].c"')).toEqual([
      'spec.a',
      'spec.b[0].c',
    ]);
    expect(unknownIn('is invalid')).toEqual([]);
  });
});
