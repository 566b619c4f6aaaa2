import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, JsonPatch, Testing } from 'cdk8s';
import { parse } from 'yaml';
import { DEFAULTS, FIXED_CACHE, NODE_LOCAL } from './advice/situations';
import { CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform, DnsScope } from '../../src';
import { corefile, kubeadm } from '../model/corefile/corefiles';

type Props = Omit<CoreDnsPatchProps, 'ownsConfiguration'>;

const root = mkdtempSync(join(tmpdir(), 'ownership-'));
afterAll(() => rmSync(root, { recursive: true }));
const newFolder = (): string => join(mkdtempSync(join(root, 'app-')), 'dns');

const text = CurrentCorefile.fromText;
const VERSION = { coreDnsVersion: '1.11.3' };
const BEHIND_CACHE = { ...VERSION, nodeLocalDns: text(NODE_LOCAL), nodeLocalCoreDnsVersion: '1.11.3' };
const KUBEADM: Props = {
  platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.31' }),
  current: text(DEFAULTS.kubeadm!),
};
const RKE2: Props = { platform: DnsPlatform.rke2(VERSION), current: text(DEFAULTS.rke2!) };
const EKS: Props = { platform: DnsPlatform.eks(VERSION), current: text(DEFAULTS.eks!) };
const EKS_WITH_CACHE: Props = { ...EKS, platform: DnsPlatform.eks(BEHIND_CACHE) };
const K3S: Props = { platform: DnsPlatform.k3s() };
const OPENSHIFT: Props = { platform: DnsPlatform.openShift() };
const NEW_KUBEADM: Props = {
  platform: DnsPlatform.kubeadm({ kubernetesVersion: '1.34' }),
  current: text(kubeadm(FIXED_CACHE)),
};

function declare(props: Props, ownsConfiguration?: boolean) {
  const chart = new Chart(Testing.app(), 'dns');
  return { chart, patch: new CoreDnsPatch(chart, 'coredns', { ...props, services: ['db.prod'], ownsConfiguration }) };
}

/** Returns the objects in the chart, and what the synth has printed. */
function synth(chart: Chart): { objects: any[]; names: string[]; printed: string } {
  let printed = '';
  const stderr = jest.spyOn(process.stderr, 'write').mockImplementation((line) => Boolean((printed += line)));
  try {
    const objects = Testing.synth(chart);
    return { objects, names: objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`), printed };
  } finally {
    stderr.mockRestore();
  }
}

const patched = (props: Props): Props => ({ ...props, current: text(declare(props, false).patch.corefile!) });
const PATCHED_OPENSHIFT = { ...OPENSHIFT, current: text(corefile('OpenShift', 'cache 900 {\n denial 9984 1\n }')) };

describe('a CoreDnsPatch without ownsConfiguration', () => {
  test.each<[string, Props]>([
    ['the ConfigMap kube-system/coredns', KUBEADM],
    ['the ConfigMap kube-system/coredns-custom', K3S],
    ['the ConfigMap kube-system/coredns-custom', { platform: DnsPlatform.aks(), key: 'shop' }],
    ['the DNS default', OPENSHIFT],
    ['the HelmChartConfig kube-system/rke2-coredns', RKE2],
    ['the HelmChartConfig kube-system/rke2-coredns', patched(RKE2)],
    ['the ConfigMap kube-system/node-local-dns', EKS_WITH_CACHE],
    ['the ConfigMap kube-system/node-local-dns', { ...NEW_KUBEADM, platform: DnsPlatform.kubeadm(BEHIND_CACHE) }],
  ])('fails and writes nothing if the change concerns %s', (object, props) => {
    const { chart, patch } = declare(props);
    const folder = newFolder();
    const message = `owner-unknown: ownsConfiguration: the cluster's DNS is configured by ${object}, which`;
    expect(() => patch.writeFiles(folder)).toThrow(message);
    expect(() => synth(chart)).toThrow(message);
    expect(existsSync(folder)).toBe(false);
  });

  test('explains both values, and leads to the steps that keep a rendered object', () => {
    expect(declare(K3S).patch.node.validate()).toEqual([
      "owner-unknown: ownsConfiguration: the cluster's DNS is configured by the ConfigMap kube-system/coredns-custom, which others may write to, and you have not stated whether this app owns it. " +
        "With false, the chart stays empty, and writeFiles('dns') writes a patch for the owner. " +
        'With true, the chart holds the whole object, so applying it can remove what others have written, and kubectl delete deletes it; ' +
        'write true only if your manifests hold this object today and nobody else writes to it; ' +
        "otherwise write false and call writeFiles('dns'), but if your manifests hold such an object today, first keep it from being pruned " +
        'as described in node_modules/cdk8s-stateful/docs/reference/coredns.md#give-up-the-ownership',
    ]);
  });

  test('names every object that true would render, even one that needs no change', () => {
    const [error] = declare({ ...patched(KUBEADM), platform: DnsPlatform.kubeadm(BEHIND_CACHE) }).patch.node.validate();
    expect(error).toContain('by the ConfigMap kube-system/coredns and the ConfigMap kube-system/node-local-dns, which');
    expect(error).toContain('write true only if your manifests hold both objects today');
  });

  test('fails in the same way if JavaScript passes a string', () => {
    expect(() => synth(declare(K3S, 'false' as any).chart)).toThrow('owner-unknown');
  });

  test.each<[string, Props]>([
    ['the default Corefile of kubeadm 1.34', NEW_KUBEADM],
    ['a Corefile that was patched and fetched again', patched(KUBEADM)],
    ['a patched OpenShift', PATCHED_OPENSHIFT],
    ['EKS', EKS],
    ['kOps with its node cache', { platform: DnsPlatform.kops(BEHIND_CACHE), current: text(DEFAULTS.kops!) }],
    ['GKE', { platform: DnsPlatform.gkeKubeDns() }],
  ])('keeps its chart empty for %s', (_, props) => {
    const { chart, patch } = declare(props);
    patch.writeFiles(newFolder());
    expect(synth(chart).names).toEqual([]);
  });
});

describe('a CoreDnsPatch that owns the configuration', () => {
  test.each<[string, Props, Props]>([
    ['ConfigMap/coredns', KUBEADM, patched(KUBEADM)],
    ['ConfigMap/coredns', { ...KUBEADM, scope: DnsScope.CLUSTER }, patched({ ...KUBEADM, scope: DnsScope.CLUSTER })],
    ['HelmChartConfig/rke2-coredns', RKE2, patched(RKE2)],
    ['DNS/default', OPENSHIFT, PATCHED_OPENSHIFT],
  ])('keeps rendering the same %s after the patched Corefile has been fetched', (name, before, after) => {
    const [first, second] = [before, after].map((props) => synth(declare(props, true).chart));
    expect(first.names).toEqual([name]);
    expect(second.objects).toEqual(first.objects);
    expect(second.printed).toContain('the patched object stays in the chart as it is');
  });

  test.each([KUBEADM, K3S, OPENSHIFT, RKE2])('tells Argo CD, Flux and Helm to leave the object (%#)', (props) => {
    expect(synth(declare(props, true).chart).objects[0].metadata.annotations).toMatchObject({
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
      'argocd.argoproj.io/sync-options': expect.stringMatching(/Prune=false,Delete=false$/),
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
      'helm.sh/resource-policy': 'keep',
    });
  });

  test.each([undefined, DnsScope.CLUSTER])(
    'does not render a default Corefile that needs no change, with the scope %s',
    (scope) => {
      const { names, printed } = synth(declare({ ...NEW_KUBEADM, scope }, true).chart);
      expect(names).toEqual([]);
      expect(printed).toContain('if your manifests have held the object so far, keep it from being pruned');
    },
  );

  test('renders only the ConfigMap of the node cache if CoreDNS needs no change', () => {
    const props = { ...NEW_KUBEADM, platform: DnsPlatform.kubeadm(BEHIND_CACHE) };
    expect(synth(declare(props, true).chart).names).toEqual(['ConfigMap/node-local-dns']);
  });
});

describe('a CoreDnsPatch that does not own the configuration', () => {
  test.each<[string[], Props]>([
    [['coredns.patch.json', 'kustomization.yaml'], KUBEADM],
    [['coredns-custom.patch.json', 'kustomization.yaml'], K3S],
    [['dns-operator.patch.json', 'kustomization.yaml'], OPENSHIFT],
    [['coredns.values.yaml', 'rke2-coredns.yaml'], RKE2],
    [['eks-configuration-values.json'], EKS],
    [['eks-configuration-values.json', 'kustomization.yaml', 'node-local-dns.patch.json'], EKS_WITH_CACHE],
  ])('renders nothing, writes %j without annotations, and says how to apply each file', (files, props) => {
    const { chart, patch } = declare(props, false);
    const folder = newFolder();
    patch.writeFiles(folder);
    const { names, printed } = synth(chart);
    expect([names, patch.apiObject, readdirSync(folder)]).toEqual([[], undefined, files]);
    for (const path of files.map((name) => join(folder, name))) {
      expect(readFileSync(path, 'utf8')).not.toContain('annotations');
      expect(printed).toContain(`${path} has changed`);
    }
    expect(printed).not.toContain('kubectl apply');
  });

  test('writes a component that holds only its key, and fails for a kustomization without the ConfigMap', () => {
    const { patch } = declare(K3S, false);
    const target = { version: 'v1', kind: 'ConfigMap', name: 'coredns-custom' };
    const { patches, replacements } = parse(patch.kustomizePatch!);
    expect(patches.map((each: any) => [each.target, parse(each.patch).data])).toEqual([
      [target, { 'cdk8s-stateful.server': patch.serverBlock }],
    ]);
    expect(replacements).toEqual([{ source: target, targets: [{ select: target, fieldPaths: ['metadata.name'] }] }]);
  });

  test.each<[string, Props, (patch: CoreDnsPatch) => unknown]>([
    ['nothing is read', KUBEADM, () => undefined],
    ['a property without a value is read', K3S, (patch) => patch.corefile],
    ['the change of the node cache is not read', EKS_WITH_CACHE, (patch) => patch.eksConfigurationValues],
  ])('asks for writeFiles() if %s', (_, props, use) => {
    const { chart, patch } = declare(props, false);
    use(patch);
    expect(() => synth(chart)).toThrow(
      "it is not in your manifests, so this patch has no effect; call writeFiles('dns')",
    );
  });

  test.each<[keyof CoreDnsPatch, Props]>([
    ['jsonPatch', KUBEADM],
    ['serverBlock', K3S],
    ['kustomizePatch', OPENSHIFT],
    ['helmValues', RKE2],
  ])('needs no files if %s is read', (property, props) => {
    const { chart, patch } = declare(props, false);
    expect(patch[property]).toEqual(expect.any(String));
    expect(synth(chart).names).toEqual([]);
  });

  test('does not blame the prop on a platform that takes no manifest', () => {
    expect(() => synth(declare(EKS, false).chart)).toThrow('that the EKS add-on does not accept as a manifest');
  });

  test('needs no files if nothing has to change', () => {
    expect(synth(declare(NEW_KUBEADM, false).chart).names).toEqual([]);
  });

  test('refuses addJsonPatch(), which would be ignored', () => {
    const { patch } = declare(K3S, false);
    patch.writeFiles(newFolder());
    patch.addJsonPatch(JsonPatch.add('/data/team.server', 'a.test {\n}\n'));
    expect(() => App.of(patch).synth()).toThrow('addJsonPatch() has no effect');
  });
});
