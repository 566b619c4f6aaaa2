import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, JsonPatch, Testing } from 'cdk8s';
import { DEFAULTS } from './advice/situations';
import { CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform } from '../../src';
import { useEmptyDirectory } from '../cli/repository';
import { ran } from '../cli/terminal';

const VERSION = { coreDnsVersion: '1.11.3' };
const text = CurrentCorefile.fromText;
const KUBEADM = { platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }), current: text(DEFAULTS.kubeadm!) };
const RKE2 = { platform: DnsPlatform.rke2(VERSION), current: text(DEFAULTS.rke2!) };
const K3S = { platform: DnsPlatform.k3s() };
const OWN_KUSTOMIZATION = 'resources:\n- coredns.yaml\n- external-dns.yaml\n';
const CORP = { 'corp.server': 'corp.example:53 {\n  forward . 192.0.2.53\n}\n' };

let stderr: jest.SpyInstance;
useEmptyDirectory();
beforeEach(() => (stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true)));
afterEach(() => stderr.mockRestore());

function patchOf(props: Omit<CoreDnsPatchProps, 'ownsConfiguration'>, ownsConfiguration = true): CoreDnsPatch {
  return new CoreDnsPatch(new Chart(Testing.app(), 'dns'), 'coredns', {
    services: ['db.prod'],
    ...props,
    ownsConfiguration,
  });
}

describe('writeFiles()', () => {
  const custom = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'coredns-custom' }, data: CORP };
  const config = {
    kind: 'HelmChartConfig',
    metadata: { name: 'rke2-coredns' },
    spec: { valuesContent: 'replicaCount: 3' },
  };

  test.each<[string, string, typeof KUBEADM | typeof K3S, string]>([
    ['kustomization.yaml', 'is not the component of a DNS patch', KUBEADM, OWN_KUSTOMIZATION],
    [
      'kustomization.yaml',
      'is not the component of a DNS patch',
      K3S,
      'kind: Component\npatches:\n- path: mine.yaml\n',
    ],
    ['kustomization.yaml', 'is not the component of a DNS patch', KUBEADM, 'resources: ['],
    ['kustomization.yml', 'is a kustomization, and Kustomize refuses a directory with two', KUBEADM, OWN_KUSTOMIZATION],
    ['coredns.yaml', 'has the HelmRelease coredns', KUBEADM, 'kind: HelmRelease\nmetadata: {name: coredns}\n'],
    [
      'coredns.yaml',
      'has the Service kube-dns',
      KUBEADM,
      'kind: ConfigMap\nmetadata: {name: coredns}\n---\nkind: Service\nmetadata: {name: kube-dns}\n',
    ],
    ['coredns-custom.yaml', 'has the key corp.server', K3S, JSON.stringify(custom)],
    ['rke2-coredns.yaml', 'has the key replicaCount', RKE2, JSON.stringify(config)],
    ['coredns.values.yaml', 'has the key replicaCount', RKE2, 'replicaCount: 3\nservers: []\n'],
  ])('writes nothing into a directory whose %s %s', (name, reason, props, content) => {
    mkdirSync('dns');
    writeFileSync(join('dns', name), content);
    expect(() => patchOf(props).writeFiles('dns')).toThrow(`[dns/coredns] ${join('dns', name)} ${reason}`);
    expect([readdirSync('dns'), readFileSync(join('dns', name), 'utf8')]).toEqual([[name], content]);
  });

  test.each([
    ['kubeadm', KUBEADM],
    ['k3s', K3S],
    ['RKE2', RKE2],
    ['OpenShift', { platform: DnsPlatform.openShift() }],
    ['EKS', { platform: DnsPlatform.eks(VERSION), current: text(DEFAULTS.eks!) }],
  ])('replaces its own files for %s, also if Git has changed their line endings', (_, props) => {
    const earlier = patchOf({ ...props, services: ['old.test'] }).writeFiles('earlier');
    mkdirSync('dns');
    for (const path of earlier) {
      writeFileSync(path.replace('earlier', 'dns'), readFileSync(path, 'utf8').replaceAll('\n', '\r\n'));
    }
    const written = patchOf(props).writeFiles('dns');
    expect(written.filter((path) => readFileSync(path, 'utf8').includes('\r'))).toEqual([]);
    expect(written).toHaveLength(earlier.length);
  });
});

describe('corefile patch --out', () => {
  const command = 'corefile patch --platform k3s --for db.prod --format kustomize --out dns';

  test("refuses the user's kustomization", async () => {
    const { status, err, written } = await ran(command, { [join('dns', 'kustomization.yaml')]: OWN_KUSTOMIZATION });
    expect([status, written]).toEqual([2, {}]);
    expect(err).toContain(
      'kustomization.yaml is not the component of a DNS patch, and would be overwritten; choose a directory of its own',
    );
  });

  test('replaces its own component', async () => {
    const { written } = await ran(command);
    expect(await ran(command, written)).toMatchObject({ status: 0, written });
  });
});

describe('a test in the app of init, whose manifests go into node_modules,', () => {
  beforeEach(() => (process.env.CDK8S_OUTDIR = 'node_modules/.cache/test-dist'));
  afterEach(() => delete process.env.CDK8S_OUTDIR);

  function synth(): string {
    stderr.mockClear();
    const patch = patchOf(KUBEADM, false);
    patch.writeFiles('dns');
    Testing.synth(Chart.of(patch));
    return stderr.mock.calls.join();
  }

  test('writes no file of the project, so the next synth says that the patch has changed', () => {
    expect(synth()).toBe('');
    expect(existsSync('dns')).toBe(false);
    delete process.env.CDK8S_OUTDIR;
    expect(synth()).toContain('coredns.patch.json has changed');
  });

  test('still writes into a temporary directory', () => {
    const folder = mkdtempSync(join(tmpdir(), 'dns-'));
    patchOf(KUBEADM, false).writeFiles(folder);
    expect(readdirSync(folder)).toEqual(['coredns.patch.json', 'kustomization.yaml']);
    rmSync(folder, { recursive: true });
  });
});

describe('ownsConfiguration: true', () => {
  const inCluster = (kind: string, name: string, fields: object, metadata: object = {}) => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: 'kube-system', uid: name, ...metadata },
    ...fields,
  });
  const custom = (data: object, metadata?: object) => inCluster('ConfigMap', 'coredns-custom', { data }, metadata);
  const appliedByKubectl = {
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ data: CORP }) },
  };
  const writtenBy = (manager: string, operation: string) => ({
    managedFields: [{ manager, operation, fieldsV1: { 'f:data': { 'f:corp.server': {} } } }],
  });

  function withSaved(
    saved: object,
    platform = DnsPlatform.k3s(VERSION),
    Corefile = DEFAULTS.k3s!,
    isOwner = true,
  ): CoreDnsPatch {
    const items = [inCluster('ConfigMap', 'coredns', { data: { Corefile } }), saved];
    return patchOf(
      { platform, current: CurrentCorefile.fromConfigMap(JSON.stringify({ kind: 'List', items })) },
      isOwner,
    );
  }

  const synth = (patch: CoreDnsPatch): any[] => Testing.synth(Chart.of(patch));

  test.each<[string, object, string]>([
    ['kubectl has applied', appliedByKubectl, 'deletes'],
    ['another Application of Argo CD has applied', writtenBy('argocd-controller', 'Apply'), 'deletes'],
    ['has no known writer', {}, 'may delete'],
  ])('is refused if the saved coredns-custom has a key that %s', (_, metadata, outcome) => {
    expect(() => synth(withSaved(custom(CORP, metadata)))).toThrow(
      `foreign-key: ownsConfiguration: in the saved file, the ConfigMap kube-system/coredns-custom also has "corp.server", and applying the chart ${outcome} that`,
    );
  });

  test('is refused if the saved HelmChartConfig has other values', () => {
    const saved = inCluster('HelmChartConfig', 'rke2-coredns', { spec: { valuesContent: 'replicaCount: 3' } });
    expect(() => synth(withSaved(saved, RKE2.platform, DEFAULTS.rke2))).toThrow(
      'also has "replicaCount", and applying the chart deletes that',
    );
  });

  test('is accepted if the key stays, because kubectl edit has written it', () => {
    expect(synth(withSaved(custom(CORP, writtenBy('kubectl-edit', 'Update'))))).toHaveLength(1);
  });

  test('is accepted if the saved object has only the key of the patch', () => {
    const [{ data }] = synth(patchOf(K3S));
    expect(synth(withSaved(custom(data)))).toHaveLength(1);
  });

  test('is accepted if a JSON patch adds the other key to the chart', () => {
    const patch = withSaved(custom(CORP, appliedByKubectl));
    patch.addJsonPatch(JsonPatch.add('/data/corp.server', CORP['corp.server']));
    expect(Object.keys(synth(patch)[0].data)).toContain('corp.server');
  });

  test('differs from false, which leaves the other key alone', () => {
    const patch = withSaved(custom(CORP, appliedByKubectl), undefined, undefined, false);
    patch.writeFiles('dns');
    expect(synth(patch)).toEqual([]);
  });
});
