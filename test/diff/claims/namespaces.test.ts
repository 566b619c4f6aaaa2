import { DEFAULT_SETTINGS } from '../../../src/check/engine/settings/settings';
import { compare } from '../../../src/diff/pipeline/compare';
import { rendering } from '../short-set';

const SYNC = 'argocd.argoproj.io/sync-options';
const FLUX = 'kustomize.toolkit.fluxcd.io/prune';
const HELM = 'helm.sh/resource-policy';
const KEPT = { [SYNC]: 'Prune=false,Delete=false', [FLUX]: 'disabled', [HELM]: 'keep' };

type Tool = 'argo-cd' | 'flux' | 'helm' | 'kubectl' | undefined;

const namespace = (annotations?: object, name = 'prod') => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, annotations },
});
const SETTINGS = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace: 'prod' } };

function compared(before: object[], after: object[], appliedBy?: Tool) {
  const { changes, notJudged } = compare(before, after, { minor: 34, settings: { ...DEFAULT_SETTINGS, appliedBy } });
  const hazards = changes.filter(({ effect }) => effect === 'hazard');
  return { hazards, ids: hazards.map(({ ruleId }) => ruleId), toReview: notJudged.map(({ message }) => message) };
}

describe('a Namespace that loses the annotations that keep it', () => {
  test('is a hazard even if the manifests have no data in it', () => {
    const { hazards, toReview } = compared([namespace(KEPT)], [namespace()], 'flux');
    expect(hazards).toMatchObject([
      {
        ruleId: 'diff-namespace-unkept',
        message:
          'the Namespace loses "kustomize.toolkit.fluxcd.io/prune: disabled": removing it or deleting its app then deletes every StatefulSet and PVC in it, also those of other apps',
      },
    ]);
    expect(toReview).toEqual([]);
  });

  test.each<[object, Tool, boolean]>([
    [{ [HELM]: undefined }, undefined, true],
    [{ [HELM]: undefined }, 'helm', true],
    [{ [HELM]: undefined }, 'flux', false],
    [{ [HELM]: undefined }, 'kubectl', false],
    [{ [FLUX]: 'enabled' }, 'flux', true],
    [{ [SYNC]: 'Prune=false' }, 'argo-cd', true],
    [{ [SYNC]: 'Validate=false,Delete=false,Prune=false' }, 'argo-cd', false],
    [{ team: 'shop' }, undefined, false],
  ])('by the change %j under %s is a hazard: %s', (change, tool, isHazard) => {
    const { ids } = compared([namespace(KEPT)], [namespace({ ...KEPT, ...change })], tool);
    expect(ids).toEqual(isHazard ? ['diff-namespace-unkept'] : []);
  });

  test('is no hazard if the annotations were set by hand in the cluster, where an apply leaves them', () => {
    const applied = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(namespace()) };
    const live = { ...namespace(), metadata: { name: 'prod', uid: '1', annotations: { ...KEPT, ...applied } } };
    expect(compared([live], [namespace({ team: 'shop' })]).ids).toEqual([]);
  });

  test('has a harmless twin in one that gets them', () => {
    const set = rendering({});
    expect(compared([namespace(), ...set], [namespace(KEPT), ...set])).toMatchObject({ ids: [], toReview: [] });
  });
});

describe('a removed Namespace without known data', () => {
  const REVIEW =
    'is removed from the manifests, so pruning deletes it with every StatefulSet and PVC in it, also those of other apps; check in the cluster that it has none';

  test.each<[object | undefined, Tool, string[]]>([
    [undefined, undefined, [REVIEW]],
    [{ [HELM]: 'keep' }, 'flux', [REVIEW]],
    [KEPT, 'kubectl', [REVIEW]],
    [KEPT, 'flux', []],
    [KEPT, undefined, []],
  ])('with the annotations %j under %s is listed for review as %j', (annotations, tool, toReview) => {
    expect(compared([namespace(annotations), SETTINGS], [SETTINGS], tool)).toMatchObject({ ids: [], toReview });
  });

  test('differs from one with a StatefulSet, which is a hazard', () => {
    const set = rendering({});
    expect(compared([namespace(), ...set], set)).toMatchObject({ ids: ['diff-namespace-removed'], toReview: [] });
  });
});
