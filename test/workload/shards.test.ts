import { ApiObject, type Chart } from 'cdk8s';
import {
  ClaimRetention,
  Disruption,
  IdentitySnapshot,
  ManifestChecker,
  ManifestDiff,
  Members,
  PodDisruptionBudget,
  Spread,
  type StatefulWorkloadProps,
  UpdatePolicy,
} from '../../src';
import { SCALED_ELSEWHERE, chart, db as plainDb, mistakes, refusal, rendered, ruleIds, set, yaml } from '../support';

const COPIES = 'cdk8s-stateful.dev/copies';
const db = (props: StatefulWorkloadProps) => plainDb({ spread: Spread.soft(), ...props });
const sharded = (copies: number, props: StatefulWorkloadProps = {}) =>
  db({ replicas: 5, members: Members.sharded({ copies }), ...props });

describe('declared copies', () => {
  test('are written into an annotation, and protect pods that are not ready from evictions', () => {
    const { chart: scope, workload } = sharded(2);
    expect(mistakes(workload)).toEqual([]);
    expect(set(scope).metadata.annotations).toEqual({ [COPIES]: '2' });
    expect(rendered(scope)['PodDisruptionBudget/db'].spec).toMatchObject({
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: 'IfHealthyBudget',
    });
  });

  const together = { bootstrapTogether: true, bootstrapSize: 3 };
  test.each([
    ['independent pods', Members.independent(), Members.sharded({ copies: 2 })],
    ['pods that start together', Members.independent(together), Members.sharded({ ...together, copies: 2 })],
    ['a quorum', Members.quorum(together), Members.quorum({ ...together, copies: 2 })],
  ])('change nothing in the spec of the StatefulSet when they are added to %s', (_, before, after) => {
    const [old, next] = [before, after].map((members) => db({ members }).chart);
    expect(set(next).spec).toEqual(set(old).spec);
    expect(set(next).metadata.annotations).toEqual({ ...set(old).metadata.annotations, [COPIES]: '2' });
    const { changes } = new ManifestDiff().compareObjects(Object.values(rendered(old)), Object.values(rendered(next)));
    expect(changes.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });

  test.each([0, -1, 1.5, NaN, '2', undefined])('must be an integer of at least 1, and not %p', (copies) => {
    expect(refusal(sharded(copies as number).chart)).toMatch(/members\.copies: .*not an integer of at least 1/);
  });

  test.each([
    [Members.sharded({ copies: 1 }), ['1 copy of each item, so a drain or an update makes data unavailable']],
    [Members.sharded({ copies: 2 }), ['2 copies of each item']],
    [Members.quorum({ copies: 3 }), ['3 copies of each item']],
    [Members.quorum(), []],
    [Members.independent(), []],
  ])('appear in the snapshot only if they are stated (%#)', (members, lines) => {
    const { text } = IdentitySnapshot.complete(db({ members }).chart);
    expect([...text.matchAll(/^ {2}shards +(.*)/gm)].map(([, line]) => line)).toEqual(lines);
  });
});

describe('the pods that may be down together', () => {
  test.each([
    [1, 1, true],
    [1, 2, false],
    [2, 1, true],
    [2, 2, false],
    [3, 2, true],
    [3, 3, false],
    [3, 5, false],
  ])('with %i copies may be %i: %s', (copies, pods, isAllowed) => {
    const drained = sharded(copies, { disruption: Disruption.atMost(pods) });
    expect(mistakes(drained.workload).map(({ ruleId }) => ruleId)).toEqual(isAllowed ? [] : ['pdb-copies']);
    for (const kubernetesVersion of ['1.34', '1.37', undefined]) {
      const updated = sharded(copies, {
        kubernetesVersion,
        updatePolicy: UpdatePolicy.rolling({ maxUnavailable: pods }),
      });
      expect(ruleIds(updated.workload)).toEqual(isAllowed ? [] : ['max-unavailable-copies']);
    }
  });

  test.each([Disruption.keepMajority(), Disruption.keepAtLeast(3), Disruption.atMostPercent(21)])(
    'are limited by the copies even where the quorum would survive (%#)',
    (disruption) => {
      const errorsWith = (copies?: number) =>
        ruleIds(db({ replicas: 5, disruption, members: Members.quorum({ copies }) }).workload);
      expect([errorsWith(), errorsWith(3), errorsWith(2)]).toEqual([[], [], ['pdb-copies']]);
    },
  );

  test('are limited in a PodDisruptionBudget that is declared by itself', () => {
    const scope = chart();
    const props = { replicas: 5, selector: { app: 'web' }, members: Members.sharded({ copies: 2 }) };
    new PodDisruptionBudget(scope, 'pdb', { ...props, disruption: Disruption.atMost(2) });
    expect(refusal(scope)).toMatch(/pdb-copies: .*2 of 5 pods may be evicted at once, but they keep 2 copies/);
  });
});

describe('an autoscaler of pods with shards', () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
  const onlyUp = { behavior: { scaleDown: { selectPolicy: 'Disabled' } } };
  const kedaOnlyUp = { advanced: { horizontalPodAutoscalerConfig: onlyUp } };
  const horizontal = (more: object) => (scope: Chart, minReplicas: number, maxReplicas: number) =>
    new ApiObject(scope, 'Scaler', {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      spec: { scaleTargetRef, minReplicas, maxReplicas, ...more },
    });
  const keda = (more: object) => (scope: Chart, minReplicaCount: number, maxReplicaCount: number) =>
    new ApiObject(scope, 'Scaler', {
      apiVersion: 'keda.sh/v1alpha1',
      kind: 'ScaledObject',
      spec: { scaleTargetRef, minReplicaCount, maxReplicaCount, ...more },
    });

  test.each([
    ['a HorizontalPodAutoscaler', horizontal({}), 3, 5, ['shards-autoscaled']],
    ['one that only adds pods', horizontal(onlyUp), 3, 5, []],
    ['one with a single size', horizontal({}), 3, 3, []],
    ['a ScaledObject', keda({}), 3, 5, ['shards-autoscaled']],
    ['a ScaledObject that only adds pods', keda(kedaOnlyUp), 3, 5, []],
    ['a ScaledObject that comes back from zero with fewer pods', keda(kedaOnlyUp), 0, 5, ['shards-autoscaled']],
    ['a ScaledObject that stops and starts the only pod', keda({}), 0, 1, []],
    ['one in other manifests', () => undefined, 3, 5, ['autoscaler-missing', 'shards-autoscaled']],
  ])('is judged by whether it removes some of them: %s', (_, addScaler, min, max, errors) => {
    const { chart: scope, workload } = sharded(1, { replicas: undefined, autoscale: { min, max } });
    addScaler(scope, min, max);
    expect(ruleIds(workload)).toEqual(errors);
  });

  test('needs a PodDisruptionBudget that holds at its maximum', () => {
    const props = { replicas: undefined, autoscale: { min: 3, max: 5 }, disruption: Disruption.keepAtLeast(2) };
    const { chart: scope, workload } = sharded(2, props);
    horizontal(onlyUp)(scope, 3, 5);
    expect(mistakes(workload)).toMatchObject([
      { ruleId: 'pdb-copies', message: expect.stringContaining('3 of 5 pods may be evicted') },
    ]);
  });
});

describe('the errors about shards', () => {
  test.each<[string, StatefulWorkloadProps]>([
    ['pvc-when-scaled-delete', { claimRetention: { whenScaled: ClaimRetention.DELETE } }],
    ['shards-autoscaled', { replicas: undefined, autoscale: { min: 3, max: 5 }, acknowledge: SCALED_ELSEWHERE }],
    ['copies-fit-replicas', { replicas: 1 }],
    ['pdb-copies', { disruption: Disruption.atMost(2) }],
    ['max-unavailable-copies', { updatePolicy: UpdatePolicy.rolling({ maxUnavailable: 2 }) }],
  ])('include %s, which check finds in the YAML too, and which can be acknowledged', (ruleId, props) => {
    expect(ruleIds(sharded(2, props).workload)).toEqual([ruleId]);

    const text = yaml(sharded(2, { ...props, acknowledge: { ...props.acknowledge, [ruleId]: 'a test' } }).chart);
    const errorsIn = (manifests: string) =>
      new ManifestChecker()
        .checkYaml(manifests)
        .filter(({ severity }) => severity === 'error')
        .map((finding) => finding.ruleId);
    expect(errorsIn(text)).toEqual([]);
    expect(errorsIn(text.replaceAll(`${ruleId}: a test`, 'replicas-zero: a test'))).toEqual([ruleId]);
  });

  test.each([0, 2])('do not include %i replicas with two copies', (replicas) => {
    expect(ruleIds(sharded(2, { replicas }).workload)).toEqual([]);
  });

  test('are replaced by a warning if the annotation of a hand-written StatefulSet is no number', () => {
    const text = yaml(sharded(2).chart).replace(`${COPIES}: "2"`, `${COPIES}: two`);
    expect(new ManifestChecker().checkYaml(text).map(({ message }) => message)).toContainEqual(
      expect.stringContaining('is "two", which is not a valid value'),
    );
  });
});
