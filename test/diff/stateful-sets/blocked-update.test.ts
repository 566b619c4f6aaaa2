import { compare } from '../../../src/diff/pipeline/compare';
import type { Json } from '../../../src/model/values/json';

const ADVICE =
  'with podManagementPolicy: OrderedReady, the update waits until every pod is ready, ' +
  'so once this change is applied, delete each pod that needs the new template to become ready; ' +
  'the steps are in node_modules/cdk8s-stateful/docs/guides/updates.md#if-an-update-does-not-go-on';

function statefulSet(container: Json, spec: Json = {}): Json {
  const labels = { app: 'db' };
  const containers = [{ name: 'db', image: 'example.org/server:1', ...container }];
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'prod' },
    spec: {
      serviceName: 'db',
      replicas: 1,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
      ...spec,
    },
  };
}

const live = (object: Json, status: Json): Json => ({ ...object, metadata: { ...object.metadata, uid: '1' }, status });
const pod = (name: string, status: string): Json =>
  live(
    { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'prod' } },
    { conditions: [{ type: 'Ready', status }] },
  );

function warnings(old: Json[], next: Json): string[] {
  const { changes } = compare(old, [next], { minor: 34 });
  return changes.filter(({ ruleId }) => ruleId === 'diff-update-waits').map(({ message }) => message);
}

describe('a new pod template for a StatefulSet in the cluster', () => {
  const BAD = { image: 'example.org/server:2' };
  const THREE = { replicas: 3 };
  const twoReady = live(statefulSet(BAD, THREE), { replicas: 3, readyReplicas: 2 });

  test.each<[string, Json[], Json, string]>([
    ['its only pod', [live(statefulSet(BAD), { replicas: 1 })], {}, 'db-0 is not ready'],
    ['an unknown pod', [twoReady], THREE, 'only 2 of 3 pods are ready'],
    ['a pod among the live objects', [twoReady, pod('db-1', 'True'), pod('db-2', 'False')], THREE, 'db-2 is not ready'],
  ])('gets the advice to delete %s that is not ready', (_, old, spec, evidence) => {
    expect(warnings(old, statefulSet({}, spec))).toEqual([`the cluster shows that ${evidence}; ${ADVICE}`]);
  });

  test.each<[string, Json, Json, Json]>([
    ['all pods are ready', {}, {}, { replicas: 1, readyReplicas: 1 }],
    ['the policy is Parallel', {}, { podManagementPolicy: 'Parallel' }, { replicas: 1 }],
    ['the strategy is OnDelete', {}, { updateStrategy: { type: 'OnDelete' } }, { replicas: 1 }],
    ['the pod template stays', BAD, {}, { replicas: 1 }],
  ])('gets no such advice if %s', (_, container, spec, status) => {
    expect(warnings([live(statefulSet(BAD, spec), status)], statefulSet(container, spec))).toEqual([]);
  });
});

describe('without live objects, a change', () => {
  const POSTGRES = { image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'made-up' }] };
  const WITHOUT_CAPABILITIES = { ...POSTGRES, securityContext: { capabilities: { drop: ['ALL'] } } };

  test.each<[string, Json, Json]>([
    ['image-capabilities', WITHOUT_CAPABILITIES, POSTGRES],
    ['run-as-non-root', { securityContext: { runAsNonRoot: true, runAsUser: 0 } }, {}],
    ['probe-port-exists', { readinessProbe: { tcpSocket: { port: 'missing' } } }, {}],
  ])('that repairs a finding of %s gets the advice to delete the pod', (ruleId, broken, repaired) => {
    expect(warnings([statefulSet(broken)], statefulSet(repaired))).toEqual([
      `this change repairs what the rule ${ruleId} reports, so an old pod may not be ready; ${ADVICE}`,
    ]);
  });

  test.each<[string, Json, Json]>([
    ['leaves the finding', WITHOUT_CAPABILITIES, { ...WITHOUT_CAPABILITIES, image: 'postgres:17.10' }],
    ['repairs something with which the server starts', { ...POSTGRES, args: ['-c', 'fsync=off'] }, POSTGRES],
    ['only has a new image', {}, { image: 'example.org/server:2' }],
  ])('that %s gets no such advice', (_, old, next) => {
    expect(warnings([statefulSet(old)], statefulSet(next))).toEqual([]);
  });
});

describe('the advice to delete a pod that is not ready', () => {
  const ROLLING = { type: 'RollingUpdate' };
  const adviceFor = (spec: Json): string => {
    const old = live(statefulSet({ image: 'example.org/server:2' }, spec), { replicas: spec.replicas });
    return warnings([old], statefulSet({}, spec))[0];
  };

  test('first asks for the partition 0 if RollingUpdate lacks its options, which can bring the old template back', () => {
    expect(adviceFor({ replicas: 3, updateStrategy: ROLLING })).toContain(
      'first also set updateStrategy.rollingUpdate.partition: 0, or the deleted pod can come back with the old template',
    );
  });

  test('asks to lower a partition only for a pod below it, so that a broken canary does not release the update', () => {
    const advice = adviceFor({ replicas: 3, updateStrategy: { ...ROLLING, rollingUpdate: { partition: 2 } } });
    expect(advice).toContain(
      'a pod below the partition comes back with the old template unless you first lower updateStrategy.rollingUpdate.partition, which also updates the pods above it',
    );
    expect(advice).not.toContain('partition: 0');
  });

  test.each<[string, Json]>([
    ['a single pod', { replicas: 1, updateStrategy: ROLLING }],
    ['the default of the API server', { replicas: 3 }],
    ['the partition 0', { replicas: 3, updateStrategy: { ...ROLLING, rollingUpdate: { partition: 0 } } }],
  ])('asks for nothing else with %s', (_, spec) => {
    expect(adviceFor(spec)).toContain(ADVICE);
  });
});
