import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, Keep, ManifestDiff, Postgres, StatefulWorkloadProps } from '../../../src';
import { oldProtection } from '../../old-protection';
import { rendered } from '../../servers/support';

const NEW = { preventDeletion: true };

const server = (workload: StatefulWorkloadProps, name = 'db', growTo?: Size): any[] =>
  rendered((chart) => {
    const annotations = Keep.annotations({ 'argocd.argoproj.io/sync-options': 'Validate=false' });
    new kplus.Namespace(chart, 'Namespace', { metadata: { name: 'prod', annotations } });
    new Postgres(chart, name, {
      version: '17.10',
      replicas: 1,
      storage: Size.gibibytes(5),
      growTo,
      credentials: Credentials.fromSecretName('password'),
      workload,
    });
  }).objects;

const withOldProtection = (): any[] => [...server({}), ...oldProtection()];

describe.each(['preventDeletion', 'deletionProtection'])('the prop %s', (prop) => {
  const on = () => (prop === 'preventDeletion' ? server(NEW) : withOldProtection());
  const isBinding = ({ kind }: { kind: string }) => kind === 'ValidatingAdmissionPolicyBinding';
  const warning = (binding: any) => ({ ...binding, spec: { ...binding.spec, validationActions: ['Warn'] } });
  // The StatefulSet loses three annotations. The Namespace keeps its own for the sake of the PVCs.
  const annotations = Array(prop === 'preventDeletion' ? 3 : 0).fill(expect.stringContaining('annotation'));

  test.each<[string, () => object[], unknown[]]>([
    ['it is turned off', () => server({}), annotations],
    ['only its binding is removed', () => on().filter((each) => !isBinding(each)), []],
    ['its binding only warns', () => on().map((each) => (isBinding(each) ? warning(each) : each)), []],
  ])('needs review if %s', (_, next, others) => {
    const { notJudged, notices } = new ManifestDiff().compareObjects(on(), next());
    expect(notJudged).toEqual([
      ...others,
      expect.stringContaining(`db: ${prop}: is turned off; a mistaken kubectl delete or a prune can then`),
    ]);
    expect(notices).toEqual([]);
  });

  test('needs no review if it is turned on', () => {
    expect(new ManifestDiff().compareObjects(server({}), on()).notJudged).toBeUndefined();
  });
});

describe('a switch between the two props', () => {
  test('to preventDeletion has no hazard, restart, review or note', () => {
    const { changes, notJudged, notices } = new ManifestDiff().compareObjects(withOldProtection(), server(NEW));
    expect([...new Set(changes.map(({ ruleId }) => ruleId))]).toEqual(['diff-metadata']);
    expect([notJudged, notices]).toEqual([undefined, []]);
  });

  test('to deletionProtection needs review', () => {
    expect(new ManifestDiff().compareObjects(server(NEW), withOldProtection()).notJudged).toContainEqual(
      expect.stringContaining('preventDeletion: is replaced by the deprecated deletionProtection'),
    );
  });
});

describe('the removal of a protected server', () => {
  const rest = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', namespace: 'web' } }];
  const hazards = (old: any[], next: any[], appliedBy?: string): Record<string, string> => {
    const { changes } = new ManifestDiff({ appliedBy }).compareObjects(old, next);
    return Object.fromEntries(
      changes.filter(({ effect }) => effect === 'hazard').map(({ ruleId, message }) => [ruleId, message]),
    );
  };

  test.each([
    ['argo-cd', /Argo CD keeps it with its pods and PVCs .* can no longer reach it$/, /Argo CD keeps it/],
    ['flux', /Flux keeps it with its pods and PVCs .* can no longer reach it$/, /Flux keeps it/],
    ['helm', /Helm keeps it with its pods and PVCs .* can no longer reach it$/, /Helm keeps it/],
    ['kubectl', /pruning deletes its pods; its PVCs are deleted with the removed Namespace/, /pruning deletes it/],
    [undefined, /Argo CD, Flux and Helm keep it .* pruning with kubectl can delete it/, /kubectl can delete it/],
  ])('is stopped, and says what stays if it is applied by %s', (appliedBy, ofSet, ofNamespace) => {
    expect(hazards(server(NEW), rest, appliedBy)).toEqual({
      'diff-sts-removed': expect.stringMatching(ofSet),
      'diff-namespace-removed': expect.stringMatching(ofNamespace),
    });
  });

  test('keeps nothing if its Namespace lacks the annotations and is removed too', () => {
    const old = server(NEW).map((each) => (each.kind === 'Namespace' ? { ...each, metadata: { name: 'prod' } } : each));
    expect(hazards(old, rest, 'flux')['diff-sts-removed']).toBe(
      'the StatefulSet is removed from the manifests: pruning deletes its pods; its PVCs are deleted with the removed Namespace (data-db-0, …)',
    );
  });

  test.each([
    ['helm', 'Helm keeps it with its pods because of its annotations; these do not cover its PVCs'],
    [undefined, 'Helm keep it with its pods because of its annotations; these do not cover its PVCs'],
    ['flux', 'Flux keeps it with its pods and PVCs'],
  ])('promises its grown PVCs only if they are sure to stay, applied by %s', (appliedBy, words) => {
    const old = server(NEW, 'db', Size.gibibytes(8));
    expect(hazards(old, rest, appliedBy)['diff-sts-removed']).toContain(words);
    expect(hazards(old, server(NEW, 'pg'), appliedBy)['diff-sts-rename']).toContain(
      words.replace(' it ', ' the old StatefulSet '),
    );
  });

  test.each(['flux', 'helm', undefined])('promises no PVC in a pruned Namespace, applied by %s', (appliedBy) => {
    const old = server(NEW, 'db', Size.gibibytes(8)).map((each) =>
      each.kind === 'Namespace' ? { ...each, metadata: { name: 'prod' } } : each,
    );
    expect(hazards(old, rest, appliedBy)['diff-claim-removed']).toContain(
      'pruning its Namespace deletes it regardless of its annotations',
    );
  });

  test('keeps nothing with deletionProtection', () => {
    expect(hazards(withOldProtection(), rest, 'flux')['diff-sts-removed']).toContain('pruning deletes its pods');
  });

  test('by a new name leaves the old StatefulSet running', () => {
    expect(hazards(server(NEW), server(NEW, 'pg'), 'flux')['diff-sts-rename']).toContain(
      'the new PVCs start empty; Flux keeps the old StatefulSet with its pods and PVCs',
    );
  });
});

describe('the annotation allow-deletion in the manifests', () => {
  const allowing = (objects: any[], kind: string): any[] =>
    objects.map((each) => {
      const annotations = { ...each.metadata.annotations, 'cdk8s-stateful.dev/allow-deletion': 'true' };
      return each.kind === kind ? { ...each, metadata: { ...each.metadata, annotations } } : each;
    });

  test.each(['StatefulSet', 'Namespace', 'PersistentVolumeClaim'])('needs review if a %s gets it', (kind) => {
    const old = server(NEW, 'db', Size.gibibytes(8));
    expect(new ManifestDiff().compareObjects(old, allowing(old, kind)).notJudged).toEqual([
      expect.stringContaining('it lifts the deletion protection'),
    ]);
    expect(new ManifestDiff().compareObjects(allowing(old, kind), old).notJudged).toBeUndefined();
  });
});
