import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import {
  CoreDnsPatch,
  CoreDnsPatchProps,
  DnsPlatform,
  DnsScope,
  Keep,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../../src';
import { protectionMatchesSet } from '../../../src/rules/identity/protection-matches-set';
import { protectionSurvivesPrune } from '../../../src/rules/identity/protection-survives-prune';
import { oldProtection } from '../../old-protection';
import { findings } from '../harness';

const PROPS = ['preventDeletion', 'deletionProtection'];
const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod' } };

function declare(props: StatefulWorkloadProps = { preventDeletion: true }) {
  const app = new App();
  const chart = new Chart(app, 'app', { namespace: 'prod' });
  const workload = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000, ...props });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(workload.addContainer({ image: 'acme/db:1' }), '/data');
  const found = (id: string) => workload.findings.filter(({ ruleId }) => ruleId === id);
  const patchAll = (patch: JsonPatch) =>
    [workload.statefulSet, workload.service, workload.budget!].forEach((each) => each.addJsonPatch(patch));
  return { app, chart, workload, found, patchAll };
}

const manifests = (prop = 'preventDeletion'): any[] =>
  prop === 'preventDeletion' ? declare().chart.toJson() : [...declare({}).chart.toJson(), ...oldProtection()];
const overlaid = (objects: any[], change: (metadata: any) => object): any[] =>
  objects.map((object) => ({ ...object, metadata: { ...object.metadata, ...change(object.metadata) } }));

describe.each(PROPS)('protection-matches-set with %s', (prop) => {
  test.each<[string, (metadata: any) => object, string, string]>([
    ['a namespace', () => ({ namespace: 'staging' }), 'db', 'metadata.namespace'],
    ['a prefix', ({ name }) => ({ name: `blue-${name}` }), 'blue-db', 'metadata.name'],
    ['a suffix', ({ name }) => ({ name: `${name}-blue` }), 'db-blue', 'metadata.name'],
  ])('warns if an overlay adds %s', (_, change, name, path) => {
    expect(findings(protectionMatchesSet, overlaid(manifests(prop), change))).toMatchObject([
      { severity: 'warning', kind: 'StatefulSet', name, path },
    ]);
  });

  test('says that deleting the copy unprotects the original, but only if both have the same policy', () => {
    const messageAfter = (change: (metadata: any) => object) =>
      findings(protectionMatchesSet, overlaid(manifests(prop), change))[0].message;
    expect(messageAfter(() => ({ namespace: 'staging' }))).toContain('deleting this copy also removes its protection');
    expect(messageAfter(({ name }) => ({ name: `blue-${name}` }))).not.toContain('deleting this copy');
  });

  test('warns about a copy with a prefix beside its original', () => {
    const copy = overlaid(manifests(prop), ({ name }) => ({ name: `blue-${name}` }));
    expect(findings(protectionMatchesSet, [...manifests(prop), ...copy])).toMatchObject([{ name: 'blue-db' }]);
  });

  test('passes unchanged manifests, and a StatefulSet whose namespace is chosen at the apply', () => {
    expect(findings(protectionMatchesSet, manifests(prop))).toEqual([]);
    expect(
      findings(
        protectionMatchesSet,
        overlaid(manifests(prop), () => ({ namespace: undefined })),
      ),
    ).toEqual([]);
  });

  test('warns about a policy without any StatefulSet', () => {
    const rest = manifests(prop).filter(({ kind }) => kind !== 'StatefulSet');
    expect(findings(protectionMatchesSet, rest)).toMatchObject([{ kind: 'ValidatingAdmissionPolicy' }]);
  });
});

describe('protection-matches-set in a synth', () => {
  test.each<[string, (policy: ApiObject, binding: ApiObject) => unknown]>([
    ['the binding is removed', (_, { node }) => node.scope!.node.tryRemoveChild(node.id)],
    ['only the policy is renamed', (policy) => policy.addJsonPatch(JsonPatch.replace('/metadata/name', 'team'))],
    [
      'the binding only warns',
      (_, binding) => binding.addJsonPatch(JsonPatch.replace('/spec/validationActions', ['Warn'])),
    ],
  ])('warns in a synth and in check if %s', (_, change) => {
    const { chart, workload, found } = declare();
    const [policy, binding] = ['', 'Binding'].map(
      (end) => workload.node.findChild(`DeletionProtection${end}`) as ApiObject,
    );
    change(policy, binding);
    const expected = [{ severity: 'warning', message: expect.stringContaining('no ValidatingAdmissionPolicyBinding') }];
    expect(found('protection-matches-set')).toMatchObject(expected);
    expect(findings(protectionMatchesSet, chart.toJson())).toMatchObject(expected);
  });

  test.each(['name', 'namespace'])('warns in a synth if a JSON patch changes the %s', (field) => {
    const { found, patchAll } = declare();
    patchAll(JsonPatch.replace(`/metadata/${field}`, 'other'));
    expect(found('protection-matches-set')).toMatchObject([{ severity: 'warning', path: `metadata.${field}` }]);
  });

  test('warns about a volume claim template that a JSON patch has added', () => {
    const { workload, found } = declare();
    workload.claim('logs', { storage: Size.gibibytes(1) }).mount(workload.containers[0], '/logs');
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    workload.statefulSet.addJsonPatch(
      JsonPatch.add('/spec/volumeClaimTemplates/-', { metadata: { name: 'wal' }, spec }),
    );
    expect(found('protection-matches-set')).toMatchObject([
      { severity: 'warning', path: 'spec.volumeClaimTemplates[2].metadata.name' },
    ]);
  });
});

describe('protection-survives-prune', () => {
  test.each([
    ['preventDeletion', /^annotate the Namespace with "argocd.argoproj.io\/sync-options: Prune=false,Delete=false", /],
    ['deletionProtection', /^write preventDeletion in place of deletionProtection/],
  ])('warns about a Namespace from another file beside %s', (prop, fix) => {
    expect(findings(protectionSurvivesPrune, [NAMESPACE, ...manifests(prop)])).toMatchObject([
      { severity: 'warning', kind: 'Namespace', fix: expect.stringMatching(fix) },
    ]);
  });

  test('names only the annotation that an overlay has replaced', () => {
    const objects = overlaid(manifests(), ({ annotations }) => ({
      annotations: { ...annotations, 'argocd.argoproj.io/sync-options': 'Prune=false' },
    }));
    expect(findings(protectionSurvivesPrune, objects).map(({ fix }) => fix)).toEqual([
      'annotate the StatefulSet with "argocd.argoproj.io/sync-options: Prune=false,Delete=false", and let no patch or overlay replace these values',
    ]);
  });

  test.each(['the same', 'another'])(
    'warns in a synth only if a JSON patch overrules the annotations of a Namespace in %s chart',
    (which) => {
      const { app, chart, found } = declare();
      const kept = { ...NAMESPACE, metadata: { name: 'prod', annotations: Keep.annotations() } };
      const namespace = new ApiObject(which === 'another' ? new Chart(app, 'other') : chart, 'Prod', kept);
      app.synthYaml();
      expect(found('protection-survives-prune')).toEqual([]);
      namespace.addJsonPatch(JsonPatch.replace('/metadata/annotations/helm.sh~1resource-policy', 'delete'));
      app.synthYaml();
      expect(found('protection-survives-prune')).toMatchObject([{ severity: 'warning' }]);
    },
  );

  test('passes a Namespace without a protected StatefulSet', () => {
    expect(findings(protectionSurvivesPrune, [{ ...NAMESPACE, metadata: { name: 'web' } }, ...manifests()])).toEqual(
      [],
    );
  });
});

describe('dns-zone-missed', () => {
  function afterPatch(patch: JsonPatch, props?: Partial<CoreDnsPatchProps>): string[] {
    const { app, workload, found } = declare({});
    workload.statefulSet.addJsonPatch(patch);
    if (props) {
      new CoreDnsPatch(new Chart(app, 'dns'), 'patch', {
        platform: DnsPlatform.k3s(),
        key: 'shop',
        ownsConfiguration: true,
        ...props,
      });
    }
    return found('dns-zone-missed').map(({ severity, path, fix }) => `${severity} ${path}: ${fix.split(' to ')[0]}`);
  }
  const moved = JsonPatch.replace('/metadata/namespace', 'staging');
  const renamed = JsonPatch.replace('/spec/serviceName', 'peers');

  test('is an error if a JSON patch changes the namespace or the Service', () => {
    expect(afterPatch(moved, {})).toEqual(['error metadata.namespace: add "db.staging"']);
    expect(afterPatch(renamed, {})).toEqual(['error spec.serviceName: add "peers.prod"']);
  });

  test('is silent if the CoreDnsPatch did not cover the workload before it was moved', () => {
    expect(afterPatch(moved, { workloads: [], services: ['other.prod'] })).toEqual([]);
  });

  test('is silent if the new names are covered, or if the app has no CoreDnsPatch', () => {
    expect(afterPatch(moved, { services: ['db.staging'] })).toEqual([]);
    expect(afterPatch(renamed, { scope: DnsScope.NAMESPACE })).toEqual([]);
    expect(afterPatch(moved, { key: undefined })).toEqual([]);
    expect(afterPatch(moved)).toEqual([]);
  });
});
