import { besideSet, exampleSets, generatedSets, KINDS, wholeSet } from '../../../e2e/oracle/manifests/fields/bases';
import { combinations } from '../../../e2e/oracle/manifests/fields/combinations';
import { compare } from '../../../e2e/oracle/manifests/fields/compare';
import { edits } from '../../../e2e/oracle/manifests/fields/edits';
import { fieldAt, placesOf, shownField, valueAt, withValue } from '../../../e2e/oracle/manifests/fields/field-path';
import { madeByController } from '../../../e2e/oracle/manifests/fields/made-by-controller';
import { chanceMistakes, eachMistake, placesByField, withChanges } from '../../../e2e/oracle/manifests/fields/mutants';
import { shapes, strictSet } from '../../../e2e/oracle/manifests/fields/pod-shapes';
import { randomOf } from '../../../e2e/oracle/manifests/fields/random';
import { Reads } from '../../../e2e/oracle/manifests/fields/reads';
import {
  chanceRelations,
  mutantOf,
  pairs,
  placeOf,
  relationsOf,
  twins,
  unions,
} from '../../../e2e/oracle/manifests/fields/relations';
import { SETTINGS } from '../../../e2e/oracle/manifests/fields/settings';
import { MEMBERS } from '../../../e2e/oracle/manifests/fields/unions';
import { strangeFields, typeAt, unknownIn } from '../../../e2e/oracle/manifests/fields/unknown';
import { RULES } from '../../../src/rules';
import { judge } from '../../../src/rules/runner/run';

describe('bases', () => {
  test.each([28, 36])('no set that mistakes are made in has an error of its own on 1.%i', (minor) => {
    const errors = [wholeSet(), besideSet(), ...exampleSets(), ...generatedSets(20, 7)]
      .flatMap((objects) => judge(objects, RULES, { minor, clusterDomain: 'cluster.local' }))
      .filter(({ finding }) => finding.severity === 'error')
      .map(({ finding }) => `${finding.ruleId} ${finding.name} ${finding.path}`);
    expect(errors).toEqual([]);
  });

  test('every kind that is put to the test stands in one of the two sets with every field', () => {
    expect(new Set([...wholeSet(), ...besideSet()].map(({ kind }) => kind))).toEqual(KINDS);
  });
});

describe('combinations', () => {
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

  test('two to four fields are changed, of kinds whose fields depend on each other', () => {
    const all = made(1);
    expect(
      all.every(
        ({ changed, fields, objects }) =>
          changed === 1 && fields.length >= 2 && fields.length <= 4 && objects[0] === other,
      ),
    ).toBe(true);
    expect(new Set(all.flatMap(({ fields }) => fields)).size).toBeGreaterThan(10);
  });

  test('what is in a field is changed after the field', () => {
    const both = made(2).filter(
      ({ fields }) => fields.includes('Service.spec.ports') && fields.includes('Service.spec.ports[].port'),
    );
    expect(both.length).toBeGreaterThan(0);
    expect(
      both.every(({ fields }) => fields.indexOf('Service.spec.ports') < fields.indexOf('Service.spec.ports[].port')),
    ).toBe(true);
  });

  test('chance is the same for the same seed', () => {
    expect(made(3).map(({ what }) => what)).toEqual(made(3).map(({ what }) => what));
  });
});

describe('compare', () => {
  const finding = (ruleId: string, severity: string, acknowledgeable: boolean) =>
    ({ ruleId, severity, acknowledgeable }) as any;

  test('a refusal needs an error of ours, and a warning is none', () => {
    expect(compare([finding('a', 'error', false), finding('b', 'error', true)], 'no')).toEqual({ kind: 'agreed' });
    expect(compare([finding('a', 'error', true)], 'no')).toEqual({ kind: 'understated', said: 'no', rules: ['a'] });
    expect(compare([finding('a', 'warning', true)], 'no')).toEqual({ kind: 'missed', said: 'no' });
  });

  test('an error that says the server refuses it is wrong where it takes it; another error is stricter', () => {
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

describe('edits', () => {
  test('edits are the same for a seed, change no name, and reach many fields soon', () => {
    const first = (seed: number) => {
      const found = [];
      for (const edit of edits(seed)) if (found.push(edit) === 1200) break;
      return found;
    };
    const found = first(1);
    expect(first(1).map(({ what }) => what)).toEqual(found.map(({ what }) => what));
    expect(found.every(({ old, now }) => old.kind === now.kind)).toBe(true);
    expect(found.filter(({ fields }) => fields.some((field) => /^\w+\.(?:kind|metadata\.name)$/.test(field)))).toEqual(
      [],
    );
    expect(new Set(found.flatMap(({ fields }) => fields)).size).toBeGreaterThan(300);
  });
});

describe('field path', () => {
  const shown = (kind: string, ...place: Array<string | number>) => shownField(fieldAt(kind, place));

  test('entries of a list are one field, and so are the keys that a user chooses', () => {
    expect(shown('StatefulSet', 'spec', 'template', 'spec', 'containers', 3, 'name')).toBe(
      'StatefulSet.spec.template.spec.containers[].name',
    );
    expect(shown('StatefulSet', 'metadata', 'labels', 'a.b/c')).toBe('StatefulSet.metadata.labels{}');
  });

  test('the selector of a Service is a map of labels, that of a set is none', () => {
    expect(shown('Service', 'spec', 'selector', 'app')).toBe('Service.spec.selector{}');
    expect(shown('StatefulSet', 'spec', 'selector', 'matchLabels')).toBe('StatefulSet.spec.selector.matchLabels');
  });

  test('every place of a value is found, the root first', () => {
    expect(placesOf({ a: [{ b: 1 }], c: null })).toEqual([[], ['a'], ['a', 0], ['a', 0, 'b'], ['c']]);
  });

  test('a change leaves the original as it is, and takes out what becomes nothing', () => {
    const original = { a: [1, 2], b: { c: 3 } };
    expect(withValue(original, ['a', 0], undefined)).toEqual({ a: [2], b: { c: 3 } });
    expect(withValue(original, ['b', 'c'], undefined)).toEqual({ a: [1, 2], b: {} });
    expect(withValue(original, ['b', 'd'], 4)).toEqual({ a: [1, 2], b: { c: 3, d: 4 } });
    expect(original).toEqual({ a: [1, 2], b: { c: 3 } });
  });

  test('an entry behind the end of a list is filled up with null, as JSON has no holes', () => {
    expect(withValue({ list: [1] }, ['list', 3], 2)).toEqual({ list: [1, null, null, 2] });
  });
});

describe('made by controller', () => {
  test('the first ordinal gets its claims and its pod, with the claims in place of volumes of their names', () => {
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

  test('of two templates with one name the last makes the claim', () => {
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

describe('mutants', () => {
  const set = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'prod' },
    spec: { replicas: 3 },
  };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: {} };

  test('fields that a rule reads get a place where there is something around them, and the address gets none', () => {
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

  test('every field of every object gets every mistake, one at a time', () => {
    const mutants = [...eachMistake([service, set], [])];
    const of = (what: string) => mutants.filter((mutant) => mutant.what === what);
    expect(of('StatefulSet db spec.replicas = "3"')).toMatchObject([
      { changed: 1, fields: ['StatefulSet.spec.replicas'], objects: [service, { spec: { replicas: '3' } }] },
    ]);
    expect(of('StatefulSet db spec.replicas = nothing')[0].objects[1]).toEqual({ ...set, spec: {} });
    expect(of('StatefulSet db spec.replicas = 3')).toEqual([]);
  });

  test('chance is the same for the same seed, and another for another', () => {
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

  test('without a change the set stays as it is', () => {
    expect(withChanges([service, set], 1, [])).toEqual({
      objects: [service, set],
      changed: 1,
      fields: [],
      what: 'StatefulSet db as it is',
    });
  });
});

describe('pod shapes', () => {
  const { alone, together } = shapes();

  test('the first shape is the strict set as it is', () => {
    expect(withChanges([strictSet('a')], 0, alone[0].changes).objects).toEqual([strictSet('a')]);
  });

  test('there are more shapes than checks have values, each another, and each changes a place of the pod template', () => {
    const made = alone.map(({ changes }) =>
      JSON.stringify(changes, (_key, value) => (value === undefined ? 'nothing' : value)),
    );
    expect(new Set(made.slice(0, 200)).size).toBe(200);
    for (const { changes } of alone) {
      for (const { place } of changes) expect(place.slice(0, 2)).toEqual(['spec', 'template']);
    }
  });

  test('two values that stand together are of two fields', () => {
    expect(together.length).toBeGreaterThan(1000);
    for (const {
      changes: [one, two],
    } of together) {
      expect(one.place).not.toEqual(two.place);
    }
  });
});

describe('reads', () => {
  test('what is read is reported, absent fields too, and what is not read is not', () => {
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

describe('relations', () => {
  const POD = ['spec', 'template', 'spec'];
  const whole = wholeSet();
  const set = whole.find(({ kind }) => kind === 'StatefulSet');

  test('every value of a setting is tried by itself and beside every value of every other, and never beside another of its own', () => {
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

  test('a setting stands in the holder that its first word names', () => {
    expect(placeOf('sidecar.ports.0.hostPort')).toEqual([...POD, 'initContainers', 1, 'ports', 0, 'hostPort']);
  });

  test('an entry comes once more with one field changed, with all but one, and in the lists of other containers', () => {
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

  test('a union that is there gets each member that it does not have', () => {
    const probe = {
      kind: 'StatefulSet',
      spec: { template: { spec: { containers: [{ readinessProbe: { exec: {} } }] } } },
    };
    const members = [...unions(probe)]
      .filter(({ changes: [{ place }] }) => place.at(-2) === 'readinessProbe')
      .map(({ changes: [{ place }] }) => place.at(-1));
    expect(members).toEqual(['httpGet', 'tcpSocket', 'grpc']);
  });

  test('every setting and every union stands in the whole set, so that nothing else is the cause of a refusal', () => {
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

  test('chance is the same for the same seed, and another for another', () => {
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

  test('a relation changes the one StatefulSet of the objects, and says what it is', () => {
    const { what, changed, objects } = mutantOf(whole, {
      kind: 'setting',
      changes: [{ place: [...POD, 'hostPID'], value: true }],
    });
    expect(what).toBe('setting: StatefulSet db spec.template.spec.hostPID = true');
    expect(objects[changed].spec.template.spec.hostPID).toBe(true);
  });
});

describe('unknown', () => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'a', labels: { app: 'a' } },
    spec: { ports: [{ port: 80 }], selector: { app: 'a' } },
  };

  test("a place has the type that the API gives it, and the user's keys have none", () => {
    expect(typeAt(service, [])).toBe('v1/Service');
    expect(typeAt(service, ['spec', 'ports', 0])).toBe('ServicePort');
    expect(typeAt(service, ['metadata', 'labels'])).toBeUndefined();
    expect(typeAt({ apiVersion: 'example.org/v1', kind: 'Service' }, [])).toBeUndefined();
  });

  test('every struct gets every name that it may have, and one that it has not; what is there stays', () => {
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

  test('an answer names the unknown fields in quotes', () => {
    expect(unknownIn('strict decoding error: unknown field "spec.a", unknown field "spec.b[0].c"')).toEqual([
      'spec.a',
      'spec.b[0].c',
    ]);
    expect(unknownIn('is invalid')).toEqual([]);
  });
});
