import { readdirSync } from 'fs';
import { ApiObject, Chart, JsonPatch, Lazy, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { PodDefaults } from '../../../src';
import { chart, db, mistakes, pod, refusal, ruleIds, set } from '../../support';

describe('the checks of a synth see the manifests as they are written', () => {
  test("a JSON patch that gives a Deployment's pods the labels of the StatefulSet fails the synth", () => {
    const { chart: scope, workload } = db();
    const web = new kplus.Deployment(scope, 'web', { containers: [{ image: 'example/web:1' }] });
    ApiObject.of(web).addJsonPatch(
      JsonPatch.add('/spec/template/metadata/labels', workload.matchLabels),
      JsonPatch.add('/spec/selector', { matchLabels: workload.matchLabels }),
    );
    expect(refusal(scope)).toContain('workload-selector-overlap');
  });

  test.each([
    ['a List', (budget: object) => ({ apiVersion: 'v1', kind: 'List', items: [budget] })],
    [
      'a typed list',
      ({ metadata, spec }: any) => ({
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudgetList',
        items: [{ metadata, spec }],
      }),
    ],
  ])('a second PodDisruptionBudget inside %s fails the synth', (_, listOf) => {
    const { chart: scope, workload } = db();
    const metadata = { name: 'second', namespace: 'prod' };
    const spec = { maxUnavailable: 1, selector: { matchLabels: workload.matchLabels } };
    new ApiObject(scope, 'list', listOf({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec }));
    expect(ruleIds(workload)).toEqual(['pdb-overlap']);
  });

  test('a lazy value that calls self() gives the pods their variable before they are judged', () => {
    const { chart: scope, workload, container } = db({ podDefaults: PodDefaults.none() });
    container.env.addVariable('ME', kplus.EnvValue.fromValue(Lazy.any({ produce: () => workload.self('{name}') })));
    expect(mistakes(workload).map(({ ruleId }) => ruleId)).not.toContain('env-reference-defined');
    expect(pod(scope).containers[0].env.map(({ name }: any) => name)).toEqual(['POD_NAME', 'POD_ORDINAL', 'ME']);
  });

  test('a mistake that changes no manifest fails a second synth', () => {
    const { chart: scope, workload } = db();
    Testing.synth(scope);
    workload.fqdn(7);
    expect(refusal(scope)).toContain('has no pod with ordinal 7');
  });
});

describe('a second synth of the same app', () => {
  test('returns manifests that can be changed without changing those of the first', () => {
    const scope = db({ replicas: 3 }).chart;
    const [before, after] = [set(scope), set(scope)];
    after.spec.replicas = 5;
    expect([before.spec.replicas, set(scope).spec.replicas]).toEqual([3, 3]);
  });

  test('writes no chart if a later one has become wrong', () => {
    const app = Testing.app();
    const [, last] = ['a', 'b'].map((id) => db({}, new Chart(app, id, { namespace: id })).workload);
    app.synthYaml();
    last.podMetadata.addLabel('app.kubernetes.io/name', 'other');
    expect(() => app.synth()).toThrow('selector-matches-template');
    expect(readdirSync(app.outdir)).toEqual([]);
  });

  test('notices that a chart without a workload has lost an object that the checks have read', () => {
    const app = Testing.app();
    const [scope, other] = ['a', 'b'].map((id) => new Chart(app, id, { namespace: 'prod' }));
    db({ replicas: undefined, autoscale: { min: 3, max: 5 } }, scope);
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
    new kplus.k8s.KubeHorizontalPodAutoscalerV2(other, 'Scaler', {
      spec: { scaleTargetRef, minReplicas: 3, maxReplicas: 5 },
    });
    app.synthYaml();
    other.node.tryRemoveChild('Scaler');
    expect(() => app.synthYaml()).toThrow('autoscaler-missing');
  });
});

describe('a workload on which markHasAutoscaler() is called by hand', () => {
  const marked = (scope: Chart, id: string) => {
    const { workload } = db({ replicas: undefined, autoscale: { min: 3, max: 5 } }, scope, id);
    workload.markHasAutoscaler();
    return workload;
  };

  test.each([0, 2500])('gets the same error as all others beside %d ConfigMaps', (count) => {
    const scope = chart();
    for (let i = 0; i < count; i++) new kplus.ConfigMap(scope, `config-${i}`);
    const workloads = ['a', 'b'].map((id) => marked(scope, id));
    expect(workloads.map((workload) => ruleIds(workload))).toEqual([['autoscaler-missing'], ['autoscaler-missing']]);
  });

  test('can acknowledge that the autoscaler is elsewhere', () => {
    const workload = marked(chart(), 'db');
    workload.acknowledge('autoscaler-missing', 'the platform adds it');
    expect(mistakes(workload)).toEqual([]);
  });
});

test.each(['minReady', 'terminationGracePeriod', 'updatePolicy', 'spread'])(
  'the number 0 as %s gets an error that names the prop',
  (prop) => {
    expect(mistakes(db({ [prop]: 0 }).workload)).toMatchObject([
      { severity: 'error', path: prop, message: expect.stringContaining('which has the wrong type') },
    ]);
  },
);
