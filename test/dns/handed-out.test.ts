import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterContext, CoreDnsPatch, CurrentCorefile, DnsPlatform, FastApp, IdentitySnapshot } from '../../src';
import { kubeadm } from '../model/corefile/corefiles';
import { db } from '../support';

const folder = mkdtempSync(join(tmpdir(), 'handed-out-'));
afterAll(() => rmSync(folder, { recursive: true }));

const COREFILE = kubeadm('cache 30');
const KUBEADM = DnsPlatform.kubeadm({ kubernetesVersion: '1.29' });
const K3S = DnsPlatform.k3s();
const EKS = DnsPlatform.eks({ kubernetesVersion: '1.31', coreDnsVersion: '1.11.3' });

type Use = (patch: CoreDnsPatch) => unknown;

/** Uses a patch before and after a second workload is declared. */
function outcomeOf(platform: DnsPlatform, before: Use, after: Use = () => undefined) {
  const app = Testing.app();
  const prod = new Chart(app, 'prod', { namespace: 'prod' });
  db({}, prod, 'first');
  const patch = new CoreDnsPatch(new Chart(app, 'dns'), 'coredns', {
    platform,
    key: platform === K3S ? 'shop' : undefined,
    current: platform === K3S ? undefined : CurrentCorefile.fromText(COREFILE),
  });
  before(patch);
  db({}, prod, 'later');
  after(patch);
  const stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    app.synthYaml();
    const warnings = stderr.mock.calls.map(([text]) => String(text)).filter((text) => text.includes('out of date'));
    return {
      warnings,
      covers: IdentitySnapshot.complete(app)
        .text.split('CoreDnsPatch')[1]
        .match(/\w+(?=\.prod)/g),
    };
  } finally {
    stderr.mockRestore();
  }
}

describe.each<[string, DnsPlatform, Use]>([
  ['writeFiles', EKS, (patch) => patch.writeFiles(folder)],
  ['eksConfigurationValues', EKS, (patch) => patch.eksConfigurationValues],
  ['corefile', KUBEADM, (patch) => patch.corefile],
  ['jsonPatch', KUBEADM, (patch) => patch.jsonPatch],
  ['serverBlock', K3S, (patch) => patch.serverBlock],
])('the result of %s', (name, platform, use) => {
  test('gets one warning if a workload is declared afterwards, and the snapshot leaves that workload out', () => {
    expect(outcomeOf(platform, use)).toEqual({
      warnings: [
        expect.stringMatching(new RegExp(`the result of ${name}.*it does not cover later.prod.svc.cluster.local`)),
      ],
      covers: ['first'],
    });
  });

  test('gets no warning after the last workload', () => {
    expect(outcomeOf(platform, () => undefined, use)).toEqual({ warnings: [], covers: ['first', 'later'] });
  });
});

test('files that are written again are up to date, and so is a result that has not changed', () => {
  const write: Use = (patch) => [patch.writeFiles(folder), patch.isNeeded, patch.kopsSpec];
  expect(outcomeOf(EKS, write, write)).toEqual({ warnings: [], covers: ['first', 'later'] });
});

test('an apiObject that a later workload replaces gets a warning, while its successor covers all workloads', () => {
  expect(outcomeOf(KUBEADM, (patch) => patch.apiObject)).toEqual({
    warnings: [expect.stringContaining('your changes to apiObject are lost')],
    covers: ['first', 'later'],
  });
});

describe.each([App, FastApp])('the result of servicesOf() in %p', (AppClass) => {
  /** Takes the list of the app or of its chart prod, and then changes the app. */
  function warningsOf(listed: 'app' | 'prod', change: (prod: Chart, other: Chart) => unknown): string[] {
    const app = new AppClass({ outdir: join(folder, 'dist') });
    const [prod, other] = ['prod', 'other'].map((namespace) => new Chart(app, namespace, { namespace }));
    db({}, prod, 'first');
    CoreDnsPatch.servicesOf(listed === 'app' ? app : prod);
    change(prod, other);
    const stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    try {
      app.synth();
      return stderr.mock.calls.map(([text]) => String(text)).filter((text) => text.includes('out of date'));
    } finally {
      stderr.mockRestore();
    }
  }

  test('gets one warning if a workload is declared afterwards', () => {
    expect(warningsOf('app', (_, other) => db({}, other, 'later'))).toEqual([
      'warning the result of CoreDnsPatch.servicesOf() is out of date, because a workload was added or removed ' +
        'afterwards: it does not list later.other; call it only after you have declared all workloads\n',
    ]);
  });

  test('gets one warning if a workload is removed afterwards', () => {
    expect(warningsOf('prod', (prod) => prod.node.tryRemoveChild('first'))).toEqual([
      expect.stringMatching(/^warning \[prod\] .*: it still lists first.prod;/),
    ]);
  });

  test('gets no warning for a later workload outside its scope', () => {
    expect(warningsOf('prod', (_, other) => db({}, other, 'later'))).toEqual([]);
  });
});

test('two clusters with different domains are told to list their workloads, and then pass', () => {
  const synth = (listsWorkloads: boolean) => {
    const app = Testing.app();
    for (const name of ['eu', 'us']) {
      const cluster = new Construct(app, name);
      cluster.node.setContext(ClusterContext.CLUSTER, name);
      cluster.node.setContext(ClusterContext.CLUSTER_DOMAIN, `${name}.local`);
      const { workload } = db({}, new Chart(cluster, 'app', { namespace: 'prod' }));
      const current = CurrentCorefile.fromText(COREFILE.replace('cluster.local', `${name}.local`));
      const workloads = listsWorkloads ? [workload] : undefined;
      new CoreDnsPatch(new Chart(cluster, 'dns'), 'coredns', { platform: KUBEADM, current, workloads });
    }
    return app.synthYaml();
  };
  expect(() => synth(false)).toThrow('list only those of its own cluster in the prop workloads');
  expect(synth(true)).toContain('disable denial db.prod.svc.us.local');
});
