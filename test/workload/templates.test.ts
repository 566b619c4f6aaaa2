import { type Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { type ImageFacts, Keep, ManifestChecker, ManifestDiff, ServiceMesh, StatefulWorkload } from '../../src';
import { chart, db, mistakes, pod, refusal, ruleIds, yaml } from '../support';

describe('the patches of extendContainer()', () => {
  test('begin at their container, add up, and create the objects on their path', () => {
    const { chart: scope, workload } = db();
    const worker = workload.addContainer({ name: 'worker', image: 'example/worker:1' });
    workload.extendContainer(worker, { patches: [JsonPatch.add('/resources/limits/nvidia.com~1gpu', 1)] });
    workload.extendContainer(worker, { patches: [JsonPatch.add('/readinessProbe/grpc', { port: 9000 })] });
    const [first, second] = pod(scope).containers;
    expect(second).toMatchObject({
      resources: { limits: { 'nvidia.com/gpu': 1 } },
      readinessProbe: { grpc: { port: 9000 } },
    });
    expect(first.resources).toBeUndefined();
  });

  test('apply to an init container once, however often it is rendered', () => {
    const { chart: scope, workload } = db();
    const init = workload.addInitContainer({ name: 'prepare', image: 'example/db:1' });
    workload.extendContainer(init, { patches: [JsonPatch.add('/args/-', '--fast')] });
    pod(scope);
    expect(pod(scope).initContainers[0].args).toEqual(['--fast']);
  });

  test.each([
    [JsonPatch.replace('/livenessProbe/periodSeconds', 5), 'cannot be applied'],
    [JsonPatch.add('/readynessProbe', { grpc: { port: 9000 } }), 'readynessProbe'],
  ])('fail the synth if they are wrong (%#)', (patch, message) => {
    const { chart: scope, workload, container } = db();
    workload.extendContainer(container, { patches: [patch] });
    expect(refusal(scope)).toContain(message);
  });
});

describe('imageFacts', () => {
  const IMAGE = 'example.org/cache';
  const FACTS = { [IMAGE]: { dataDirectories: ['/var/lib/cache'] } };
  type Facts = Record<string, ImageFacts>;

  function cache(scope: Chart, id: string, imageFacts?: Facts, at = '/data', image = `${IMAGE}:1`): Chart {
    const workload = new StatefulWorkload(scope, id, { runAs: 999, imageFacts });
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(workload.addContainer({ image }), at);
    return scope;
  }
  const offClaim = (scope: Chart, images?: Facts) =>
    new ManifestChecker({ images })
      .checkYaml(yaml(scope))
      .filter(({ ruleId }) => ruleId === 'data-off-claim')
      .map(({ name, severity }) => `${severity} ${name}`);

  test('give check a warning for their own StatefulSet only', () => {
    expect(offClaim(cache(cache(chart(), 'with', FACTS), 'without'))).toEqual(['warning with']);
  });

  test('are recorded in an annotation that check does not take for a mistake', () => {
    const findings = new ManifestChecker().checkYaml(yaml(cache(chart(), 'cache', FACTS)));
    expect(findings.filter(({ ruleId }) => ruleId === 'acknowledgement')).toEqual([]);
  });

  test('do not replace the facts of the settings', () => {
    const scope = cache(chart(), 'cache', { [`${IMAGE}:1`]: FACTS[IMAGE] });
    expect(offClaim(scope, { [IMAGE]: { dataDirectories: ['/data'] } })).toEqual([]);
  });

  test('do not replace the built-in facts', () => {
    const scope = cache(chart(), 'db', { postgres: { dataDirectories: [], volumes: [] } }, '/wrong', 'postgres:17.10');
    expect(ruleIds(scope.node.findChild('db') as StatefulWorkload, 'warning')).toContain('data-off-claim');
  });

  test.each([FACTS, undefined])('let diff see that the data leaves its PVC, if the new side has %j', (facts) => {
    const [before, after] = [
      cache(chart(), 'cache', FACTS, '/var/lib/cache'),
      cache(chart(), 'cache', facts, '/other'),
    ];
    const { changes } = new ManifestDiff().compareYaml(yaml(before), yaml(after));
    expect(changes.filter(({ effect }) => effect === 'hazard').map(({ ruleId }) => ruleId)).toContain(
      'diff-data-moved',
    );
  });

  test('fail the synth if they have a mistake', () => {
    expect(refusal(cache(chart(), 'cache', { [IMAGE]: { dataDirectories: ['data'] } }))).toContain(
      '"data" is not a directory inside a container',
    );
  });
});

test.each([
  ['enabled', undefined, undefined, ['mesh-unstated']],
  [undefined, 'enabled', undefined, ['mesh-unstated']],
  ['disabled', 'enabled', undefined, []],
  ['enabled', undefined, ServiceMesh.LINKERD, []],
  [undefined, undefined, undefined, []],
])(
  'pods with inject: %s in a Namespace with %s, and a policy with mesh: %s, get %j',
  (ofPods, ofNamespace, mesh, ids) => {
    const inject = (value?: string) => (value === undefined ? undefined : { 'linkerd.io/inject': value });
    const { chart: scope, workload } = db({ podMetadata: { annotations: inject(ofPods) } });
    new kplus.Namespace(scope, 'Namespace', {
      metadata: { name: 'prod', annotations: Keep.annotations(inject(ofNamespace)) },
    });
    workload.addNetworkPolicy({ mesh });
    expect(mistakes(workload).map(({ ruleId }) => ruleId)).toEqual(ids);
  },
);
