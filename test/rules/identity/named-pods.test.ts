import { compare } from '../../../src/diff/pipeline/compare';
import { RULES } from '../../../src/rules/engine';
import { rendering } from '../../diff/short-set';
import { findings } from '../harness';

const NAME = 'statefulset.kubernetes.io/pod-name';
const INDEX = 'apps.kubernetes.io/pod-index';
const QUORUM = { annotations: { 'cdk8s-stateful.dev/members': 'quorum' } };
const ABOUT_SELECTORS = /^(service-selector|per-pod-service|client-service-selects|pdb-|network-policy)/;

const set = (replicas: number, metadata = {}) => rendering({ replicas, metadata });
const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  ...{ apiVersion, kind, spec },
  metadata: { name, namespace: 'prod' },
});
const service = (name: string, selector: object) =>
  object('v1', 'Service', name, { clusterIP: 'None', selector, ports: [{ port: 1 }] });
const budget = (name: string, selector: object, limit: object) =>
  object('policy/v1', 'PodDisruptionBudget', name, { selector, ...limit });
const policy = (podSelector: object, peers: object[]) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'members', {
    podSelector,
    ingress: [{ from: peers.map((peer) => ({ podSelector: peer })) }],
  });

const ALL = { matchLabels: { app: 'db' } };
const pod = (ordinal: number) => ({ matchLabels: { [NAME]: `db-${ordinal}` } });
const indexes = (operator: string, ...ordinals: number[]) => ({
  ...ALL,
  matchExpressions: [{ key: INDEX, operator, values: ordinals.map(String) }],
});

const found = (objects: object[]) =>
  RULES.filter(({ id }) => ABOUT_SELECTORS.test(id))
    .flatMap((rule) => findings(rule, objects, 34))
    .filter(({ severity }) => severity !== 'info');
const idsOf = (objects: object[], prefix: RegExp) =>
  found(objects)
    .map(({ ruleId }) => ruleId)
    .filter((id) => prefix.test(id));
const stopsOf = (old: object[], next: object[]) =>
  compare(old, next, { minor: 34 })
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ ruleId }) => ruleId);

describe('a governing Service', () => {
  test.each<[string, object[], object, string[]]>([
    ['its only pod by name', set(1), { app: 'db', [NAME]: 'db-0' }, []],
    ['its only pod by name alone', set(1), { [NAME]: 'db-0' }, []],
    ['its only pod by index', set(1), { app: 'db', [INDEX]: '0' }, []],
    ['one of several independent pods', set(3), { app: 'db', [NAME]: 'db-1' }, []],
    ['one member of a quorum', set(3, QUORUM), { [NAME]: 'db-0' }, ['service-selector-matches-template']],
    ['a name that no pod has', set(1), { app: 'db', [NAME]: 'db-1' }, ['per-pod-service-ordinal']],
    ['an index that no pod has', set(1), { app: 'db', [INDEX]: '1' }, ['per-pod-service-ordinal']],
  ])('that selects %s gets the right findings', (_, objects, selector, expected) => {
    expect(idsOf([...objects, service('db', selector)], /service/)).toEqual(expected);
  });

  test('with a wrong label is told to keep the name of its pod', () => {
    const all = found([...set(1), service('db', { app: 'other', [NAME]: 'db-0' })]);
    const { fix } = all.find(({ ruleId }) => ruleId === 'service-selector-matches-template')!;
    expect(fix).toContain(`keep ${NAME}`);
  });

  test('may be narrowed to its only pod', () => {
    const [old, next] = [{}, { [NAME]: 'db-0' }].map((more) => [...set(1), service('db', { app: 'db', ...more })]);
    expect(stopsOf(old, next)).toEqual([]);
  });
});

describe('PodDisruptionBudgets', () => {
  const [ONE, NONE] = [{ maxUnavailable: 1 }, { minAvailable: 0 }];

  test.each<[string, object[], string[]]>([
    ['name every pod', [budget('a', indexes('In', 0, 1, 2), ONE)], []],
    ['name different pods', [budget('a', pod(0), NONE), budget('b', indexes('NotIn', 0), { minAvailable: 1 })], []],
    ['share a pod', [budget('a', pod(0), NONE), budget('b', ALL, ONE)], ['pdb-overlap']],
    ['keep the one pod that they name', [budget('a', pod(0), { minAvailable: 1 })], ['pdb-never-evictable']],
    ['count three replicas but select two', [budget('a', indexes('NotIn', 0), ONE)], ['pdb-never-evictable']],
    ['name a pod that does not exist', [budget('a', pod(3), ONE)], ['pdb-selector-matches']],
  ])('that %s get the right findings', (_, budgets, expected) => {
    expect(idsOf([...set(3), ...budgets], /^pdb-(?!unhealthy)/)).toEqual(expected);
  });

  test.each<[object, string[]]>([
    [indexes('In', 0, 1, 2), []],
    [indexes('In', 7), ['diff-pdb-selector']],
  ])('whose selector becomes %j are stopped for %j', (selector, expected) => {
    const [old, next] = [ALL, selector].map((each) => [...set(3), budget('a', each, ONE)]);
    expect(stopsOf(old, next).filter((id) => id !== 'diff-new-error')).toEqual(expected);
  });
});

describe('a NetworkPolicy', () => {
  test.each<[string, object, string[]]>([
    ['admits every index', policy(ALL, [indexes('In', 0, 1, 2)]), []],
    ['admits every name', policy(ALL, [0, 1, 2].map(pod)), []],
    ['isolates one pod and admits the others', policy(pod(0), [indexes('NotIn', 0)]), []],
    ['forgets a member', policy(ALL, [indexes('In', 0, 1)]), ['network-policy-admits-members']],
    ['excludes a member', policy(ALL, [indexes('NotIn', 2)]), ['network-policy-admits-members']],
    ['isolates one pod from a member', policy(pod(0), [pod(1)]), ['network-policy-admits-members']],
  ])('that %s gets the right findings', (_, written, expected) => {
    expect(idsOf([...set(3, QUORUM), written], /^network/)).toEqual(expected);
  });

  test.each<[object[], object[], string[]]>([
    [[indexes('In', 0, 1, 2)], [indexes('In', 0, 1, 2)], ['diff-replicas-up']],
    [[0, 1, 2].map(pod), [0, 1, 2].map(pod), ['diff-replicas-up']],
    [[0, 1, 2].map(pod), [0, 1, 2, 3].map(pod), ['diff-replicas-up']],
    [[indexes('In', 0, 1, 2)], [indexes('In', 0, 1, 2, 3, 4)], []],
    [[ALL], [ALL], []],
  ])('that admits %j and then %j stops a scale-up to five pods for %j', (old, next, expected) => {
    expect(stopsOf([...set(3), policy(ALL, old)], [...set(5), policy(ALL, next)])).toEqual(expected);
  });

  test('that isolates only the old pods lists a scale-up for review', () => {
    const [old, next] = [3, 5].map((replicas) => [...set(replicas), policy(indexes('In', 0, 1, 2), [ALL])]);
    expect(compare(old, next, { minor: 34 }).notJudged.map(({ topic }) => topic)).toContain('network');
    expect(stopsOf(old, next)).toEqual([]);
  });
});
