import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { DEFAULTS } from './advice/situations';
import { CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform, DnsScope, FastApp } from '../../src';
import { db } from '../support';

const folder = mkdtempSync(join(tmpdir(), 'handed-out-'));
afterAll(() => rmSync(folder, { recursive: true }));

const KUBEADM = DnsPlatform.kubeadm({ kubernetesVersion: '1.29' });
const VERSION = { coreDnsVersion: '1.11.3' };

const on = (id: string, platform: DnsPlatform) => ({ platform, current: CurrentCorefile.fromText(DEFAULTS[id]!) });

type Use = (patch: CoreDnsPatch) => unknown;

/** Uses a patch before and after a second workload is declared, and returns the manifests. */
function synthWith(props: CoreDnsPatchProps, before: Use, after: Use = () => undefined): string {
  const app = Testing.app();
  const prod = new Chart(app, 'prod', { namespace: 'prod' });
  db({}, prod, 'first');
  const patch = new CoreDnsPatch(new Chart(app, 'dns'), 'coredns', { ...props, ownsConfiguration: true });
  before(patch);
  db({}, prod, 'later');
  after(patch);
  return app.synthYaml();
}

describe.each<[keyof CoreDnsPatch, CoreDnsPatchProps]>([
  ['apiObject', on('kubeadm', KUBEADM)],
  ['corefile', on('kubeadm', KUBEADM)],
  ['jsonPatch', on('kubeadm', KUBEADM)],
  ['kustomizePatch', on('kubeadm', KUBEADM)],
  ['strategicMergePatch', on('kubeadm', KUBEADM)],
  ['serverBlock', { platform: DnsPlatform.k3s(), key: 'shop' }],
  ['eksConfigurationValues', on('eks', DnsPlatform.eks(VERSION))],
  ['helmValues', on('helm', DnsPlatform.helmChart(VERSION))],
  ['k0sConfig', on('k0s', DnsPlatform.k0s(VERSION))],
  ['kopsSpec', on('kops', DnsPlatform.kops(VERSION))],
  ['kubesprayVariables', on('kubespray', DnsPlatform.kubespray(VERSION))],
])('the result of %s', (name, props) => {
  const read: Use = (patch) => patch[name];

  test('fails the synth if a workload is declared afterwards, even if it is read again', () => {
    expect(() => synthWith(props, read, read)).toThrow(
      `[dns/coredns] the result of ${name} is out of date, because a workload was added or removed afterwards; ` +
        'use the results of the patch only after you have declared all workloads',
    );
  });

  test('passes if it is read after the last workload', () => {
    expect(synthWith(props, () => undefined, read)).toContain('name: later');
  });
});

test.each<[string, CoreDnsPatchProps, Use]>([
  [
    'the default key of coredns-custom',
    { platform: DnsPlatform.k3s() },
    (patch) => [patch.serverBlock, patch.apiObject],
  ],
  [
    'the values for the whole cluster',
    { ...on('eks', DnsPlatform.eks(VERSION)), scope: DnsScope.CLUSTER },
    (patch) => patch.eksConfigurationValues,
  ],
  ['the sentences for people', on('kubeadm', KUBEADM), (patch) => [patch.isNeeded, patch.afterwards, patch.costs]],
])('%s may be read before the last workload', (_, props, read) => {
  expect(synthWith(props, read)).toContain('name: later');
});

describe.each([App, FastApp])('the result of servicesOf() in %p', (AppClass) => {
  /** Takes the list of the app or of its chart prod, and then changes the app. */
  function synth(listed: 'app' | 'prod', change: (prod: Chart, other: Chart) => unknown): void {
    const app = new AppClass({ outdir: join(folder, 'dist') });
    const [prod, other] = ['prod', 'other'].map((namespace) => new Chart(app, namespace, { namespace }));
    db({}, prod, 'first');
    CoreDnsPatch.servicesOf(listed === 'app' ? app : prod);
    change(prod, other);
    app.synth();
  }

  test('fails the synth if a workload is declared afterwards', () => {
    expect(() => synth('app', (_, other) => db({}, other, 'later'))).toThrow(
      'the result of CoreDnsPatch.servicesOf() is out of date, because a workload was added or removed ' +
        'afterwards: it does not list later.other; call it only after you have declared all workloads',
    );
  });

  test('fails the synth if a workload is removed afterwards', () => {
    expect(() => synth('prod', (prod) => prod.node.tryRemoveChild('first'))).toThrow('it still lists first.prod;');
  });

  test('passes with a later workload outside its scope', () => {
    expect(() => synth('prod', (_, other) => db({}, other, 'later'))).not.toThrow();
  });
});
