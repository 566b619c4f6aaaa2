import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterContext, CoreDnsPatch, CurrentCorefile, DnsPlatform, IdentitySnapshot } from '../../src';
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
